/**
 * Gives a seed a second run if its clients asked nothing after a healing, so that `progress` is undecided.
 * For example, the only healed client may have spent the whole phase on a transfer to a server that is away.
 * The second run has the same plan, and one more client, which writes and reads right after each healing.
 */
import { progress } from '../../../../properties/liveness/progress.ts';
import { raftSafety } from '../../../../properties/built-in.ts';
import type { ScenarioPlan } from '../../author/scenario.ts';
import type { SeedResult } from '../run-contract.ts';
import { withViolation, type FollowUp, type Runs } from './follow-up.ts';
import type { Run } from '../system-runtime.ts';

/** A request at the very instant of a healing could come before it. */
const AFTER_HEALING_US = 1_000;

const isOfProgress = ({ property }: { readonly property: string }): boolean => property === progress.id;

export const askingAgain: FollowUp = {
  reason: 'no-request',
  mayViolate: ({ system }) => system.probes !== undefined,
  appliesTo: ({ scenario }, isOfSeed) => isOfSeed && scenario.system.probes !== undefined,
  decide,
};

/** @returns the first result, with the verdict of the second run on `progress` */
function decide(run: Run, runs: Runs): SeedResult {
  const first = runs.first();
  if (first.findings.length > 0 || !first.undecided.some(isOfProgress)) return first;
  const plan = withAddedClient(run.plan, run.scenario.system.probes ?? []);
  const second = runs.again(plan);
  const [finding] = second.findings;
  // A user's own property or model may not expect the added client, so its finding proves nothing.
  const counts = finding === undefined || [progress, ...raftSafety].some(({ id }) => id === finding.property);
  if (!counts || second.undecided.some(isOfProgress)) return first;
  const decided = { ...first, undecided: first.undecided.filter((open) => !isOfProgress(open)) };
  return finding === undefined ? decided : withViolation(decided, { reason: 'no-request' }, plan, second);
}

function withAddedClient(plan: ScenarioPlan, probes: readonly unknown[]): ScenarioPlan {
  const { world } = plan;
  const { phases, hostNames } = world;
  const host = world.servers + world.clients;
  const healings = [phases.faultPhaseUs, phases.faultPhaseUs + phases.quorumUs];
  const operations = healings.flatMap((atUs) =>
    probes.map((op) => ({ waitUs: 0, notBeforeUs: atUs + AFTER_HEALING_US, op })),
  );
  return {
    ...plan,
    world: {
      ...world,
      clients: world.clients + 1,
      clocks: [...world.clocks.slice(0, host), { driftPpm: 0, wallOffsetUs: 0 }],
      phases: { ...phases, quorum: [...phases.quorum, host] },
      ...(hostNames !== undefined && { hostNames: [...hostNames, 'added-client'] }),
    },
    clients: [...plan.clients, { mode: 'open', operations }],
  };
}
