/** Tells a failure of the simulator from one of a program. */
import { internalError } from '../../../sim/guest/index.ts';
import { ProcessFailure } from '../../../sim/runtime.ts';

/**
 * @param thrown the last error that a host of the world threw. A kernel reports the errors of its programs as
 *   `ProcessFailure`, so any other is its own
 * @throws CannotRun if the run has no verdict
 */
export function checkBlame(thrown: unknown): void {
  if (thrown instanceof Error && !(thrown instanceof ProcessFailure))
    throw Object.assign(internalError(`Stormglass failed: ${String(thrown)}`), { stack: thrown.stack });
}
