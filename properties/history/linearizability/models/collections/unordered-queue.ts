/**
 * A queue without an order: `enqueue`, and `dequeue`, which takes any of the values, or answers `null` if
 * there are none.
 */
import type { Model } from '../../model.ts';
import { nondeterministic, type PossibleStates } from '../../nondeterministic.ts';
import { container } from './container.ts';
import { comparableJson, withText } from '../json-value.ts';
import type { Keyed } from '../keyed.ts';
import { foreseePresence, type Presence } from './unordered-queue-ahead.ts';
import { lostOf } from './wrong-element.ts';

/** A request to an `unordered-queue`. */
export type UnorderedQueueOp = Keyed &
  (
    | {
        readonly f: 'enqueue';
        /** Not `null`: that is the response of an empty queue. */
        readonly value: unknown;
        /** Written by `foresee`. */
        readonly presence?: Presence;
      }
    | {
        readonly f: 'dequeue';
        /** Written by `foresee`. */
        readonly presence?: Presence;
      }
  );

/**
 * A dequeue answers the value that it took, or `null` if there was none. The response of `enqueue` is
 * ignored.
 */
export type UnorderedQueueValue = unknown;

/** A value with the number of its copies in the queue. */
export interface UnorderedQueued {
  /** As JSON, sorted. */
  readonly values: readonly string[];
  /** The number of other values that one certain dequeue takes each. */
  readonly claimed: number;
  /** The number of other values that no response shows. */
  readonly unseen: number;
}

/** The possible contents. */
export type UnorderedQueueState = PossibleStates<UnorderedQueued>;

/** The model `unordered-queue`. A dequeue of unknown result has several possible outcomes. */
export const unorderedQueue: Model<UnorderedQueueState, UnorderedQueueOp, UnorderedQueueValue> =
  nondeterministic<UnorderedQueued, UnorderedQueueOp, UnorderedQueueValue>({
    ...container<UnorderedQueueOp>('unordered-queue', 'enqueue', 'dequeue'),
    init: () => [{ values: [], claimed: 0, unseen: 0 }],

    steps(queued, op, value) {
      const { values, claimed, unseen } = queued;
      if (op.presence === 'none') return [queued];
      if (op.f === 'enqueue') {
        if (op.presence === 'useless') return [];
        if (op.presence === 'claimed') return [{ ...queued, claimed: claimed + 1 }];
        if (op.presence === 'unseen') return [{ ...queued, unseen: unseen + 1 }];
        return [{ ...queued, values: withText(values, comparableJson(op.value)) }];
      }
      if (op.presence === 'claimed') return claimed > 0 ? [{ ...queued, claimed: claimed - 1 }] : [];
      if (value === null) return values.length + claimed + unseen === 0 ? [queued] : [];
      if (value !== undefined) {
        const at = values.indexOf(comparableJson(value));
        return at < 0 ? [] : [{ ...queued, values: values.toSpliced(at, 1) }];
      }
      const taken = values.flatMap((one, at) =>
        one === values[at - 1] ? [] : [{ ...queued, values: values.toSpliced(at, 1) }],
      );
      return unseen > 0 ? [...taken, { ...queued, unseen: unseen - 1 }] : taken;
    },

    // Joined JSON texts are unambiguous.
    identity: ({ values, claimed, unseen }) => `${claimed} ${unseen} ${values.join(' ')}`,
    foresee: foreseePresence,

    wrongElement: lostOf('unordered-queue'),
    describeState({ values, claimed, unseen }) {
      const others = claimed + unseen;
      if (values.length === 0) {
        if (others === 0) return 'an empty queue';
        return others === 1 ? 'a queue with one value' : `a queue with ${others} values`;
      }
      return `a queue with ${values.join(', ')}${others === 0 ? '' : ` and ${others} more`}`;
    },
  });
