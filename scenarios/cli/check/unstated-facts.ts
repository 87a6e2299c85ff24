/** Refuses a verdict that rests on a fact which the history does not state. */
import type { Operation } from '../../../properties/history/history.ts';
import { checkLinearizable, type CheckOptions } from '../../../properties/history/linearizability/check.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';
import { leasedLock } from '../../../properties/history/linearizability/models/locks/leased-lock.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { shownName } from './history-input.ts';

/**
 * Without times, a lease may expire at any moment, so that even two holders at once would pass.
 * @param operations are linearizable
 * @throws InputError BAD_OPERATION if they are so only because a lease may have expired
 */
export function requireLeaseTimes(
  file: string,
  model: AnyModel,
  operations: readonly Operation[],
  limits: CheckOptions,
): void {
  if (model !== leasedLock || operations.every(({ invokedUs }) => invokedUs !== undefined)) return;
  const inNoTime = operations.map((one) => ({ ...one, invokedUs: 0, completedUs: 0 }));
  if (checkLinearizable(model, inNoTime, { ...limits, verdictOnly: true }).verdict === 'ok') return;
  throw new InputError(
    'BAD_OPERATION',
    `${shownName(file)} is linearizable only if a lease had expired, and it lacks the times that would show that.`,
    [
      'try: give each event its time in microseconds as "timeUs", or each whole operation "invokedUs" and "completedUs"',
    ],
  );
}

/** The error for a history that only a semaphore fits, and that two permits do not explain. */
export function whichPermits(file: string): InputError {
  return new InputError(
    'WHICH_MODEL',
    `${shownName(file)} does not say how many permits its semaphore has. With two, it is not linearizable.`,
    [
      'try: … --model semaphore if it has two',
      "try: … --model FILE.ts, which exports semaphoreOf(N) of 'stormglass/properties' as its default",
    ],
  );
}
