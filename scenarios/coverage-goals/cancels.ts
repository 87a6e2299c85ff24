/** Coverage goals about requests for locks that their clients cancelled. */
import { coverageGoal, seen, type CoverageGoal } from '../engine/author/coverage-goal.ts';

const keyOf = ({ session, number }: { readonly session: number; readonly number: number }): string =>
  `${session} ${number}`;

export const cancelGoals: readonly CoverageGoal[] = [
  seen('waiter-cancelled', 'A request that waited for a lock was cancelled.', 'lockWaitEnded', {
    reason: 'cancelled',
  }),
  coverageGoal(
    'cancel-overtook-request',
    'The cancellation of a request was applied before the request itself.',
    (hit) => {
      /** Requests that had to wait. Any other that is answered late was cancelled before it was executed. */
      const waited = new Set<string>();
      return {
        lockQueued: (o) => void waited.add(keyOf(o)),
        barrierArrived: (o) => void waited.add(keyOf(o)),
        answeredLate(o) {
          if (!waited.has(keyOf(o))) hit();
        },
      };
    },
  ),
  seen(
    'cancel-came-late',
    'The cancellation of a request for a lock arrived after that request had ended.',
    'completed',
    ({ value, place }) => place > 0 && (value as { cancelled?: unknown } | null)?.cancelled === false,
  ),
  {
    name: 'wait-aborted',
    sentence: 'A client aborted its wait for a lock, or its work under the lock.',
    watch: (hit) => ({ on: { waitAborted: hit } }),
  },
];
