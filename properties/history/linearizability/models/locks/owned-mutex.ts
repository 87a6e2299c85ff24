/**
 * A lock with an owner: one client holds it, once, and only that client can release it. `acquire` and
 * `release` answer `true`, or `false` without effect: the lock is held, even by the same client, or the
 * client does not hold it.
 */
import { heldUpTo } from './reentrant-mutex.ts';

/** A `reentrant-mutex` that its owner may hold once. */
export const ownedMutex = heldUpTo('owned-mutex', 1);
