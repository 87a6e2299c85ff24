/**
 * A lock without an owner: any client may release it (Jepsen's `mutex`). `acquire` and `release` answer
 * `true`, or `false` without effect if the lock was held, or free.
 */
import { withProvedReaches } from '../../bad-model.ts';
import type { Model } from '../../model.ts';
import { answered, asked, keyOf, wellFormed, withOperations, type Keyed } from '../keyed.ts';
import { answersWhether } from './owned.ts';
import { yesOrNo } from './yes-or-no.ts';

/** A request to a `mutex`. */
export type MutexOp = Keyed & { readonly f: 'acquire' | 'release' };

/** The state is whether the lock is held. */
export const mutex: Model<boolean, MutexOp, boolean> = withProvedReaches({
  name: 'mutex',
  init: () => false,
  key: keyOf,
  ...withOperations({ acquire: 'attempt', release: 'attempt' }),
  // An operation that names a client besides its process belongs to a lock with an owner.
  fitsClues: (clues) => answersWhether(clues) && !clues.has('client'),
  prepare: (operations) => wellFormed(mutex, operations),

  step(held, op, value) {
    const can = held === (op.f === 'release');
    if (value === false) return can ? null : held;
    return can && (value === true || value === undefined) ? !held : null;
  },

  identity: Number,
  readOnly: (_op, value) => value === false,
  reaches: {
    // An invalid answer is legal in no state.
    from: ({ f }, value) => (isAnswer(value) ? ((f === 'acquire') === (value !== false) ? 0 : 1) : undefined),
    to: ({ f }, value) => (isAnswer(value) ? (f === 'acquire' ? 1 : 0) : undefined),
  },

  responses: yesOrNo<boolean, MutexOp>(() => mutex),
  describe: (op, value) => asked(op.f, op) + answered(value),
  describeState: (held) => (held ? 'held' : 'free'),
});

function isAnswer(value: unknown): boolean {
  return value === undefined || typeof value === 'boolean';
}
