/**
 * An error that needs no fault seldom needs all functions of a workload. A run with only the functions that
 * matter has a small repro, and its timeline does not replay hundreds of calls with stack traces.
 */
import type { Finding } from '../../../properties/finding.ts';
import { inPhase } from '../../engine/run/phases.ts';
import type { Runs } from '../../engine/run/second-runs/follow-up.ts';
import { withSeeks } from '../runtime/seeking-plan.ts';
import type { Run, FollowUp, RunOptions, OwnRun } from '../types.ts';

/** Gives each such finding of a seed the run with the fewest functions that shows it. */
export const tryingFewerCalls: FollowUp = {
  reason: 'fewer-calls',
  appliesTo: ({ options }) => options.goesOn === true,
  decide(run, runs) {
    const first = runs.first();
    if (first.findings.length > 0) run.options.onFinding?.(first);
    if (first.runs === undefined) return first;
    const smaller = first.runs.map((own) => smallerRun(own, run, runs));
    return {
      ...first,
      findings: first.findings.map((finding, i) => smaller[i]?.result.findings[0] ?? finding),
      runs: first.runs.map((own, i) => smaller[i] ?? own),
    };
  },
};

function smallerRun({ plan, result }: OwnRun, { scenario, options }: Run, runs: Runs): OwnRun | undefined {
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
      runs.again(smaller, { options: { ...options, goesOn: false } as RunOptions }),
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
