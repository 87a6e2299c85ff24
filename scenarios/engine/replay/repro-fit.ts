/**
 * Checks whether a repro still fits the current code. Otherwise a scenario that lost a fault class, or an
 * edited file, would fail in the middle of a run with an error that looks like a bug in Stormglass.
 */
import type { Decision, Episode, Resolution, WorldPlan } from '../../../sim/plan.ts';
import { selectorOf } from '../../../sim/faults/targets.ts';
import { knownFaults } from '../author/faults.ts';
import { missingSelector } from '../author/missing-selector.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { InputError } from '../input/input-error.ts';

export interface Pinned {
  readonly plan: ScenarioPlan;
  readonly decisions: readonly Decision[];
  readonly resolutions: readonly Resolution[];
}

/** Why the scenario can no longer run this plan, as a sentence; null if it can. */
export function misfit(scenario: Scenario, { plan, decisions, resolutions }: Pinned): string | null {
  const { world, clients } = plan;
  const hosts = world.servers + world.clients;
  const most = scenario.system.serversMax ?? Infinity;
  if (world.servers > most) {
    return `it has ${world.servers} servers; the system "${scenario.system.name}" runs at most ${most}`;
  }
  if (world.clocks.length < hosts) return `it has ${world.clocks.length} clocks for ${hosts} hosts`;
  if (clients.length < world.clients) return `it has ${clients.length} loads for ${world.clients} clients`;
  if (world.clients > 0 && scenario.system.client === undefined) {
    return `it has clients, but the system "${scenario.system.name}" has none`;
  }
  if (world.absent?.some((host) => host >= world.servers) === true) {
    return `it leaves out hosts ${world.absent.join(', ')}, but has only ${world.servers} servers`;
  }
  const { groups } = plan;
  if ((groups === undefined) !== (scenario.system.groups === undefined)) {
    return groups === undefined
      ? `it names no groups; the system "${scenario.system.name}" runs several`
      : `it names groups; the system "${scenario.system.name}" runs one`;
  }
  const outside = groups?.find(({ voters }) => voters.some((host) => host >= world.servers));
  if (outside !== undefined) return `its group ${outside.id} has voters beyond its ${world.servers} servers`;
  const { codec } = scenario.system;
  if (world.wire === 'bytes' && (codec?.encode === undefined || codec.decode === undefined)) {
    return `it sends messages as bytes, but the system "${scenario.system.name}" has no codec for them`;
  }
  const delays = { 'network.delay': world.network.delay, 'disk.fsync': world.disk.fsync };
  for (const [name, { minUs, maxUs }] of Object.entries(delays)) {
    if (minUs > maxUs) return `its ${name} is at least ${minUs} µs and at most ${maxUs} µs`;
  }
  for (const episode of world.episodes) {
    const wrong = misfitOf(episode, scenario, world);
    if (wrong !== null) return wrong;
  }
  const strange = (numbers: readonly number[]): number | undefined => numbers.find((host) => host >= hosts);
  const steered = world.schedule?.deviations.map(({ host }) => host) ?? [];
  const stranger = strange([...world.phases.quorum, ...steered, ...resolutions.flatMap((r) => r.hosts)]);
  if (stranger !== undefined) return `it refers to host ${stranger}, but has only ${hosts} hosts`;
  const link = decisions.find(({ link }) => {
    const ends = /^(\d+)>(\d+)$/.exec(link);
    return ends === null || Number(ends[1]) >= hosts || Number(ends[2]) >= hosts;
  });
  return link === undefined
    ? null
    : `it has a decision for the link "${link.link}", but has only ${hosts} hosts`;
}

function misfitOf({ id, fault, target, when }: Episode, scenario: Scenario, world: WorldPlan): string | null {
  if (!knownFaults(scenario).some((known) => known.id === fault)) {
    return `its episode ${id} is of the fault class "${fault}", which the scenario "${scenario.name}" no longer has`;
  }
  const selector = selectorOf(target);
  const missing = selector === null ? null : missingSelector(scenario.system, selector);
  if (missing !== null) return `its episode ${id} aims at "${selector}", but ${missing}`;
  const hosts = world.servers + world.clients;
  const named = [
    ...('hosts' in target ? target.hosts : []),
    ...('match' in when && when.match.host !== undefined ? [when.match.host] : []),
  ];
  const stranger = named.find((host) => host >= hosts);
  if (stranger !== undefined)
    return `its episode ${id} refers to host ${stranger}, but there are only ${hosts} hosts`;
  if ('match' in when && when.match.on === 'observation' && when.match.kind === undefined) {
    return `its episode ${id} waits for an observation without a kind`;
  }
  return null;
}

/** @throws InputError BAD_REPRO if the scenario can no longer run this plan */
export function checkFit(scenario: Scenario, pinned: Pinned, misfitOf = misfit): void {
  const wrong = misfitOf(scenario, pinned);
  if (wrong === null) return;
  throw new InputError('BAD_REPRO', `the repro does not fit the scenario "${scenario.name}": ${wrong}.`, [
    `try: npx stormglass run ${scenario.name} --seed ${pinned.plan.world.seed} (generates a new plan)`,
  ]);
}
