/** Smaller plans for a run that shows a violation. Only running them shows whether they still do. */
import { defined } from '../../../core/assert.ts';
import { restCutOff } from '../../../sim/faults/nemesis/partitions.ts';
import type { Episode, Resolution } from '../../../sim/plan.ts';
import { waitsForPlace } from '../../../sim/faults/stalls.ts';
import { needsRequest, selectorOf } from '../../../sim/faults/targets.ts';
import { calmNetwork, constant } from '../author/exactly.ts';
import type { FaultModel } from '../author/fault-model.ts';
import { faultsOf, startOf, withWorld } from '../author/plan-parts.ts';
import type { ClientPlan, ScenarioPlan } from '../author/scenario.ts';
import { plannedId } from '../run/load-driver.ts';
import type { Shown, Taken } from './try-run.ts';

type World = ScenarioPlan['world'];

/**
 * Faults that name their instant and their host, in place of those that wait for an event. A fault that aims
 * at a role keeps its aim: in a smaller run, the follower that it hit may be the leader, whom it must spare.
 */
export function plainFaults(
  plan: ScenarioPlan,
  resolutions: readonly Resolution[],
  model: FaultModel,
): ScenarioPlan {
  const episodes = plan.world.episodes.flatMap((episode): readonly Episode[] => {
    const chosen = resolutions.find((one) => one.episode === episode.id);
    if (chosen === undefined) return [episode];
    if (chosen.hosts.length === 0) return [];
    if (needsRequest(episode) || waitsForPlace(episode) || model.needsTrigger(plan, episode))
      return [episode];
    const { until: _, ...timed } = episode;
    const durationUs = chosen.endUs === undefined ? episode.durationUs : chosen.endUs - chosen.atUs;
    const target = selectorOf(episode.target) === null ? { hosts: chosen.hosts } : episode.target;
    return [{ ...timed, when: { atUs: chosen.atUs }, durationUs, target }];
  });
  return withWorld(plan, { episodes });
}

/** The run ends at this instant, without healed phases. */
export function endingAt(plan: ScenarioPlan, untilUs: number): ScenarioPlan {
  const phases = { ...plan.world.phases, faultPhaseUs: untilUs, quorumUs: 0, allUs: 0 };
  return withWorld(plan, { phases, episodes: faultsOf(plan).filter((fault) => startOf(fault) < untilUs) });
}

/** The absent servers never start, and faults that hit no other host are left out. */
export function withoutServers(plan: ScenarioPlan, absent: readonly number[]): ScenarioPlan {
  const isLeft = ({ target }: Episode): boolean =>
    !('hosts' in target) || target.hosts.length === 0 || target.hosts.some((host) => !absent.includes(host));
  return withWorld(plan, { absent, episodes: plan.world.episodes.filter(isLeft) });
}

/**
 * Plans that lack one thing that a run of `plan` may need: a fault, or an operation of several. If it needs
 * none of these, chance decides, so they have other random numbers.
 */
export function lackingOne(
  plan: ScenarioPlan,
  shown: Shown,
): readonly ((plan: ScenarioPlan) => ScenarioPlan)[] {
  const operations = operationsOf(shown);
  const others = [1, 2, 3, 4].filter((seed) => seed !== plan.world.seed);
  return [
    ...faultsOf(plan).map(
      (fault) => (one: ScenarioPlan) =>
        withFaults(
          one,
          faultsOf(one).filter(({ id }) => id !== fault.id),
        ),
    ),
    ...(operations.length < 2 ? [] : operations).map(
      (_, i) => (one: ScenarioPlan) => withOperations(one, shown, operations.toSpliced(i, 1)),
    ),
    ...others.map((seed) => (one: ScenarioPlan) => withWorld(one, { seed })),
  ];
}

export function withFaults(plan: ScenarioPlan, faults: readonly Episode[]): ScenarioPlan {
  const isLeft = (episode: Episode): boolean =>
    episode.fault === restCutOff.id || faults.some(({ id }) => id === episode.id);
  return withWorld(plan, { episodes: plan.world.episodes.filter(isLeft) });
}

export function withArgs(plan: ScenarioPlan, id: number, args: Episode['args']): ScenarioPlan {
  const changed = (one: Episode): Episode =>
    one.id === id ? { ...one, args: { ...one.args, ...args } } : one;
  return withWorld(plan, { episodes: plan.world.episodes.map(changed) });
}

export function movedFaults(
  episodes: readonly Episode[],
  moved: (instantUs: number) => number,
): readonly Episode[] {
  return episodes.map((episode) => ({
    ...episode,
    when:
      'atUs' in episode.when
        ? { atUs: moved(episode.when.atUs) }
        : { ...episode.when, afterUs: moved(episode.when.afterUs) },
  }));
}

/** No noise: constant delays, exact clocks, and no message lost, copied or held back by chance. */
export function calm({ network, disk, clocks }: World): Partial<World> {
  return {
    network: calmNetwork(network),
    disk: { ...disk, fsync: constant(disk.fsync) },
    clocks: clocks.map((clock) => ({ ...clock, driftPpm: 0 })),
    wire: 'structured',
  };
}

/** The parts of `calm`, one by one. */
export const calmer: readonly ((world: World) => Partial<World>)[] = [
  ({ network }) => ({ network: { ...network, lossPpm: 0 } }),
  ({ network }) => ({ network: { ...network, duplicationPpm: 0 } }),
  ({ network }) => ({ network: { ...network, reorderPpm: 0 } }),
  ({ network }) => ({ network: { ...network, delay: constant(network.delay) } }),
  ({ disk }) => ({ disk: { ...disk, fsync: constant(disk.fsync) } }),
  ({ clocks }) => ({ clocks: clocks.map((clock) => ({ ...clock, driftPpm: 0 })) }),
  () => ({ wire: 'structured' }),
];

/** A planned operation, by its client and its position. */
export interface BegunOperation {
  readonly client: number;
  readonly position: number;
  readonly fromUs: number;
  readonly taken: Taken;
}

/** The operations that began, in the order of their beginnings. */
export function operationsOf(shown: Shown): BegunOperation[] {
  return shown.taken
    .flatMap((mine, client) =>
      [...mine].map(([position, taken]) => ({ client, position, fromUs: taken.fromUs, taken })),
    )
    .sort((a, b) => a.fromUs - b.fromUs || a.client - b.client || a.position - b.position);
}

/** What the plan of the run says about an operation that began in it. */
export function plannedOf({ run }: Shown, { client, position }: BegunOperation) {
  return defined(run.plan.clients[client]?.operations[position], 'an operation that began is in the plan');
}

/** Finds the operations with these ids, as far as they began. */
export function operationsNamed(shown: Shown, ids: readonly number[]): readonly BegunOperation[] {
  return operationsOf(shown).filter(({ client, position }) => ids.includes(plannedId(client, position)));
}

/** The last operation of the same function that had ended when this one began. */
export function lastAlikeBefore(shown: Shown, asked: BegunOperation): BegunOperation | null {
  const nameOf = (one: BegunOperation): unknown =>
    (plannedOf(shown, one).op as { readonly f?: unknown } | null)?.f;
  const hasEnded = ({ taken }: BegunOperation): boolean => taken.toUs < asked.fromUs;
  return operationsOf(shown).findLast((one) => nameOf(one) === nameOf(asked) && hasEnded(one)) ?? null;
}

/**
 * The operations that the finding is about: they name one of its values, such as its key or order, or it
 * names them.
 */
function operationsAbout(shown: Shown): readonly BegunOperation[] {
  const { about = {}, evidence, wrongAnswer } = shown.finding;
  const values = new Set<unknown>(Object.values(about));
  const named = new Set([about.operation, wrongAnswer?.operation, ...evidence.map((one) => one.operation)]);
  const isAbout = (value: unknown): boolean =>
    typeof value === 'object' && value !== null ? Object.values(value).some(isAbout) : values.has(value);
  return operationsOf(shown).filter(
    (one) => named.has(plannedId(one.client, one.position)) || isAbout(plannedOf(shown, one).op),
  );
}

/**
 * So many operations: those that the finding is about, the last ones first, and those that began next to
 * them.
 */
export function operationsNear(shown: Shown, count: number): readonly BegunOperation[] {
  const all = operationsOf(shown);
  const about = operationsAbout(shown);
  if (about.length === 0) return all.slice(-count);
  if (about.length > count) return about.slice(-count);
  const distance = ({ fromUs }: BegunOperation): number =>
    Math.min(...about.map((one) => Math.abs(one.fromUs - fromUs)));
  return all.sort((a, b) => distance(a) - distance(b)).slice(0, count);
}

/**
 * So many operations of each client: those with the largest numbers. Few large amounts do what many small
 * ones did.
 */
export function largestOperations(shown: Shown, count: number): readonly BegunOperation[] {
  const sizeOf = (one: BegunOperation): number => sumOf(plannedOf(shown, one).op);
  const all = operationsOf(shown);
  return shown.run.plan.clients.flatMap((_, client) =>
    all
      .filter((one) => one.client === client)
      .sort((a, b) => sizeOf(b) - sizeOf(a))
      .slice(0, count),
  );
}

function sumOf(value: unknown): number {
  if (typeof value === 'number') return Math.abs(value);
  if (typeof value !== 'object' || value === null) return 0;
  return Object.values(value).reduce<number>((sum, one) => sum + sumOf(one), 0);
}

/** When the last operation ended, or began if it never ended. */
export function lastOperationUs({ taken }: Shown): number {
  const all = taken.flatMap((mine) => [...mine.values()]);
  return Math.max(0, ...all.map(({ fromUs, toUs }) => (toUs === Infinity ? fromUs : toUs)));
}

/**
 * The clients ask only these operations of `from`, as close to the same instants as a closed loop allows.
 * @param atUs moves an instant; the standard leaves it as it is
 */
export function withOperations(
  plan: ScenarioPlan,
  shown: Shown,
  asked: readonly BegunOperation[],
  atUs: (instantUs: number) => number = (instantUs) => instantUs,
): ScenarioPlan {
  const clients = shown.run.plan.clients.map((client, i): ClientPlan => {
    const mine = asked.filter((one) => one.client === i).sort((a, b) => a.position - b.position);
    // A closed loop waits from the end of the operation before, an open one from its beginning.
    const idleFrom = ({ fromUs, toUs }: Taken): number =>
      client.mode === 'open' || toUs === Infinity ? atUs(fromUs) : atUs(fromUs) + toUs - fromUs;
    let freeUs = 0;
    const operations = mine.map((one) => {
      const waitUs = Math.max(0, atUs(one.fromUs) - freeUs);
      freeUs = idleFrom(one.taken);
      return { ...plannedOf(shown, one), waitUs };
    });
    return { ...client, operations };
  });
  return { ...plan, clients };
}

/**
 * When the client of an operation that begins at this instant could have begun it: a closed loop waits for
 * the end of the one before.
 */
export function freeSince({ run, taken }: Shown, atUs: number): number {
  const ends = taken.flatMap((mine, client) => {
    const all = [...mine.values()];
    const { mode } = defined(run.plan.clients[client], 'each record belongs to a client of the plan');
    if (mode === 'open' || !all.some(({ fromUs }) => fromUs === atUs)) return [];
    return all.map(({ toUs }) => toUs).filter((toUs) => toUs <= atUs);
  });
  return Math.max(0, ...ends);
}

/**
 * Takes a time out of the run in which nothing begins: all that begins after `fromUs` begins `lessUs`
 * earlier.
 */
export function sooner(shown: Shown, fromUs: number, lessUs: number): ScenarioPlan {
  const { plan } = shown.run;
  const moved = (instantUs: number): number => (instantUs < fromUs ? instantUs : instantUs - lessUs);
  const episodes = movedFaults(plan.world.episodes, moved);
  const { phases } = plan.world;
  const earlier = withWorld(plan, {
    episodes,
    phases: { ...phases, faultPhaseUs: phases.faultPhaseUs - lessUs },
  });
  return withOperations(earlier, shown, operationsOf(shown), moved);
}
