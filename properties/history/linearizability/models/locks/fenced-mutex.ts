/**
 * A lock with fencing tokens: each grant has a token greater than all before it, so that other services can
 * refuse former owners (Hazelcast's fenced lock, as Jepsen tests it). `acquire` answers the token, or `false`
 * without effect if the lock is held, even by the same client. `release` answers `true`, or `false` without
 * effect if the client does not hold the lock.
 *
 * A grant of unknown result has an unknown token, at least one greater than the last. The model keeps this
 * lower bound, which excludes no possible answer.
 */
import { atLeast } from '../../allowed-response.ts';
import type { Model } from '../../model.ts';
import { answered, asked } from '../keyed.ts';
import { clientOf, isPlainLock, nameOfClient, ownedLock, type Owned } from './owned.ts';
import { yesOrNoFields } from './yes-or-no.ts';

/** A request to a `fenced-mutex`. */
export type FencedMutexOp = Owned & { readonly f: 'acquire' | 'release' };

/** An acquire answers its token, or `false`. A release answers whether it took effect. */
export type FencedMutexValue = number | boolean;

/** The owner, and the least possible value of the last token; 0 before the first grant. */
export interface FencedMutexState {
  readonly owner: string | number | null;
  readonly last: number;
}

/** A lock that gives each holder a greater token. */
export const fencedMutex: Model<FencedMutexState, FencedMutexOp, FencedMutexValue> = {
  ...ownedLock<FencedMutexOp>('fenced-mutex'),
  fitsClues: (clues) => isPlainLock(clues) && clues.answered('acquire', (answer) => answer === 'number'),
  init: () => ({ owner: null, last: 0 }),

  step(state, op, value) {
    const client = clientOf(op);
    const { owner, last } = state;
    if (op.f === 'release') {
      if (value === false) return owner === client ? null : state;
      return owner === client && (value === true || value === undefined) ? { owner: null, last } : null;
    }
    if (value === false) return owner === null ? null : state;
    if (owner !== null) return null;
    if (value === undefined) return { owner: client, last: last + 1 };
    return typeof value === 'number' && Number.isInteger(value) && value > last
      ? { owner: client, last: value }
      : null;
  },

  identity: ({ owner, last }) => (owner === null ? last : `${last} ${nameOfClient(owner)}`),
  rank: (op, value) => (op.f === 'acquire' && typeof value === 'number' ? value : undefined),
  covers: (a, b) => a.owner === b.owner && a.last <= b.last,

  responses: {
    model: () => fencedMutex,
    allowed({ owner, last }, op) {
      if (op.f === 'release') return [yesOrNoFields(op, owner === clientOf(op))];
      return [owner === null ? { token: atLeast(last + 1) } : yesOrNoFields(op, false)];
    },
    asFields: (op, value) => (typeof value === 'number' ? { token: value } : yesOrNoFields(op, value)),
  },
  describe: (op, value) =>
    `${asked(op.f, op)} by ${op.client}${typeof value === 'number' ? ` → token ${value}` : answered(value)}`,
  describeState: ({ owner, last }) =>
    `${owner === null ? 'free' : `held by ${owner}`} (last token at least ${last})`,
};
