/**
 * Runs a plan again with one thing changed, and says whether a violation came again. Shrinking, experiments
 * and "what if" all do it here.
 */
import type { Finding } from '../../../properties/finding.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { withWorld } from '../author/plan-parts.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import type { RunOptions, SeedResult } from '../run/run-contract.ts';
import { runSeed } from '../run/run-seed.ts';

/** All that decides a run. It is plain data, and a change makes a copy. */
export interface RunInputs extends Pick<
  RunOptions,
  'decisions' | 'resolutions' | 'heldBack' | 'reseedAt' | 'untilUs' | 'secondRuns'
> {
  readonly plan: ScenarioPlan;
}

export type Rerun =
  /** The run showed the violation that was sought, or only another one. */
  | { readonly verdict: 'same' | 'other'; readonly result: SeedResult; readonly finding: Finding }
  | { readonly verdict: 'held' | 'undecided'; readonly result: SeedResult }
  /** The run could not go on, as when a program meets what is not simulated. That proves nothing. */
  | { readonly verdict: 'refused'; readonly error: CannotRun };

/** @param watchers only look on, and change nothing in the run */
export function rerun(
  scenario: Scenario,
  inputs: RunInputs,
  isSought: (finding: Finding) => boolean,
  watchers: Pick<RunOptions, 'recorder' | 'listener' | 'onProgress' | 'onSend'>,
): Rerun {
  const options = { ...inputs, ...watchers, withTimeline: false };
  try {
    return checked(runSeed(scenario, inputs.plan.world.seed, options), isSought);
  } catch (error) {
    if (error instanceof CannotRun) return { verdict: 'refused', error };
    throw error;
  }
}

/**
 * A changed run may lead to something that Stormglass cannot simulate, which must not cost the user the
 * finding. But a mistake in the scenario, such as a stub that throws, is something that the user must see.
 */
export function throwIfUsersMistake(error: CannotRun): void {
  if (error.code.startsWith('BAD_')) throw error;
}

function checked(result: SeedResult, isSought: (finding: Finding) => boolean): Rerun {
  const same = result.findings.find(isSought);
  if (same !== undefined) return { verdict: 'same', result, finding: same };
  const [other] = result.findings;
  if (other !== undefined) return { verdict: 'other', result, finding: other };
  return { verdict: result.undecided.length === 0 ? 'held' : 'undecided', result };
}

/** The other faults still strike the same hosts at the same time. @param ids of episodes */
export function withoutEpisodes<Inputs extends RunInputs>(inputs: Inputs, ids: readonly number[]): Inputs {
  const episodes = inputs.plan.world.episodes.filter(({ id }) => !ids.includes(id));
  const resolutions = inputs.resolutions?.filter(({ episode }) => !ids.includes(episode));
  return { ...inputs, plan: withWorld(inputs.plan, { episodes }), ...(resolutions && { resolutions }) };
}
