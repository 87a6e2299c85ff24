/**
 * A lock that its owner may acquire again, up to a limit, and frees with as many releases (Hazelcast's
 * reentrant lock, as Jepsen tests it). `acquire` and `release` answer `true`, or `false` without effect:
 * another client holds the lock, the owner has reached the limit, or the client does not hold it.
 */
import type { Model } from '../../model.ts';
import { wholeNumber } from '../../whole-number.ts';
import { answered, asked } from '../keyed.ts';
import { answersWhether, clientOf, nameOfClient, ownedLock, type Owned } from './owned.ts';
import { yesOrNo } from './yes-or-no.ts';

/** A request to a `reentrant-mutex`. */
export type ReentrantMutexOp = Owned & { readonly f: 'acquire' | 'release' };

/** The owner, and how often it holds the lock; 0: the lock is free. */
export interface ReentrantMutexState {
  readonly owner: string | number | null;
  readonly holds: number;
}

const free: ReentrantMutexState = { owner: null, holds: 0 };

/**
 * The model `reentrant-mutex` with another limit.
 *
 * @param holdsMax how often the owner may hold it, at least 1
 * @throws RangeError if that is not an integer of at least 1
 */
export function reentrantMutexOf(holdsMax: number): Model<ReentrantMutexState, ReentrantMutexOp, boolean> {
  return heldUpTo('reentrant-mutex', wholeNumber('holdsMax', holdsMax));
}

/** A lock that its owner may hold this many times. */
export function heldUpTo(
  name: string,
  holdsMax: number,
): Model<ReentrantMutexState, ReentrantMutexOp, boolean> {
  const model: Model<ReentrantMutexState, ReentrantMutexOp, boolean> = {
    ...ownedLock<ReentrantMutexOp>(name),
    fitsClues: answersWhether,
    init: () => free,

    step(state, op, value) {
      const client = clientOf(op);
      const owns = state.owner === client;
      const can = op.f === 'release' ? owns : state.owner === null || (owns && state.holds < holdsMax);
      if (value === false) return can ? null : state;
      if (!can || (value !== true && value !== undefined)) return null;
      const holds = state.holds + (op.f === 'acquire' ? 1 : -1);
      return holds === 0 ? free : { owner: client, holds };
    },

    identity: ({ owner, holds }) => (owner === null ? 0 : `${holds} ${nameOfClient(owner)}`),

    responses: yesOrNo(() => model),
    describe: (op, value) => `${asked(op.f, op)} by ${op.client}${answered(value)}`,
    describeState: ({ owner, holds }) =>
      owner === null ? 'free' : `held by ${owner}${holds === 1 ? '' : ` ${holds} times`}`,
  };
  return model;
}

/** The model `reentrant-mutex` with a limit of 2, as in Jepsen's test of Hazelcast. */
export const reentrantMutex = reentrantMutexOf(2);
