/**
 * A *stall* is a time in which callers wait for a lock although nobody works in it. This file describes a
 * stall, and sets the deadline at which a run gives up on it. `wait-bound.ts` has a tighter bound, beyond
 * which a wait is reported while the run goes on.
 *
 * An *excuse* is a reason why even a correct lock could stall, and makes the stall a limit of the design
 * instead of a mistake. A `Trouble` is one occurrence of a fault, and a *hindrance* is one that keeps a
 * worker process from its servers. A *blocker* is the key or the transaction that keeps the callers out.
 */
import type { LimitCause } from '../data/card.ts';
import { side, type Evidence } from '../../finding.ts';
import { seconds } from '../../words.ts';
import type { Blocker, Blockers } from './blockers.ts';
import {
  callerName,
  citing,
  citingEntry,
  citingExit,
  citingWait,
  isInside,
  works,
  type Call,
} from './calls.ts';
import type { Verdict } from './cells.ts';
import type { Run } from './cover.ts';
import { hasOverslept, haveEntered, sleepOf, sleepWords } from './sleep.ts';
import { calmFromUs, hindranceOf, RECONNECT_US, type Trouble } from './troubles.ts';

/** A key that still exists this many leases after the start of a wait has outlived its lease. */
const OUTLIVED_LEASES = 1.5;
/**
 * A new call must get a free lock within this share of a lease. A first attempt is much quicker, and a lock
 * that was not released stays taken for longer.
 */
const PROMPT_LEASES = 0.6;
/**
 * If callers that take several locks all find them free, one must get in within this share of a lease. It is
 * short, because a timeout of the library may soon end their deadlock, and so hide it.
 */
const DEADLOCK_LEASES = 0.25;

export interface Waits extends Run {
  readonly open: ReadonlySet<Call>;
  /** When a holder last entered, left or finished its release, or a worker died. */
  readonly changedUs: number;
  readonly deaths: number;
  /** When a try first ended without the work; Infinity: none has. */
  readonly firstRefusalUs: number;
  /** By worker: when it last sent something, or used a file. */
  readonly stepsUs: ReadonlyMap<number, number>;
  readonly blockers: Blockers;
}

/** The verdict on a wait, once its end is known. */
export type VerdictAt = (endUs: number) => Verdict;

/**
 * When a run gives up on calls that can go on from `fromUs`. It allows for every fault of the run, whomever
 * it has hit. Each worker that has died may have left a lease or a place in a queue, and a lost response may
 * have left a grant that nobody knows of.
 */
export function deadlineUs(fromUs: number, calls: readonly Call[], run: Waits): number {
  const { unitUs, retryMaxUs, expiresLateUs } = run.terms;
  const freeUs = Math.max(fromUs, run.troubles.calmUs) + (2 + run.deaths) * unitUs + expiresLateUs;
  // A backoff that doubles sleeps at most as long as it has waited so far.
  const waitedUs = freeUs - Math.min(...calls.map(({ firstAskedUs }) => firstAskedUs));
  return freeUs + (retryMaxUs === null ? waitedUs : 2 * retryMaxUs) + RECONNECT_US;
}

/**
 * Returns why these calls could still wait with a correct lock, or null if nothing explains it.
 * @param ends whether one of them gets in after all
 */
export function excuseForWaiting(calls: readonly Call[], run: Waits, ends = false): LimitCause | null {
  const { troubles, terms, stepsUs } = run;
  const hindrances = troubles.all.filter((one) => hindranceOf(one) !== null);
  const isSilent = ({ worker }: Call): boolean =>
    hindrances.some((one) => one.workers.includes(worker) && (stepsUs.get(worker) ?? 0) < calmFromUs(one));
  const hasGivenUp = (call: Call): boolean => call.refusal !== null && isSilent(call);
  if (terms.serverHosts.length > 0 && calls.length > 0 && calls.every(hasGivenUp)) return 'no-reconnect';
  // `isSilent` looks at the whole worker, so it misses a call that hangs while another call there sends.
  const isLeftBehind = calls.length > 0 && calls.every((call) => wasOvertaken(call, hindrances, run));
  const hasLostPower = hindrances.some(({ effect }) => effect === 'power-cut');
  if (hasLostPower && (isLeftBehind || calls.some(isSilent))) return 'half-open';
  const mayBeOrphaned = run.deaths > 0 || hindrances.some(({ effect }) => effect !== 'pause');
  const hasNoLease = terms.kind !== 'barrier' && terms.ttlUs === Infinity;
  if (!hasNoLease || !mayBeOrphaned) return lossBehind(calls, run, ends);
  return isLeftBehind ? 'lost-call' : 'never-freed';
}

/**
 * Returns the loss of data or the jump of a clock that may explain this wait. Once the lock has worked again,
 * such a fault no longer explains the waits of later calls. The exception is a wait without end after lost
 * data, because a damaged counter or queue may work for a while and then stop for good.
 */
function lossBehind(calls: readonly Call[], { troubles, terms }: Waits, ends: boolean): LimitCause | null {
  const lasts = (one: Trouble): boolean =>
    (one.effect !== 'clock' && !ends) ||
    terms.kind === 'barrier' ||
    one.recoveredUs.size === 0 ||
    calls.some(({ firstAskedUs }) => firstAskedUs <= one.toUs);
  const causes = troubles.all.filter(lasts).map((one) => troubles.lossOf(one));
  return causes.find((cause) => cause !== null) ?? null;
}

/** Whether a fault has hit this call, and another has since taken the whole lock and given it back. */
function wasOvertaken(
  call: Call,
  hindrances: readonly Trouble[],
  { terms, holds, troubles }: Waits,
): boolean {
  const isHit = hindrances.some(
    ({ workers, toUs }) => workers.includes(call.worker) && call.firstAskedUs <= toUs,
  );
  const last = holds.at(-1);
  if (!isHit || last === undefined || terms.permits > 1 || terms.hasSeveralNames) return false;
  const isAfterFaults = troubles.all.every(({ toUs }) => toUs <= last.enteredUs);
  return isAfterFaults && last.call.mode === 'write' && last.call.hasSettled;
}

/** Returns the verdict on a stall at which the run gives up, or null if the run goes on. */
export function lastingStall(nowUs: number, run: Waits): Verdict | null {
  const calls = [...run.open];
  if (calls.length === 0 || calls.some(works)) return null;
  const fromUs = Math.max(run.changedUs, Math.min(...calls.map(waitsFromUs)));
  if (nowUs > deadlineUs(fromUs, calls, run)) return stallOf(calls, fromUs, nowUs, run)(nowUs);
  if (!isTakenByNobody(calls, nowUs, run)) return null;
  const blocker = run.blockers.of(calls, fromUs, () => false);
  return {
    ...stallOf(calls, fromUs, nowUs, run)(nowUs),
    rule: 'taken-by-nobody',
    excuse: null,
    traces: { blocker },
  };
}

function waitsFromUs({ nestedUs, firstAskedUs }: Call): number {
  return nestedUs ?? firstAskedUs;
}

/**
 * Detects a deadlock, or a lock that was not released, in a run without faults. The lease soon ends both, so
 * the long deadline would miss them. But a call that finds the lock free must get it about as fast as the
 * first call of the run did.
 */
function isTakenByNobody(calls: readonly Call[], nowUs: number, run: Waits): boolean {
  const { kind, unitUs, retryMaxUs, hasSeveralNames, serverHosts } = run.terms;
  const [first] = run.holds;
  const isReleasing = calls.some(({ hold }) => hold !== null && !isInside(hold));
  // Some elections cannot resign, and let the lease run out.
  if (first === undefined || kind !== 'lock' || isReleasing) return false;
  if (run.troubles.all.length + run.deaths > 0) return false;
  const startsUs = calls.map(waitsFromUs);
  const freshUs = startsUs.filter((us) => us >= run.changedUs);
  const usualUs = first.enteredUs - first.call.firstAskedUs;
  const isLate = (fromUs: number, leases: number, sleptUs: number): boolean =>
    nowUs > fromUs + usualUs + leases * unitUs + (retryMaxUs === null ? 2 * sleptUs : 3 * retryMaxUs);
  // Callers that split the votes of several servers may all fail for a while.
  const mayDeadlock = hasSeveralNames && serverHosts.length <= 1 && calls.length > 1;
  if (mayDeadlock && freshUs.length === calls.length && isLate(Math.min(...freshUs), DEADLOCK_LEASES, 0))
    return true;
  // A try that has given up may have left its place in a queue.
  if (run.firstRefusalUs < run.changedUs || !(mayDeadlock || calls.length === 1)) return false;
  return isLate(Math.min(...freshUs), PROMPT_LEASES, Math.min(...freshUs) - Math.min(...startsUs));
}

/** Captures the state of these waiting calls now, and returns a function that words the verdict later. */
export function stallOf(calls: readonly Call[], fromUs: number, nowUs: number, run: Waits): VerdictAt {
  const { kind, ttlUs, unitUs } = run.terms;
  const last = run.holds.at(-1);
  const [first] = calls as [Call];
  const nobody = kind === 'election' ? 'Nobody led' : 'Nobody worked in the lock';
  const who = calls.length === 1 ? callerName(first) : `${calls.length} callers`;
  const isAway = (call: Call): boolean => run.open.has(call) && !run.troubles.isHealthy(call.worker, nowUs);
  const blocker = run.blockers.of(calls, fromUs + OUTLIVED_LEASES * unitUs, isAway);
  // No fault excuses a blocker if the lock has a lease, because the lease should have removed it.
  const excuseIf = (ends: boolean): LimitCause | null =>
    blocker !== undefined && ttlUs !== Infinity ? null : excuseForWaiting(calls, run, ends);
  const excuses = { ifEnds: excuseIf(true), ifLasts: excuseIf(false) };
  const states = calls.map(whatItWaitsFor);
  const sleep = sleepOf(calls, fromUs, nowUs, run);
  const before = [
    ...(last === undefined ? [] : [citingEntry(last), ...(last.call.hasSettled ? citingExit(last) : [])]),
    ...citingBlocker(blocker, last?.call),
    ...calls
      .filter(({ firstAskedUs }) => firstAskedUs >= (last?.enteredUs ?? 0))
      .map((call) => citing(call, 'cardAsked', call.firstAskedUs, `asked for ${namesOf(call)}`)),
  ];
  const lease = ttlUs === Infinity ? '' : ` The lease is ${seconds(ttlUs)}.`;
  return (endUs) => ({
    column: 'progress',
    rule: 'stall',
    excuse: haveEntered(calls, endUs) ? excuses.ifEnds : excuses.ifLasts,
    traces: { blocker, haveOverslept: hasOverslept(sleep, endUs, run) },
    message: `${nobody} from ${seconds(fromUs)} to ${seconds(endUs)}, although ${who} waited.${lease}`,
    expected: side('a caller gets in', 'Nobody worked, and no fault explains so long a wait.'),
    observed: side(`none for ${seconds(endUs - fromUs)}`, `Meanwhile, ${who} waited.`),
    details: [...states, ...sleepWords(sleep, endUs, run)],
    evidence: [...before, ...calls.map((call) => citingWait(call, endUs))],
  });
}

/** A timeline begins at the earliest evidence, so this makes it show the command that took the record. */
function citingBlocker(blocker: Blocker | undefined, cited: Call | undefined): readonly Evidence[] {
  const call = blocker?.first.call;
  if (call === undefined || call === cited) return [];
  return [citing(call, 'cardAsked', call.askedUs, `asked for ${namesOf(call)}`)];
}

function namesOf({ names }: Call): string {
  return names.map((name) => `"${name}"`).join(' and ');
}

function whatItWaitsFor(call: Call): string {
  const { caller, hold, nestedUs, refusal, firstAskedUs } = call;
  if (nestedUs !== null)
    return `Caller ${caller} holds the lock, and asked for it again at ${seconds(nestedUs)}.`;
  if (hold !== null)
    return `Caller ${caller} ended its work at ${seconds(hold.leftUs)}, but its call has not returned.`;
  const lastTry = refusal === null || refusal === '' ? '' : ` Its last attempt rejected with ${refusal}`;
  return `Caller ${caller} has asked for ${namesOf(call)} since ${seconds(firstAskedUs)}.${lastTry}`;
}
