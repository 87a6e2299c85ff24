/** A FIFO queue: `enqueue`, and `dequeue`, which answers `null` if the queue is empty. */
import type { Model } from '../../model.ts';
import { nondeterministic, type PossibleStates } from '../../nondeterministic.ts';
import { container } from './container.ts';
import { isSameValue, shownValue, comparableJson } from '../json-value.ts';
import type { Keyed } from '../keyed.ts';
import { afterDequeue, foreseeOrder, withQueued, type EnqueueInterval, type Queued } from './queue-order.ts';
import { lostOf } from './wrong-element.ts';

/** A request to a `queue`. */
export type QueueOp = Keyed &
  (
    | { readonly f: 'dequeue' }
    | {
        readonly f: 'enqueue';
        /** Not `null`: that is the response of an empty queue. */
        readonly value: unknown;
        /** Written by `foresee`. */
        readonly interval?: EnqueueInterval;
        /** Written by `foresee`: this operation can be left out. */
        readonly useless?: true;
      }
  );

/** A dequeue answers the first value, or `null` if there was none. The response of `enqueue` is ignored. */
export type QueueValue = unknown;

/** The possible contents, each with the oldest value first where the order matters. */
export type QueueState = PossibleStates<readonly Queued[]>;

/**
 * The model `queue`. A dequeue of unknown result has several possible outcomes if the order of enqueues is
 * left open.
 */
export const queue: Model<QueueState, QueueOp, QueueValue> = nondeterministic<
  readonly Queued[],
  QueueOp,
  QueueValue
>({
  ...container<QueueOp>('queue', 'enqueue', 'dequeue'),
  init: () => [[]],

  steps(queued, op, value) {
    if (op.f === 'enqueue') {
      if (op.useless === true) return [];
      if (op.interval === undefined) return [[...queued, { value: op.value }]];
      return [withQueued(queued, { value: op.value, interval: op.interval })];
    }
    const first = queued[0];
    if (first === undefined) return value === null ? [queued] : [];
    if (first.interval !== undefined) return afterDequeue(queued, value);
    return value === undefined || isSameValue(first.value, value) ? [queued.slice(1)] : [];
  },

  // Joined JSON texts are unambiguous.
  identity: (queued) =>
    queued.map(({ value, interval }) => interval?.position ?? comparableJson(value)).join(' '),
  foresee: foreseeOrder,
  wrongElement: lostOf('queue'),
  describeState: (queued) =>
    queued.length === 0
      ? 'an empty queue'
      : `a queue of ${queued.map(({ value }) => shownValue(value)).join(', ')}`,
});
