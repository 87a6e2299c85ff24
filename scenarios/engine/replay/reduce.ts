/**
 * Makes plans smaller, to reduce a failing run to the essential steps. Pure and lazy, the largest steps
 * first. Each result is a valid plan with no fewer hosts than its scenario declares. Only running it shows
 * whether it still fails.
 *
 * | step | removes |
 * |---|---|
 * | episodes | all faults, halves, quarters … single ones |
 * | operations | of each client: all, halves … from the end and from the beginning |
 * | groups | one of several, with its operations |
 * | hosts | the last client; the last server, if no fault and no group refers to it |
 * | durations | time after the last fault, then half of the time with faults; the healed phases |
 * | length of a fault | half of it |
 * | conditions | clock drift, loss, duplication, reordering, slow links and disks |
 */
import { restCutOff } from '../../../sim/faults/nemesis/partitions.ts';
import type { ClockPlan, DelaySpec, Episode, PhasePlan } from '../../../sim/plan.ts';
import { isMinority } from '../author/draw-plan.ts';
import { constant } from '../author/exactly.ts';
import { faultModelOf } from '../author/fault-model.ts';
import { faultsOf, leastOf, startOf, withWorld } from '../author/plan-parts.ts';
import type { ClientPlan, Scenario, ScenarioPlan } from '../author/scenario.ts';

/** Shortest duration of a fault, in microseconds. */
const shortestEpisodeUs = 2_000;
/** Shortest time with faults. */
const shortestFaultPhaseUs = 200_000;

/**
 * Yields smaller plans, each one step from `plan`, always in the same order. Yields none if nothing can be
 * removed.
 * @param plan as returned by `scenario.plan(seed)`; it is not changed
 * @param declared the scenario. Each plan keeps its smallest number of servers and clients, and the limits of
 *   its faults, such as `downMs` (default: one server, one client, and no limits)
 */
export function* reduce(
  plan: ScenarioPlan,
  declared: Pick<Scenario, 'nodes' | 'clients'> = { nodes: 1, clients: 1 },
): Generator<ScenarioPlan> {
  yield* fewerEpisodes(plan);
  yield* fewerOperations(plan);
  yield* fewerGroups(plan);
  const model = 'system' in declared ? faultModelOf(declared as Scenario) : null;
  for (const plans of [fewerHosts(plan, leastOf(declared.nodes), leastOf(declared.clients)), shorter(plan)])
    for (const smaller of plans) if (model?.allows(plan, smaller) ?? true) yield smaller;
  yield* kinder(plan);
}

/** The size of a plan, for messages and tests. */
export function sizeOf(plan: ScenarioPlan): {
  readonly servers: number;
  readonly clients: number;
  readonly episodes: number;
  readonly operations: number;
  readonly virtualUs: number;
} {
  const { servers, clients, phases } = plan.world;
  return {
    servers,
    clients,
    episodes: faultsOf(plan).length,
    operations: plan.clients.reduce((sum, client) => sum + client.operations.length, 0),
    virtualUs: phases.faultPhaseUs + phases.quorumUs + phases.allUs,
  };
}

/**
 * Ranges to remove: everything, then halves, quarters … down to single items, but at most 64 parts. Repeated
 * steps then reach single items.
 */
function* parts(length: number): Generator<{ readonly from: number; readonly to: number }> {
  const smallest = Math.max(1, Math.ceil(length / 64));
  for (let size = length; size >= smallest; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < length; from += size) yield { from, to: Math.min(length, from + size) };
  }
}

function* fewerEpisodes(plan: ScenarioPlan): Generator<ScenarioPlan> {
  const { episodes } = plan.world;
  const faults = faultsOf(plan);
  for (const { from, to } of parts(faults.length)) {
    const left = new Set(faults.slice(from, to));
    yield withWorld(plan, { episodes: episodes.filter((episode) => !left.has(episode)) });
  }
}

function* fewerOperations(plan: ScenarioPlan): Generator<ScenarioPlan> {
  for (const [i, client] of plan.clients.entries()) {
    const { operations } = client;
    for (const { from, to } of parts(operations.length)) {
      const rest = [...operations.slice(0, from), ...operations.slice(to)];
      const clients: readonly ClientPlan[] = plan.clients.map((other, j) =>
        j === i ? { ...client, operations: rest } : other,
      );
      yield { ...plan, clients };
    }
  }
}

function* fewerGroups(plan: ScenarioPlan): Generator<ScenarioPlan> {
  const { groups = [] } = plan;
  if (groups.length < 2) return;
  for (const { id } of groups) {
    const clients = plan.clients.map((client) => ({
      ...client,
      operations: client.operations.filter(({ group = 0 }) => group !== id),
    }));
    yield { ...plan, groups: groups.filter((group) => group.id !== id), clients };
  }
}

/**
 * Removes the host `gone` from a plan and renumbers those after it. Null if a fault refers to it, or to hosts
 * in an unknown way.
 */
export function withoutHost(plan: ScenarioPlan, gone: number): ScenarioPlan | null {
  const { world, groups } = plan;
  const isClient = gone >= world.servers;
  if (!isClient && groups?.some(({ voters }) => voters.includes(gone)) === true) return null;
  const moved = (host: number): number => (host > gone ? host - 1 : host);
  if (faultsOf(plan).some((episode) => needsHost(episode, gone, isClient))) return null;
  const others = (hosts: readonly number[]): number[] => hosts.filter((host) => host !== gone).map(moved);
  const episodes = world.episodes
    .map((episode) => renumbered(episode, moved, others))
    .filter(
      ({ fault, target }) => fault !== restCutOff.id || !('hosts' in target) || target.hosts.length > 0,
    );
  const quorum = others(world.phases.quorum);
  const servers = world.servers - (isClient ? 0 : 1);
  if (
    !isClient &&
    groups === undefined &&
    world.phases.quorumUs > 0 &&
    quorum.filter((host) => host < servers).length < (servers >>> 1) + 1
  )
    return null;
  const regrouped = groups?.map(({ id, voters }) => ({ id, voters: voters.map(moved) }));
  const atlas = world.atlas && others(world.atlas);
  // Two damaged disks are a minority of five servers, but not of four.
  const wasMinority = isMinority(world.atlas ?? [], world.servers, groups);
  if (wasMinority && !isMinority(atlas ?? [], servers, regrouped)) return null;
  return {
    ...plan,
    ...(regrouped !== undefined && { groups: regrouped }),
    world: {
      ...world,
      servers,
      clients: world.clients - (isClient ? 1 : 0),
      // Names belong to positions, as processes do, so a renumbered host gets the name of its new position.
      ...(world.hostNames !== undefined && {
        hostNames: world.hostNames.toSpliced(world.servers + (isClient ? world.clients : 0) - 1, 1),
      }),
      clocks: world.clocks.filter((_, host) => host !== gone),
      episodes,
      phases: { ...world.phases, quorum },
      ...(atlas !== undefined && { atlas }),
    },
    clients: isClient ? plan.clients.filter((_, i) => world.servers + i !== gone) : plan.clients,
  };
}

function needsHost({ target, when, args }: Episode, host: number, isClient: boolean): boolean {
  const lists = Object.values(args).filter((value) => typeof value !== 'number');
  // Numbers in other arguments stay the same. Their meaning could depend on the number of servers.
  if (!isClient && lists.length > 0) return true;
  const isListenedTo = 'match' in when && when.match.host === host;
  return (
    isListenedTo || [...lists, 'hosts' in target ? target.hosts : []].some((list) => list.includes(host))
  );
}

/** @param others renumbers a list of hosts, and leaves out the one that is gone */
function renumbered(
  episode: Episode,
  moved: (host: number) => number,
  others: (hosts: readonly number[]) => readonly number[],
): Episode {
  const { target, when } = episode;
  const args = Object.entries(episode.args).map(
    ([name, value]) => [name, typeof value === 'number' ? value : others(value)] as const,
  );
  return {
    ...episode,
    ...('match' in when &&
      when.match.host !== undefined && {
        when: { ...when, match: { ...when.match, host: moved(when.match.host) } },
      }),
    ...('hosts' in target && { target: { hosts: others(target.hosts) } }),
    ...('among' in target &&
      target.among !== undefined && { target: { ...target, among: others(target.among) } }),
    args: Object.fromEntries(args),
  };
}

function* fewerHosts(
  plan: ScenarioPlan,
  leastServers: number,
  leastClients: number,
): Generator<ScenarioPlan> {
  const { servers, clients } = plan.world;
  for (let client = servers + clients - 1; client > servers && clients > leastClients; client -= 1) {
    const smaller = withoutHost(plan, client);
    if (smaller !== null) yield smaller;
  }
  for (let server = servers - 1; server > 0 && servers > leastServers; server -= 1) {
    const smaller = withoutHost(plan, server);
    if (smaller !== null) yield smaller;
  }
}

/** Leaves out the faults that would begin later. */
export function withPhases(plan: ScenarioPlan, change: Partial<PhasePlan>): ScenarioPlan {
  const phases = { ...plan.world.phases, ...change };
  const episodes = plan.world.episodes.flatMap((episode): readonly Episode[] => {
    if (episode.fault === restCutOff.id) {
      if (phases.quorumUs === 0) return [];
      return [{ ...episode, when: { atUs: phases.faultPhaseUs - 1 }, durationUs: phases.quorumUs + 1 }];
    }
    return startOf(episode) < phases.faultPhaseUs ? [episode] : [];
  });
  return withWorld(plan, { phases, episodes });
}

function* shorter(plan: ScenarioPlan): Generator<ScenarioPlan> {
  const { phases, episodes } = plan.world;
  const wholeUs = phases.faultPhaseUs;
  for (const faultPhaseUs of [Math.floor(wholeUs / 4), Math.floor(wholeUs / 2)]) {
    if (faultPhaseUs >= shortestFaultPhaseUs) yield withPhases(plan, { faultPhaseUs });
  }
  if (phases.allUs > 0) yield withPhases(plan, { allUs: 0 });
  if (phases.quorumUs > 0) yield withPhases(plan, { quorumUs: 0 });
  for (const episode of faultsOf(plan)) {
    if (episode.durationUs < 2 * shortestEpisodeUs) continue;
    const durationUs = Math.floor(episode.durationUs / 2);
    yield withWorld(plan, {
      episodes: episodes.map((other) => (other === episode ? { ...episode, durationUs } : other)),
    });
  }
}

function isSteady({ minUs, maxUs, tailPpm }: DelaySpec): boolean {
  return minUs === maxUs && tailPpm === 0;
}

function* kinder(plan: ScenarioPlan): Generator<ScenarioPlan> {
  const { network, disk, clocks, wire } = plan.world;
  if (wire === 'bytes') yield withWorld(plan, { wire: 'structured' });
  if (clocks.some((clock) => clock.driftPpm !== 0)) {
    const still = clocks.map((clock): ClockPlan => ({ ...clock, driftPpm: 0 }));
    yield withWorld(plan, { clocks: still });
  }
  for (const rate of ['lossPpm', 'duplicationPpm', 'reorderPpm'] as const) {
    if (network[rate] > 0) yield withWorld(plan, { network: { ...network, [rate]: 0 } });
  }
  if (!isSteady(network.delay)) {
    yield withWorld(plan, { network: { ...network, delay: constant(network.delay) } });
  }
  if (!isSteady(disk.fsync)) yield withWorld(plan, { disk: { ...disk, fsync: constant(disk.fsync) } });
}
