/** Starts programs again, and moves the clocks of all hosts forward. */
import assert from 'node:assert';
import { crash } from '../../../../sim/nemesis/crashes.ts';
import type { Lab, Script } from './lab.ts';
import type { Timers } from './timers.ts';
import { waitForStart } from './walk.ts';

const DOWN_US = 10_000;
/** Polls and idle connections time out when time is skipped. They are over after so long. */
export const AFTER_SKIP_US = 400_000;

export function timersOf({ timers }: Lab): Timers {
  assert(timers !== undefined, 'a world whose script needs timers watches them');
  return timers;
}

/** The system must be idle. It takes `AFTER_SKIP_US` besides. */
export function* skip(lab: Lab, ms: number): Script {
  const wholeMs = Math.max(0, Math.ceil(ms));
  timersOf(lab).skippedMs += wholeMs;
  if (wholeMs > 0) lab.steering.skipTime(wholeMs * 1_000);
  yield* lab.sleep(AFTER_SKIP_US);
}

/** @param whileDown runs before they start again */
export function* restart(lab: Lab, hosts: readonly number[], whileDown?: Script): Script {
  const start = lab.steering.inject(crash, hosts, null);
  yield* lab.sleep(DOWN_US);
  if (whileDown !== undefined) yield* whileDown;
  start();
  yield* lab.sleep(DOWN_US);
  yield* waitForStart(lab);
}
