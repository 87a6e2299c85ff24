/**
 * Checks the fencing tokens of a user's lock. A resource refuses a write whose token is lower than one that
 * it has seen. That protects it only if the tokens rise in the order of the grants.
 *
 * Callers need not enter in that order: one may be paused between its grant and its work. So a caller that
 * enters counts as the newer holder only if it asked after the other had entered, or if it is *covered*,
 * which means that a correct lock would certainly still be its own.
 */
import { side } from '../../finding.ts';
import { callerName, citingEntry, isInside, type Hold } from './calls.ts';
import type { Verdict } from './cells.ts';
import { whyUncovered, type Run } from './cover.ts';

export type Fenced = Hold & { readonly token: bigint };

/**
 * Whether the holder has a token that must rise. That is not so for readers, semaphores and calls that take
 * several locks, which may share tokens or count them separately.
 */
export function isFenced(hold: Hold, { terms }: Run): hold is Fenced {
  return hold.token !== null && hold.call.mode === 'write' && terms.permits === 1 && !terms.hasSeveralNames;
}

/**
 * Whether a resource would refuse this holder's write now. We assume that each holder writes when its work
 * begins and when it ends, so the resource has seen the token of everybody who has entered.
 */
export function isRefused({ token }: Fenced, run: Run): boolean {
  return run.holds.some((other) => isFenced(other, run) && other.token > token);
}

/** @param entering the last of the run's holds */
export function tokenOutOfOrder(entering: Fenced, run: Run): Verdict | null {
  const isCovered = (hold: Hold): boolean =>
    isInside(hold) && whyUncovered([hold], hold.call.names, entering.enteredUs, run) === null;
  const isRightful = isCovered(entering);
  for (const other of run.holds.filter((one) => isFenced(one, run)).toReversed()) {
    if (other === entering) continue;
    // A leader that is elected again may keep its term.
    const isKept = other.call.worker === entering.call.worker && !isInside(other);
    const isNewer = isRightful || other.enteredUs < entering.call.askedUs;
    if (isNewer && (entering.token < other.token || (entering.token === other.token && !isKept)))
      return described(other, entering, run);
    // The holder that enters is stale, and its token would lock out the rightful one.
    if (!isNewer && isCovered(other) && entering.token >= other.token) return described(entering, other, run);
  }
  return null;
}

function described(older: Fenced, newer: Fenced, run: Run): Verdict {
  const effect = newer.token === older.token ? 'cannot tell the two apart' : 'refuses the newer holder';
  return {
    column: 'fencing',
    rule: 'token-out-of-order',
    excuse: run.troubles.anyLoss,
    message: `The lock went to ${callerName(newer.call)} after ${callerName(older.call)}, but with token ${newer.token} after ${older.token}. A resource that checks tokens ${effect}.`,
    about: { lock: newer.call.names[0]! },
    expected: side(`more than ${older.token}`, 'Each grant has a higher token than all earlier ones.'),
    observed: side(String(newer.token), `The work of ${callerName(newer.call)} got this token.`),
    evidence: [older, newer].map(citingEntry),
  };
}
