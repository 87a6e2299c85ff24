/** Runs one seed of programs. That takes several worlds if the plan has trials, or a refusal is in doubt. */
import assert from 'node:assert';
import type { Finding } from '../../../properties/finding.ts';
import { textsIn } from '../../../properties/ignored-texts.ts';
import { addCounters } from '../../../reports/result/counts/counters.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import type { RunOptions, SeedResult } from '../../engine/run/run-contract.ts';
import { explainSeed, runSeed } from '../../engine/run/run-seed.ts';
import { following } from '../../engine/run/second-runs/follow-up.ts';
import type { Run } from '../../engine/run/system-runtime.ts';
import type { LedTo } from '../../engine/run/what-led-to.ts';
import { aroundPlan } from './around-plan.ts';
import { checkedRun } from './checked-run.ts';
import { endingAtEarlyRelease } from './early-release.ts';
import { checkRefusals } from './refusals.ts';
import { steererOf, type SteeredRun, type SteeredWorld } from './steerer.ts';
import { explainPrograms, signsOfLife } from './timeline.ts';

export function runPrograms(run: Run): SeedResult {
  const { plan } = run;
  const result =
    plan.trials === undefined ? following([endingAtEarlyRelease], runOnce, false)(run) : runTrials(run);
  if (plan.isUnchecked !== true) checkRefusalsOf(run, result);
  return plan.unserved === undefined ? result : { ...result, unserved: plan.unserved };
}

function runOnce(run: Run): SeedResult {
  const explain = (finding: Finding): LedTo => explainPrograms(run, finding);
  return aroundPlan(run, () => checkedRun(run, run.options.withTimeline !== false ? explain : undefined));
}

function checkRefusalsOf({ scenario, plan, options }: Run, result: SeedResult): void {
  const isWhole = options.until === undefined && options.untilUs === undefined;
  const own = { ...signsOfLife(options), withTimeline: false };
  checkRefusals(scenario, plan, result, isWhole, (other) =>
    runOnce({ scenario, seed: other.world.seed, plan: other, options: own }),
  );
}

/** Runs a plan with `trials` once, and leaves the checks to the caller. */
export function runSteered(
  scenario: Scenario,
  seed: number,
  plan: ScenarioPlan,
  options: RunOptions,
): SteeredRun {
  const made: SteeredWorld[] = [];
  const own = { ...options, withTimeline: false, onSteered: (one: SteeredWorld) => made.push(one) };
  const result = runOnce({ scenario, seed, plan, options: own });
  const [steered] = made;
  assert(steered !== undefined, 'a plan with trials has a steered world');
  return { result, steered };
}

function runTrials(run: Run): SeedResult {
  const { scenario, seed, plan, options } = run;
  const startedAt = performance.now();
  const first = runSteered(scenario, seed, plan, options);
  if (options.until !== undefined) return first.result;
  const refusals = [...(first.result.refusals ?? [])];
  const completed = (checked: SeedResult): SeedResult => ({
    ...withoutIgnored(checked, plan.ignore),
    elapsedMs: performance.now() - startedAt,
    ...(refusals.length > 0 && { refusals }),
  });
  const steerer = steererOf(scenario);
  assert(steerer !== undefined, 'its world was steered');
  const result = completed(
    steerer.check(scenario, plan, first, {
      run(other) {
        const further = runSteered(scenario, seed, other, signsOfLife(options));
        refusals.push(...(further.result.refusals ?? []));
        return further;
      },
      onFinding(checked) {
        const soFar = completed(checked);
        // A finding that may follow from a refusal must not be shown, not even for a moment.
        checkRefusalsOf(run, soFar);
        options.onFinding?.(soFar);
      },
    }),
  );
  const [finding] = result.findings;
  if (finding === undefined || result.runs !== undefined || options.withTimeline === false) return result;
  return { ...result, ...explainSeed(scenario, seed, finding, { ...options, plan, findIsolation: false }) };
}

/**
 * The plan that a replay of a seed shows. If its findings have runs of their own, that is the first of these.
 */
export function shownPlan(scenario: Scenario, seed: number, options: RunOptions = {}): ScenarioPlan {
  const plan = scenario.plan(seed);
  if (plan.trials === undefined) return plan;
  return runSeed(scenario, seed, { ...options, plan }).runs?.[0]?.plan ?? plan;
}

/** Trials get their findings after their runs, so the checkers could not leave the ignored ones out. */
function withoutIgnored(result: SeedResult, texts: readonly string[] = []): SeedResult {
  if (texts.length === 0) return result;
  const all = [...result.findings, ...(result.warnings ?? []).map(({ finding }) => finding)];
  const isKept = (finding: Finding): boolean => textsIn(finding, texts).length === 0;
  const ignored = Object.fromEntries(
    texts.map((text) => [text, all.filter((one) => textsIn(one, [text]).length > 0).length]),
  );
  const warnings = result.warnings?.filter(({ finding }) => isKept(finding));
  return {
    ...result,
    findings: result.findings.filter(isKept),
    warnings: warnings?.length === 0 ? undefined : warnings,
    ...(result.runs && { runs: result.runs.filter((run) => run.result.findings.every(isKept)) }),
    counters: addCounters(result.counters, { ignored }),
  };
}
