/** Starts programs again, and moves the clocks of all hosts forward. */
import assert from 'node:assert';
import { crash } from '../../../../sim/faults/nemesis/crashes.ts';
import type { TrialHarness, Script } from './harness.ts';
import type { Timers } from './timers.ts';
import { waitForStart } from './walk.ts';

const DOWN_US = 10_000;
/** Polls and idle connections time out when time is skipped. They are over after so long. */
export const AFTER_SKIP_US = 400_000;

export function timersOf({ timers }: TrialHarness): Timers {
  assert(timers !== undefined, 'a world whose script needs timers watches them');
  return timers;
}

/** The system must be idle. It takes `AFTER_SKIP_US` besides. */
export function* skip(harness: TrialHarness, ms: number): Script {
  const wholeMs = Math.max(0, Math.ceil(ms));
  timersOf(harness).skippedMs += wholeMs;
  if (wholeMs > 0) harness.steering.skipTime(wholeMs * 1_000);
  yield* harness.sleep(AFTER_SKIP_US);
}

/** @param whileDown runs before they start again */
export function* restart(harness: TrialHarness, hosts: readonly number[], whileDown?: Script): Script {
  const start = harness.steering.inject(crash, hosts, null);
  yield* harness.sleep(DOWN_US);
  if (whileDown !== undefined) yield* whileDown;
  start();
  yield* harness.sleep(DOWN_US);
  yield* waitForStart(harness);
}
