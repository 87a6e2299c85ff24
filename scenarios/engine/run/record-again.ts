/** Records a run of a user's protocol for its page, once its result says where the states matter. */
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { SeedResult } from './run-contract.ts';
import { runSeed } from './run-seed.ts';
import { statesAround } from './state-focus.ts';
import type { Run } from './system-runtime.ts';
import { focusOf, recorderOf } from './what-led-to.ts';

/**
 * @param result of that run, which has been made without a recorder
 * @param ofTimeline the record from which its timeline was made. If that covers the run, it saves another
 */
export function recordAgain(run: Run, result: SeedResult, ofTimeline?: RunRecord): RunRecord {
  if (ofTimeline !== undefined && ofTimeline.events >= result.events) return ofTimeline;
  const { scenario, seed, plan, options } = run;
  const [finding] = result.findings;
  const focus = finding === undefined ? { seq: result.events } : focusOf(finding);
  const recorder = recorderOf(scenario, plan, statesAround(focus));
  runSeed(scenario, seed, { ...options, plan, recorder, withTimeline: false });
  return recorder.record(scenario.name, seed, plan.world);
}
