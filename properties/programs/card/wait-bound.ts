/**
 * Decides how long a caller of a lock may wait while nobody works in it, if the caller is *healthy*: neither
 * paused nor cut off. The basic bound is two leases, because by then any abandoned lock has expired. It grows
 * if the library sleeps between attempts, or if a fault (a `Trouble`) has hit this caller, a server that it
 * needs, or another caller that may have the lock.
 */
import type { LimitCause } from '../data/card.ts';
import type { Attempts } from './attempts.ts';
import type { Call } from './calls.ts';
import { tryUs, type Run } from './cover.ts';
import { minorityOutages } from './minority.ts';
import { calmFromUs, isActive, RECONNECT_US, type Trouble } from './troubles.ts';

/** Unless the user states `retryMaxMs`, a library may poll this slowly. */
export const SLOW_POLL_US = 8_000_000;
/**
 * An abandoned lock must be free after this many leases. A waiter may have to see it unchanged for a whole
 * lease before it takes over, and may first look at it a lease late.
 */
export const FREE_AFTER_LEASES = 2;

export interface Wait {
  readonly call: Call;
  /** Since then, the caller has been healthy, and nobody has worked. */
  readonly sinceUs: number;
  /** All calls that wait, also those that a fault has hit. Any of them may be the next in a queue. */
  readonly queue: readonly Call[];
}

export interface WaitRun extends Run {
  readonly open: ReadonlySet<Call>;
  readonly attempts: Attempts;
  /** By worker: when it last sent something, or used a file. */
  readonly stepsUs: ReadonlyMap<number, number>;
  /** Whether a call has got in, or through the barrier, in this run. */
  readonly hasWorked: boolean;
}

/**
 * - `within`: a correct lock may make a caller wait this long.
 * - `beyond`: nothing that has happened explains so long a wait.
 * - otherwise: only a fault that is still in force explains it.
 */
export type Standing = 'within' | 'beyond' | Extract<LimitCause, 'holder-away' | 'minority-away'>;

export function standingOf(wait: Wait, nowUs: number, run: WaitRun): Standing {
  const { terms, troubles } = run;
  const { worker } = wait.call;
  const faults = troubles.all.filter(({ effect }) => effect !== 'delay');
  const active = faults.filter((one) => isActive(one, nowUs));
  const minority = minorityOutages(active, terms);
  // A barrier needs every participant, so their faults count like the caller's own.
  const ofOthers = terms.kind === 'barrier' ? [] : faults.filter(({ workers }) => !workers.includes(worker));
  // The user's own servers may still be starting, or electing their first leader.
  const mayBeStarting = !run.hasWorked && !terms.seesWrites && terms.serverHosts.length > 0;
  const sinceUs = Math.max(wait.sinceUs, mayBeStarting ? RECONNECT_US : 0);
  const isOverdue = (ignored: readonly Trouble[]): boolean => {
    const startsUs = faults.map((one) =>
      ignored.includes(one) ? passesAtUs(one, nowUs, run) : endsAtUs(one, run),
    );
    return hasOutlasted(wait, Math.max(sinceUs, ...startsUs), nowUs, run);
  };
  if (!isOverdue([...ofOthers, ...minority])) return 'within';
  if (!isOverdue(ofOthers)) return 'minority-away';
  // Without a lease, nothing takes the lock from a caller that is away.
  return terms.ttlUs === Infinity && !isOverdue([]) ? 'holder-away' : 'beyond';
}

/** From then on, all callers that the fault has hit can use their servers again. Infinity while it lasts. */
function endsAtUs(trouble: Trouble, { troubles, open }: WaitRun): number {
  if (trouble.effect === 'clock') return troubles.lossOf(trouble) === null ? 0 : calmFromUs(trouble);
  const hit = [...open].filter(({ worker }) => trouble.workers.includes(worker));
  return Math.max(calmFromUs(trouble), ...hit.map(({ worker }) => troubles.backUs(trouble, worker)));
}

/**
 * Returns the time from which a lock must make progress without the worker, or the minority of servers, that
 * this fault has hit. The others need not wait for the fault's end.
 */
function passesAtUs(trouble: Trouble, nowUs: number, { terms }: Run): number {
  // The user's own servers may have a leader, and a client whose connection broke must then find the next.
  const mustSearch = !terms.seesWrites && trouble.disconnected.size > 0;
  if (trouble.isOfServer) return trouble.fromUs + (mustSearch ? RECONNECT_US : 0);
  // A worker that still hears from a server can renew its claim. One that comes back delivers old requests.
  return isActive(trouble, nowUs) ? Math.max(trouble.fromUs, trouble.heardDuringUs) : calmFromUs(trouble);
}

/** @param fromUs when the last thing has happened that can hold up the caller */
function hasOutlasted({ queue }: Wait, fromUs: number, nowUs: number, run: WaitRun): boolean {
  const { kind, unitUs, retryMaxUs, expiresLateUs, serverHosts } = run.terms;
  const leases = Math.max(FREE_AFTER_LEASES, kind === 'barrier' ? 0 : 1 + run.troubles.strandedCalls);
  const freeUs = fromUs + leases * unitUs + expiresLateUs;
  if (nowUs <= freeUs + tryUs(run.terms)) return false;
  if (retryMaxUs !== null) return nowUs > freeUs + 2 * retryMaxUs + tryUs(run.terms);
  // A slow poll cannot explain the wait if the callers have tried since the lock was free, and were refused.
  const healthy = queue.filter(({ worker }) => run.troubles.isHealthy(worker, nowUs));
  const retried = healthy.map((call) => run.attempts.retriedSince(call, freeUs));
  // Callers that split the votes of several servers may all fail for a while.
  if (serverHosts.length <= 1 && retried.every((one) => one === 'all')) return true;
  // A caller may have been refused rightly just before the lock became free, and then sleep for a whole poll.
  const sleepers = healthy.filter((_, i) => retried[i] === 'none');
  const sleptFromUs = sleepers.map(({ worker }) => Math.min(freeUs, run.stepsUs.get(worker) ?? 0));
  if (nowUs <= Math.max(fromUs, ...sleptFromUs) + SLOW_POLL_US + tryUs(run.terms)) return false;
  // A backoff that doubles sleeps at most as long as it has waited so far.
  const waitedUs = freeUs - Math.min(...queue.map(({ firstAskedUs }) => firstAskedUs));
  return sleepers.length === 0 || nowUs > freeUs + waitedUs + tryUs(run.terms);
}
