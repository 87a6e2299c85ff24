/** Decides whether callers have waited for longer than any correct lock or barrier makes them wait. */
import type { LimitCause } from '../data/card.ts';
import { side } from '../finding.ts';
import { seconds } from '../words.ts';
import { callerName, citing, citingEntry, citingExit, citingWait, isInside, type Call } from './calls.ts';
import type { Verdict } from './cells.ts';
import type { Run } from './cover.ts';
import { hindranceOf, type Trouble } from './troubles.ts';

/** Drivers of databases look for a server that is back every ten seconds or more often. */
export const RECONNECT_US = 15_000_000;
/** A lock that was not given back stays taken for longer, and a first try never takes as long. */
const PROMPT_LEASES = 0.6;
/** If all callers have found the lock free, one gets in at once. A timeout may soon hide their deadlock. */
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
}

/**
 * When calls that can go on from `fromUs` must have done so. Each worker that has died may have left a lease
 * or a place in a queue, and a lost response may have left a grant that nobody knows of.
 */
export function deadlineUs(fromUs: number, calls: readonly Call[], run: Waits): number {
  const { unitUs, retryMaxUs, expiresLateUs } = run.terms;
  const freeUs = Math.max(fromUs, run.troubles.calmUs) + (2 + run.deaths) * unitUs + expiresLateUs;
  // A backoff that doubles sleeps at most as long as it has waited so far.
  const waitedUs = freeUs - Math.min(...calls.map(({ firstAskedUs }) => firstAskedUs));
  return freeUs + (retryMaxUs === null ? waitedUs : 2 * retryMaxUs) + RECONNECT_US;
}

/** Null: nothing excuses that these calls still wait. */
export function excuseForWaiting(calls: readonly Call[], run: Waits): LimitCause | null {
  const { troubles, terms, stepsUs } = run;
  const hindrances = troubles.all.filter((one) => hindranceOf(one) !== null);
  const isSilent = ({ worker }: Call): boolean => (stepsUs.get(worker) ?? 0) < troubles.calmUs;
  const hasGivenUp = (call: Call): boolean => call.refusal !== null && isSilent(call);
  if (hindrances.length > 0 && terms.serverHosts.length > 0 && calls.every(hasGivenUp)) return 'no-reconnect';
  // Another caller of the same worker may make it seem alive.
  const isLeftBehind = calls.length > 0 && calls.every((call) => wasOvertaken(call, hindrances, run));
  const hasLostPower = hindrances.some(({ effect }) => effect === 'power-cut');
  if (hasLostPower && (isLeftBehind || calls.some(isSilent))) return 'half-open';
  const mayBeOrphaned = run.deaths > 0 || hindrances.some(({ effect }) => effect !== 'pause');
  const hasNoLease = terms.kind !== 'barrier' && terms.ttlUs === Infinity;
  if (!hasNoLease || !mayBeOrphaned) return troubles.anyLoss;
  return isLeftBehind ? 'lost-call' : 'never-freed';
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

export function stallOf(nowUs: number, run: Waits): Verdict | null {
  const calls = [...run.open];
  if (calls.length === 0 || calls.some(works)) return null;
  const fromUs = Math.max(run.changedUs, Math.min(...calls.map(waitsFromUs)));
  if (nowUs > deadlineUs(fromUs, calls, run))
    return { ...described(calls, fromUs, nowUs, run), rule: 'stall', excuse: excuseForWaiting(calls, run) };
  return isTakenByNobody(calls, nowUs, run)
    ? { ...described(calls, fromUs, nowUs, run), rule: 'taken-by-nobody', excuse: null }
    : null;
}

function works({ hold, nestedUs }: Call): boolean {
  return hold !== null && isInside(hold) && nestedUs === null;
}

function waitsFromUs({ nestedUs, firstAskedUs }: Call): number {
  return nestedUs ?? firstAskedUs;
}

/**
 * A lease soon ends a deadlock, or frees a lock that was not given back, so the long deadline misses both.
 * But before any fault, a call that finds the lock free must get it about as fast as the first call did.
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

function described(
  calls: readonly Call[],
  fromUs: number,
  nowUs: number,
  run: Waits,
): Omit<Verdict, 'rule' | 'excuse'> {
  const last = run.holds.at(-1);
  const [first] = calls as [Call];
  const nobody = run.terms.kind === 'election' ? 'Nobody led' : 'Nobody worked in the lock';
  const who = calls.length === 1 ? callerName(first) : `${calls.length} callers`;
  return {
    column: 'progress',
    message: `${nobody} from ${seconds(fromUs)} to ${seconds(nowUs)}, although ${who} waited.`,
    expected: side('a caller gets in', 'Nobody was inside, and no fault was active.'),
    observed: side(`none for ${seconds(nowUs - fromUs)}`, `Meanwhile, ${who} waited.`),
    details: [...calls.map(whatItWaitsFor), ...retryAdvice(calls, fromUs, nowUs, run)],
    evidence: [
      ...(last === undefined ? [] : [citingEntry(last), ...(last.call.hasSettled ? citingExit(last) : [])]),
      ...calls
        .filter(({ firstAskedUs }) => firstAskedUs >= (last?.enteredUs ?? 0))
        .map((call) => citing(call, 'cardAsked', call.firstAskedUs, `asked for ${namesOf(call)}`)),
      ...calls.map((call) => citingWait(call, nowUs)),
    ],
  };
}

/** Empty if the callers have kept trying, or hang in a call that has not returned after its work. */
export function retryAdvice(
  calls: readonly Call[],
  fromUs: number,
  nowUs: number,
  run: Waits,
): readonly string[] {
  const { retryMaxUs } = run.terms;
  if (retryMaxUs !== null)
    return [`The scenario states that the library tries again within ${seconds(retryMaxUs)}.`];
  const lastUs = Math.max(fromUs, ...calls.map(({ worker }) => run.stepsUs.get(worker) ?? 0));
  const isAsleep = nowUs - lastUs >= (nowUs - fromUs) / 2 && calls.some(({ hold }) => hold === null);
  return isAsleep
    ? [
        `No caller has tried since ${seconds(lastUs)}. If the library sleeps for this long between two attempts on purpose, state that time as retryMaxMs.`,
      ]
    : [];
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
