/**
 * The world of a plan with `trials` only collects suspects, such as two requests that may race. Its steerer
 * decides each of them by further runs.
 */
import type { Finding } from '../../../properties/finding.ts';
import { textsIn } from '../../../properties/ignored-texts.ts';
import { addCounters } from '../../../reports/result/counts/counters.ts';
import { defined } from '../../../core/assert.ts';
import { explainSeed } from '../../engine/run/run-seed.ts';
import type { FollowUp, Runs } from '../../engine/run/second-runs/follow-up.ts';
import { signsOfLife } from '../../engine/run/second-runs/further-options.ts';
import { withSteeredWorld } from './run-once.ts';
import { steererOf } from './steerer.ts';
import type { SeedResult, Run } from '../types.ts';

export const decidingTrials: FollowUp = {
  reason: 'trial',
  appliesTo: ({ plan }) => plan.trials !== undefined,
  decide,
};

function decide({ scenario, seed, plan, options }: Run, runs: Runs): SeedResult {
  const first = withSteeredWorld(options, (own) => runs.first({ options: own }));
  if (options.until !== undefined) return first.result;
  const refusals = [...(first.result.refusals ?? [])];
  const completed = (checked: SeedResult): SeedResult => ({
    ...withoutIgnored(checked, plan.ignore),
    ...(refusals.length > 0 && { refusals }),
  });
  const result = completed(
    defined(steererOf(scenario), 'its world was steered').check(scenario, plan, first, {
      run(other) {
        const further = withSteeredWorld(signsOfLife(options), (own) => runs.again(other, { options: own }));
        refusals.push(...(further.result.refusals ?? []));
        return further;
      },
      onFinding: (soFar) => options.onFinding?.(completed(soFar)),
    }),
  );
  const [finding] = result.findings;
  if (finding === undefined || result.runs !== undefined || options.withTimeline === false) return result;
  return { ...result, ...explainSeed(scenario, seed, finding, { ...options, plan, findIsolation: false }) };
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
