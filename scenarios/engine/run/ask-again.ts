/**
 * Gives a seed a second run if its clients asked nothing after a healing, so that `progress` is undecided.
 * For example, the only healed client may have spent the whole phase on a transfer to a server that is away.
 * The second run has the same plan, and one more client, which reads right after each healing.
 */
import { progress } from '../../../properties/progress.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import type { SeedResult } from './run-contract.ts';
import { optionsOfSecondRun, withViolation } from './second-runs.ts';
import type { Run } from './system-runtime.ts';

/** A read at the very instant of a healing could come before it. */
const AFTER_HEALING_US = 1_000;

const isOfProgress = ({ property }: { readonly property: string }): boolean => property === progress.id;

/** @returns the first result, with the verdict of the second run on `progress` */
export function withProgressDecided(
  run: Run,
  first: SeedResult,
  runOnce: (run: Run) => SeedResult,
): SeedResult {
  const { harmlessRead } = run.scenario.system;
  if (harmlessRead === undefined || first.findings.length > 0 || !first.undecided.some(isOfProgress))
    return first;
  const plan = withReader(run.plan, harmlessRead);
  run.options.onSecondRun?.(plan);
  const second = runOnce({ ...run, plan, options: optionsOfSecondRun(run.options) });
  // A user's own property may not expect the added client. Its finding ends the run without a verdict.
  if (!second.findings.every(isOfProgress) || second.undecided.some(isOfProgress)) return first;
  const decided = {
    ...first,
    elapsedMs: first.elapsedMs + second.elapsedMs,
    undecided: first.undecided.filter((open) => !isOfProgress(open)),
  };
  if (second.findings.length === 0) return decided;
  return withViolation(decided, 'No client sent a request after a healing.', plan, second);
}

function withReader(plan: ScenarioPlan, op: unknown): ScenarioPlan {
  const { world } = plan;
  const { phases, hostNames } = world;
  const host = world.servers + world.clients;
  const healings = [phases.weatherUs, phases.weatherUs + phases.quorumUs];
  const operations = healings.map((atUs) => ({ waitUs: 0, notBeforeUs: atUs + AFTER_HEALING_US, op }));
  return {
    ...plan,
    world: {
      ...world,
      clients: world.clients + 1,
      clocks: [...world.clocks.slice(0, host), { driftPpm: 0, wallOffsetUs: 0 }],
      phases: { ...phases, quorum: [...phases.quorum, host] },
      ...(hostNames !== undefined && { hostNames: [...hostNames, 'added-reader'] }),
    },
    clients: [...plan.clients, { mode: 'open', operations }],
  };
}
