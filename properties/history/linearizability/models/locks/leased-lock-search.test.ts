/**
 * The model of a lock with leases against one that is spelled out: at every instant it may find that the
 * lease has run out, and need not.
 */
import type { Outcome, Spelled } from '../differential.test-support.ts';
import { provesAgainstBruteForce } from '../differential.test-support.ts';
import type { LeasedLockOp } from './leased-lock.ts';
import { leasedLockOf } from './leased-lock.ts';

interface Held {
  readonly holder: number;
  readonly now: number;
  readonly until: number;
}

const usualUs = 4;
/** Later than every event of these small histories. */
const lastUs = 16;

/** The results of an operation at one instant, for a given owner. */
function outcomeAt(
  us: number,
  { holder, until }: Held,
  { f, client, leaseUs = usualUs }: LeasedLockOp,
): Outcome<Held> {
  const owner = Number(client);
  const done = f === 'acquire' ? holder === -1 : holder === owner;
  if (!done) return { answer: false, next: { holder, now: us, until } };
  if (f === 'release') return { answer: true, next: { holder: -1, now: us, until: 0 } };
  return { answer: true, next: { holder: owner, now: us, until: us + leaseUs } };
}

const spelled: Spelled<Held, LeasedLockOp> = {
  isTimed: true,
  init: { holder: -1, now: 0, until: 0 },
  outcomes(state, op, fromUs, byUs) {
    const all: Outcome<Held>[] = [];
    for (let us = Math.max(state.now, fromUs); us <= Math.min(byUs, lastUs); us += 1) {
      if (us >= state.until) all.push(outcomeAt(us, { ...state, holder: -1 }, op));
      all.push(outcomeAt(us, state, op));
    }
    return all;
  },
  draw: (draws, _n, client) => ({
    f: (['acquire', 'acquire', 'acquire', 'renew', 'release'] as const)[draws.below(5)]!,
    client: client % 3,
    ...(draws.chance(70) ? {} : { leaseUs: draws.below(10) }),
  }),
  flip: (_draws, _op, answer) => answer !== true,
};

provesAgainstBruteForce(leasedLockOf({ leaseUs: usualUs }), spelled as Spelled<unknown, LeasedLockOp>);
