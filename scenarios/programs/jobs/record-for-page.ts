/** Gives the page of a run of programs its record. A recorded run is slow, so it avoids one if it can. */
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { Scenario, ScenarioPlan } from '../../engine/author/scenario.ts';
import type { RunOptions, SeedResult } from '../../engine/run/run-contract.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { needsFewStacks } from '../runtime/stack-windows.ts';
import { recorderOf } from '../../engine/run/what-led-to.ts';

/**
 * @param result of the run, which has been made without a recorder
 * @param ofStory the record from which its timeline was made. It ends at the last evidence
 */
export function recordForPage(
  scenario: Scenario,
  options: RunOptions & { readonly plan: ScenarioPlan },
  { findings: [finding], seed, events }: SeedResult,
  ofStory: RunRecord | undefined,
): RunRecord {
  if (finding !== undefined && ofStory !== undefined && (ofStory.events >= events || needsFewStacks(finding)))
    return ofStory;
  const recorder = recorderOf(scenario, options.plan);
  // Without a timeline, a page names no line.
  if (finding === undefined) recorder.stacks = 'none';
  runSeed(scenario, seed, { ...options, recorder, tellStory: false });
  return recorder.record(scenario.name, seed, options.plan.world);
}
