/**
 * Decides whether two holders at once are a *mistake* of the user's lock, or a *limit* that any lock of the
 * stated kind has. A holder is *covered* for as long as a correct lock would certainly still belong to it.
 * For example, with a lease of 2 s that is not renewed, it is covered until just under 2 s after its grant.
 *
 * An overlap of covered holders is a mistake. A *lapse* is a time at which the cover ends, with its reason.
 * Whatever is in doubt ends the cover, so that a correct library is not blamed.
 */
import { limitCauses, type LimitCause } from '../data/card.ts';
import type { Call, Hold } from './calls.ts';
import type { FirstWrites } from './first-writes.ts';
import { feltByHolder } from './minority.ts';
import type { Terms } from './terms.ts';
import { hindranceOf, type Trouble, type Troubles } from './troubles.ts';

/**
 * The share of a lease that is certain. Servers round deadlines to milliseconds, and libraries such as
 * Redlock keep 1 % back for clock drift.
 */
const SURE_SHARE = 0.98;
/**
 * The share of a renewed lease that is certainly left at a grant. The lease may belong to an older session,
 * but we assume that a session is renewed at least twice in each lease.
 */
const LEFT_OF_SESSION = 0.45;
/**
 * With a lease of at least this length, a library has time to repeat a lost renewal. A renewal is due after
 * half a lease at the latest, and clients take up to a second to reconnect.
 */
const RECONNECTS_WITHIN_LEASE_US = 2_000_000;

export interface Run {
  readonly terms: Terms;
  readonly troubles: Troubles;
  readonly writes: FirstWrites;
  /** In the order in which they began. */
  readonly holds: readonly Hold[];
}

/** From this time on, a correct lock may belong to another. */
export interface Lapse {
  readonly fromUs: number;
  readonly cause: LimitCause;
}

/** How long one attempt to take the lock may last without a fault, from reading the clock to the grant. */
export function tryUs({ unitUs }: Terms): number {
  return 50_000 + unitUs / 10;
}

/** Whether the two may not be inside together, unless the lock has several permits. */
export function competes(a: Call, b: Call, name: string): boolean {
  return a !== b && b.names.includes(name) && (a.mode === 'write' || b.mode === 'write');
}

/**
 * The earliest time at which the lease of a call that enters now can have begun. That is after the start of
 * the call, and not before its first write to a server. It is also after the last moment at which covered
 * holders filled the lock, because a correct lock grants nothing then. But a fault may hold up a request or
 * its response for any time, so only moments before the first fault count.
 */
export function earliestGrantUs(call: Call, name: string, nowUs: number, run: Run): number {
  const faults = run.troubles.feltSince(call.worker, call.askedUs).filter((one) => hindranceOf(one) !== null);
  const untilUs = Math.min(nowUs, ...faults.map(({ fromUs }) => fromUs));
  const spans = run.holds
    .filter((other) => other.leftUs > call.askedUs && competes(call, other.call, name))
    .map((other) => {
      // Jumps of clocks are ignored here. Otherwise, no holder would be covered while a clock is wrong, so
      // each later grant would seem early, and the overlap would be blamed on the lease instead of the clock.
      const lapses = lapsesOf(other, name, run).filter(({ cause }) => !cause.endsWith('-clock'));
      return { fromUs: other.enteredUs, toUs: Math.min(untilUs, other.leftUs, firstOf(lapses)) };
    });
  const isFullAt = (us: number): boolean =>
    spans.filter(({ fromUs, toUs }) => fromUs <= us && us <= toUs).length >= run.terms.permits;
  const fullUs = Math.max(...spans.map(({ toUs }) => toUs).filter(isFullAt));
  const firstWriteUs = run.terms.tracesWrites ? run.writes.since(call.host, call.firstAskedUs) : -Infinity;
  const wroteUs = Math.min(untilUs, firstWriteUs);
  return Math.max(call.askedUs, Math.max(fullUs, wroteUs) - tryUs(run.terms));
}

/** Returns when the holder's cover ends, or Infinity if nothing so far ends it. */
export function coveredUntilUs(hold: Hold, name: string, run: Run): number {
  return firstOf(lapsesOf(hold, name, run));
}

/**
 * Whether the holder must still have the lock, whenever its grant was. In a run without faults, only the
 * library can make a lease begin long before the work. So work that is shorter than the lease must be safe.
 */
export function isOwedLease({ call, enteredUs }: Hold, nowUs: number, { terms, troubles }: Run): boolean {
  if (troubles.all.length > 0) return false;
  const plannedUs = call.workMs * 1_000;
  // Work of a lease or more may have begun a little after its grant.
  return nowUs <= enteredUs + Math.max(terms.ttlUs - tryUs(terms), plannedUs < terms.ttlUs ? plannedUs : 0);
}

/** Whether its lease may have run out by then, even without a fault. */
export function mayHaveExpiredBy(us: number, hold: Hold, name: string, run: Run): boolean {
  return lapsesOf(hold, name, run).some(({ cause, fromUs }) => cause === 'late-start' && fromUs <= us);
}

/** Returns why a correct lock may have been lost by now, or null if all these holders are still covered. */
export function whyUncovered(
  holds: readonly Hold[],
  names: readonly string[],
  nowUs: number,
  run: Run,
): LimitCause | null {
  const lapses = holds.flatMap((hold) => names.flatMap((name) => lapsesOf(hold, name, run)));
  // `limitCauses` lists the clocks after pauses, partitions and lost data, so those are named first.
  return (
    limitCauses.find((cause) => lapses.some((one) => one.cause === cause && one.fromUs <= nowUs)) ?? null
  );
}

function firstOf(lapses: readonly Lapse[]): number {
  return Math.min(...lapses.map(({ fromUs }) => fromUs));
}

function lapsesOf(hold: Hold, name: string, run: Run): readonly Lapse[] {
  const grantUs = hold.grantsUs.get(name) ?? hold.call.askedUs;
  const felt = feltByHolder(hold, grantUs, run);
  const isExcused = felt.some(({ fromUs }) => fromUs <= hold.toldUs);
  // With `signalsInTime`, a holder is covered until its signal aborts. But a paused process cannot run the
  // timer that aborts it, so the promise holds only for a holder that was not paused.
  const isAwake = felt.every(
    ({ effect, isOfServer }) => isOfServer || (effect !== 'pause' && effect !== 'delay'),
  );
  const owedUntilUs = run.terms.signalsInTime && isAwake ? hold.toldUs : 0;
  return [
    ...endsOfLease(hold, grantUs, felt, run.terms).map(({ fromUs, cause }) => ({
      fromUs: Math.max(fromUs, owedUntilUs),
      cause,
    })),
    ...losses(grantUs, run),
    ...(isExcused ? [{ fromUs: hold.toldUs, cause: 'signal' as const }] : []),
  ];
}

function endsOfLease(hold: Hold, grantUs: number, felt: readonly Trouble[], terms: Terms): readonly Lapse[] {
  const { ttlUs, renews } = terms;
  const hindrances = felt.flatMap((one) => {
    const cause = hindranceOf(one);
    return cause === null ? [] : [{ fromUs: one.fromUs, cause, effect: one.effect }];
  });
  // A lock without a lease may be tied to a connection, which any of these faults but a pause can end.
  if (ttlUs === Infinity) return hindrances.filter(({ cause }) => cause !== 'pause');
  // A renewed lease may belong to a session that is older than the grant.
  const leaseEndUs = renews
    ? Math.min(grantUs, firstOf(hindrances)) + ttlUs * LEFT_OF_SESSION
    : grantUs + ttlUs * SURE_SHARE;
  const afterLease = hindrances.map(({ fromUs, cause, effect }) => {
    const endsAtOnce = terms.mayEndWithConnection && effect !== 'pause' && effect !== 'cut';
    return { fromUs: endsAtOnce ? fromUs : Math.max(fromUs, leaseEndUs), cause };
  });
  if (renews) {
    const [first] = hindrances;
    const mustSurvive =
      first?.effect === 'lost-renewal' &&
      first.fromUs > hold.enteredUs &&
      !terms.mayEndWithConnection &&
      ttlUs >= RECONNECTS_WITHIN_LEASE_US &&
      (terms.retryMaxUs ?? 0) <= ttlUs / 2;
    return afterLease.slice(mustSurvive ? 1 : 0);
  }
  const outlastsUs = Math.max(leaseEndUs, hold.enteredUs + ttlUs - tryUs(terms));
  const longWork: readonly Lapse[] =
    hold.call.workMs * 1_000 >= ttlUs ? [{ fromUs: outlastsUs, cause: 'long-work' }] : [];
  return [...longWork, ...afterLease, { fromUs: leaseEndUs, cause: 'late-start' }];
}

function losses(grantUs: number, run: Run): readonly Lapse[] {
  return run.troubles.all.flatMap((one) => {
    const cause = run.troubles.lossOf(one);
    return cause === null || lastsUntilUs(one, cause, run) < grantUs ? [] : [{ fromUs: one.fromUs, cause }];
  });
}

/** Returns until when lost data or a clock's jump endangers new grants. A later grant is safe from it. */
function lastsUntilUs({ toUs }: Trouble, cause: LimitCause, { terms, holds }: Run): number {
  // After a failover, clients may use two masters for a long time.
  if (cause === 'server-forgot' && terms.failsOver) return Infinity;
  if (cause !== 'worker-clock') return toUs;
  // A holder that has read the wrong time may go by it until it gives the lock back.
  const misled = holds.filter(({ call }) => call.askedUs <= toUs);
  return Math.max(toUs, ...misled.map(({ leftUs }) => leftUs + tryUs(terms)));
}
