/** Chooses which options of a run a further run of the same seed gets. */
import type { RunOptions } from '../run-contract.ts';

/** Only the options by which a further run shows that its thread is alive. */
export function signsOfLife({ onProgress, eachSecond }: RunOptions): RunOptions {
  return { ...(onProgress && { onProgress }), ...(eachSecond && { eachSecond }) };
}

/** The options with which a further run has the same events. Nothing listens to it. */
export function repeating(options: RunOptions): RunOptions {
  const { decisions, resolutions, reseedAt, heldBack, untilUs } = options;
  return {
    ...signsOfLife(options),
    ...(decisions && { decisions }),
    ...(resolutions && { resolutions }),
    ...(heldBack && { heldBack }),
    ...(reseedAt && { reseedAt }),
    ...(untilUs !== undefined && { untilUs }),
  };
}

/** The options for another plan. Those who listen to the first run could not tell a second one from it. */
export function forOtherPlan(options: RunOptions): RunOptions {
  const { findIsolation, onEntering } = options;
  return {
    ...signsOfLife(options),
    withTimeline: options.withTimeline !== false,
    ...(findIsolation !== undefined && { findIsolation }),
    ...(onEntering && { onEntering }),
  };
}
