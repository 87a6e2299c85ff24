/**
 * Checks mutual exclusion whenever a caller enters a user's lock. A holder is *covered* while a correct lock
 * would certainly still belong to it (`cover.ts`). Too many covered holders are a mistake of the library. If
 * one was not covered, for example because it was paused beyond its lease, the verdict has that as its
 * `excuse`, and the report card shows a limit of the design.
 */
import type { LimitCause } from '../data/card.ts';
import { side } from '../../finding.ts';
import { listed } from '../../listed.ts';
import { seconds } from '../../words.ts';
import { callerName, citing, citingEntry, isInside, type Hold } from './calls.ts';
import type { Verdict } from './cells.ts';
import { competes, coveredUntilUs, isOwedLease, mayHaveExpiredBy, whyUncovered, type Run } from './cover.ts';

/** @param entering the last of the run's holds */
export function overlapsOf(entering: Hold, run: Run): readonly Verdict[] {
  const { call, enteredUs: nowUs } = entering;
  const { permits } = run.terms;
  return call.names.flatMap((name) => {
    const inside = run.holds.filter((one) => isInside(one) && competes(call, one.call, name));
    if (inside.length < permits) return [];
    const isOwed = (one: Hold): boolean => isOwedLease(one, nowUs, run);
    const covered = inside.filter((one) => isOwed(one) || coveredUntilUs(one, name, run) > nowUs);
    const holds = [...(covered.length >= permits ? covered : inside), entering];
    const doubtful = holds.filter((one) => !isOwed(one));
    return [{ ...described(holds, name, excuseFor(doubtful, name, nowUs, run), run), traces: { holds } }];
  });
}

/**
 * Returns why a correct lock could have had this overlap, or null. For a holder that was cut off, it tells
 * whether the abort signal came before the overlap, because users want to know if they can rely on it.
 */
function excuseFor(holds: readonly Hold[], name: string, nowUs: number, run: Run): LimitCause | null {
  const cause = whyUncovered(holds, [name], nowUs, run);
  if (cause !== 'cut-off' && cause !== 'broken-connection') return cause;
  const lapsed = holds.filter((one) => coveredUntilUs(one, name, run) <= nowUs);
  if (lapsed.some(({ toldUs }) => toldUs <= nowUs)) return 'signal';
  return lapsed.every(({ hasSignal }) => hasSignal) ? 'late-signal' : cause;
}

function described(holds: readonly Hold[], name: string, excuse: LimitCause | null, run: Run): Verdict {
  const { kind, permits } = run.terms;
  const entering = holds.at(-1)!;
  const others = holds.slice(0, -1);
  const names = listed(others.map(({ call }) => callerName(call)));
  const [began, were] =
    kind === 'election'
      ? ['began to lead', 'still led']
      : [`entered the lock "${name}"`, `${others.length === 1 ? 'was' : 'were'} inside`];
  const allowed = permits === 1 ? '' : ` The lock has ${permits} permits.`;
  const isOneProcess = permits === 1 && others.every(({ call }) => call.worker === entering.call.worker);
  // A fault would explain the overlap as well, whichever processes the callers are in.
  const areTasksOfOne = isOneProcess && excuse === null && run.troubles.all.length === 0;
  const told = others.filter(({ toldUs }) => toldUs <= entering.enteredUs);
  return {
    column: 'exclusion',
    rule: 'overlap',
    excuse,
    message: `At ${seconds(entering.enteredUs)}, ${callerName(entering.call)} ${began} while ${names} ${were}.${allowed}`,
    about: { lock: name },
    expected: side(`at most ${permits}`, 'That is what the scenario states.'),
    observed: side(`${holds.length} at once`, 'The harness runs the work itself, so it sees who is inside.'),
    details: [
      ...holds.map((hold) => leaseOf(hold, name, entering.enteredUs, run)),
      ...(areTasksOfOne ? ['These callers are tasks of the same process.'] : []),
    ],
    evidence: [
      ...holds.map(citingEntry),
      ...told.map(({ call, toldUs }) =>
        citing(call, 'cardTold', toldUs, 'was told that it had lost the lock'),
      ),
    ],
  };
}

function leaseOf(hold: Hold, name: string, overlapUs: number, run: Run): string {
  const { call, enteredUs, toldUs } = hold;
  const { ttlUs } = run.terms;
  const grantUs = hold.grantsUs.get(name)!;
  const lease =
    ttlUs === Infinity ? '' : ` Its lease of ${seconds(ttlUs)} began at ${seconds(grantUs)} or later.`;
  const cover = coverOf(hold, name, overlapUs, run);
  const told = toldUs === Infinity ? '' : ` The lock told it of a loss at ${seconds(toldUs)}.`;
  return `Caller ${call.caller} asked at ${seconds(call.askedUs)}, and entered at ${seconds(enteredUs)}.${lease} ${cover}${told}`;
}

function coverOf(hold: Hold, name: string, overlapUs: number, run: Run): string {
  const { ttlUs, signalsInTime } = run.terms;
  const untilUs = coveredUntilUs(hold, name, run);
  if (untilUs === Infinity)
    return signalsInTime
      ? 'The lock has not signalled a loss, so this caller must still hold it.'
      : `No fault has hit it that would let a correct lock ${ttlUs === Infinity ? 'end' : 'miss a renewal'}.`;
  const until = seconds(untilUs);
  if (untilUs > overlapUs) return `A correct lock would stay with this caller until at least ${until}.`;
  if (isOwedLease(hold, overlapUs, run))
    return 'There was no fault, and this caller had worked for less than a lease.';
  if (mayHaveExpiredBy(untilUs, hold, name, run)) return `That lease may have run out by ${until}.`;
  // The fault may be older than the call, so its time would confuse here.
  return untilUs < hold.enteredUs
    ? 'Because of a fault, even a correct lock may have been lost by the time this caller entered.'
    : `Because of a fault, even a correct lock need not have stayed with this caller after ${until}.`;
}
