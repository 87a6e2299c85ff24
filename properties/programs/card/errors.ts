/**
 * Checks that no worker process crashes, and that no call of a user's lock rejects after its work has begun.
 * Either is a *mistake* of the library, unless the holder may have lost the lock. Then the verdict has an
 * `excuse`, and the report card shows it as a *limit* of the design.
 *
 * An attempt that rejects before its work is neither, because the lock may be busy or out of reach.
 * Stormglass tries again, and `stalls.ts` notices if the caller never gets in.
 */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import type { LimitCause } from '../data/card.ts';
import { evidence, side } from '../../finding.ts';
import { callerName, citing, citingEntry, citingExit, type Hold } from './calls.ts';
import type { Verdict } from './cells.ts';
import { whyUncovered, type Run } from './cover.ts';
import { feltByHolder } from './minority.ts';

/** @param holds the holders in that worker whose calls have not returned */
export function crashOf(
  crash: ObservationOf<'cardCrashed'>,
  envelope: Envelope,
  holds: readonly Hold[],
  run: Run,
): Verdict {
  const { process, error, place } = crash;
  const where = place === '' ? '' : ` (${place})`;
  return {
    column: 'errors',
    rule: 'crash',
    // To end the process is a way to stop work that has lost its lock, and some libraries choose it.
    excuse: holds.some((hold) => mayHaveLost(hold, envelope.at, run) !== null) ? 'ends-process' : null,
    message: `The process of a worker (${process}) ended with ${error}${where}`,
    expected: side('the call rejects, or goes on', 'A caller cannot catch an error outside of its call.'),
    observed: side(error, 'It ended the whole process.'),
    evidence: [...holds.map(citingEntry), evidence(crash, envelope, `ended with ${error}`)],
  };
}

/** The adapter has rejected with an error of its own, after the work had begun. */
export function rejectionOf(hold: Hold, error: string, nowUs: number, run: Run): Verdict {
  return {
    column: 'errors',
    rule: 'rejects-after-work',
    excuse: mayHaveLost(hold, nowUs, run),
    message: `The call of ${callerName(hold.call)} got the lock, but then rejected with ${error}`,
    expected: side('it resolves', 'The work threw no error.'),
    observed: side(error, 'The call rejected with this error.'),
    evidence: [
      citingEntry(hold),
      ...citingExit(hold),
      citing(hold.call, 'cardSettled', nowUs, `got the rejection ${error}`),
    ],
  };
}

/** As `rejectionOf`, for a call inside the work. */
export function nestedRejectionOf(hold: Hold, error: string, nowUs: number, run: Run): Verdict {
  return {
    ...rejectionOf(hold, error, nowUs, run),
    rule: 'nested-call-rejects',
    message: `While ${callerName(hold.call)} held the lock, it asked for it again. That call ran its work, but then rejected with ${error}`,
    evidence: [citingEntry(hold), citing(hold.call, 'cardNestRejected', nowUs, `got the rejection ${error}`)],
  };
}

/**
 * A holder has asked for its re-entrant lock again, and was refused. Returns null if it may have lost the
 * lock by then, because the refusal is then correct.
 */
export function refusedNesting(hold: Hold, error: string | null, nowUs: number, run: Run): Verdict | null {
  if (mayHaveLost(hold, nowUs, run) !== null) return null;
  const how = error === null ? 'returned without running its work.' : `rejected with ${error}`;
  return {
    column: 'errors',
    rule: 'not-reentrant',
    excuse: null,
    message: `While ${callerName(hold.call)} held the lock, it asked for it again. That call ${how}`,
    expected: side('the nested call runs', 'The scenario states that the lock is re-entrant.'),
    observed: side('it was refused', 'No fault had hit the holder.'),
    evidence: [citingEntry(hold), citing(hold.call, 'cardNested', nowUs, 'was refused its own lock')],
  };
}

/** Why the library may think that the holder has lost the lock. Null: it has no reason to. */
function mayHaveLost(hold: Hold, nowUs: number, run: Run): LimitCause | null {
  const { askedUs, names } = hold.call;
  const { renews, ttlUs } = run.terms;
  const lapse = whyUncovered([hold], names, nowUs, run);
  if (lapse === 'long-work' || lapse === 'late-start') return lapse;
  if (lapse !== null || feltByHolder(hold, askedUs, run).length > 0) return 'rejects-after-work';
  // A careful library gives up some time before its lease ends.
  return !renews && nowUs > Math.min(...hold.grantsUs.values()) + ttlUs / 2 ? 'late-start' : null;
}
