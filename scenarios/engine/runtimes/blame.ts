/** Withdraws the violations of programs that the simulator itself may have caused. */
import type { Finding } from '../../../properties/finding.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { internalError, takeSimulatorError } from '../../../sim/guest/index.ts';
import { ProcessFailure } from '../../../sim/runtime.ts';

/**
 * @param thrown the last error that a host of the world threw. A kernel reports the errors of its programs as
 *   `ProcessFailure`, so any other is its own
 * @throws CannotRun if the run has no verdict
 */
export function checkBlame([first]: readonly Finding[], thrown: unknown): void {
  const trouble = takeSimulatorError();
  if (thrown instanceof Error && !(thrown instanceof ProcessFailure))
    throw Object.assign(internalError(`Stormglass failed: ${String(thrown)}`), { stack: thrown.stack });
  if (first === undefined || trouble === null) return;
  const message = `${trouble.message} The run went on and violated ${first.property}, which may follow from that.`;
  throw new CannotRun(trouble.code, message, trouble.next);
}
