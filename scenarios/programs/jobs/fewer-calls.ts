/**
 * An error that needs no fault seldom needs all functions of a workload. A run with only the functions that
 * matter has a small repro, and its timeline does not replay hundreds of calls with stack traces.
 */
import type { Finding } from '../../../properties/finding.ts';
import type { Scenario } from '../../engine/author/scenario.ts';
import { withSeeks } from '../runtime/seeking-plan.ts';
import type { OwnRun, RunOptions, SeedResult } from '../../engine/run/run-contract.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { inPhase } from '../../engine/run/phases.ts';

/** Gives each such finding of a seed the run with the fewest functions that shows it. */
export function withFewerCalls(scenario: Scenario, result: SeedResult, options: RunOptions): SeedResult {
  if (result.runs === undefined) return result;
  const runs = result.runs.map((run) => smallerRun(scenario, run, options) ?? run);
  const findings = result.findings.map((finding, i) =>
    runs[i] === result.runs?.[i] ? finding : (runs[i]?.result.findings[0] ?? finding),
  );
  return { ...result, findings, runs };
}

function smallerRun(scenario: Scenario, { plan, result }: OwnRun, options: RunOptions): OwnRun | undefined {
  const [finding] = result.findings;
  const { seeks } = plan;
  if (finding?.property !== 'no-errors' || finding.topic === undefined || seeks === undefined)
    return undefined;
  const all = scenario.workload?.functions ?? [];
  const related = scenario.relatedFunctions?.(finding.topic) ?? [];
  const choices = [[finding.topic], ...(related.length > 0 ? [[finding.topic, ...related]] : [])];
  for (const functions of choices.filter(({ length }) => 2 * length <= all.length)) {
    const smaller = withSeeks(plan, { ...seeks, functions });
    const own = inPhase('confirm', `the error of ${finding.topic}`, () =>
      runSeed(scenario, result.seed, { ...options, plan: smaller }),
    );
    const [again] = own.findings;
    if (again !== undefined && errorOf(again) === errorOf(finding)) return { plan: smaller, result: own };
  }
  return undefined;
}

/**
 * A call may fail in another way for want of the other functions. Hosts and ids may differ, but the status
 * must be the same.
 */
function errorOf({ id, message, details = [] }: Finding): string {
  const text = [message, ...details].join('\n');
  return `${id} ${text.replace(/[\w-]+/g, (word) => (/\d/.test(word) && !/^[45]\d\d$/.test(word) ? '#' : word))}`;
}
