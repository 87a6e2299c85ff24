/**
 * A report card excuses two holders of a lock if a clock has jumped. But a lock may read a clock, and not go
 * by it. So the run is repeated without its jumps. If the same happens at the same instant, no clock was the
 * cause, and that run stands for the seed.
 */
import type { Finding } from '../../../properties/finding.ts';
import { wallJump } from '../../../sim/faults/nemesis/clocks.ts';
import type { Episode } from '../../../sim/plan.ts';
import { withWorld } from '../../engine/author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import type { SeedResult } from '../../engine/run/run-contract.ts';
import type { Run } from '../../engine/run/system-runtime.ts';
import type { FollowUp, Runs } from '../../engine/run/second-runs/follow-up.ts';
import { detailOf } from '../../../properties/finding.ts';

const reason = 'no-clock-jump';

export const doubtingBlamedClocks: FollowUp = {
  reason,
  mayViolate: mayBlameClock,
  appliesTo: ({ scenario, plan }, isOfSeed) => isOfSeed && mayBlameClock(scenario, () => plan),
  decide,
};

function mayBlameClock({ layout }: Scenario, plan: () => ScenarioPlan): boolean {
  return layout !== undefined && plan().world.episodes.some(isJump);
}

function decide({ plan }: Run, runs: Runs): SeedResult {
  const first = runs.first();
  const excused = (first.limits ?? []).flatMap(({ result }) => result.findings.filter(blamesClock));
  if (excused.length === 0) return first;
  const steady = withWorld(plan, { episodes: plan.world.episodes.filter((one) => !isJump(one)) });
  const second = runs.again(steady);
  const happensAgain = ({ at }: Finding): boolean => second.findings.some((one) => one.at === at);
  // A run reports only the first mistake of a kind, so an earlier one hides whether the limit comes again.
  if (![...excused, ...first.findings].some(happensAgain)) return first;
  return {
    ...second,
    // `--verify` repeats the first run.
    hash: first.hash,
    events: first.events,
    runs: second.runs ?? [{ plan: steady, result: second }],
    secondRun: { reason, plan: steady, hash: second.hash },
  };
}

function isJump({ fault }: Episode): boolean {
  return fault === wallJump.id;
}

function blamesClock(finding: Finding): boolean {
  const limit = detailOf(finding, 'limit')?.limit;
  return limit?.cause === 'worker-clock' || limit?.cause === 'server-clock';
}
