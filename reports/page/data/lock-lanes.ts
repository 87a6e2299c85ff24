/** Locks as the machine has them, and as clients believe: the gap between the two is the zombie. */
import { group } from 'd3-array';
import { type RunRecord, behindEnd } from '../../../properties/run/run-record.ts';
import { hostSpans, type HostSpan } from '../../../properties/run/host-states.ts';
import type { EntryAskers } from '../../../properties/run/entry-askers.ts';
import { lockHistories, type LockHistory } from '../../../properties/run/lock-history.ts';
import { notedLocks, type NotedLock } from '../../../properties/run/noted-locks.ts';
import { wholeName } from './operation-table.ts';
import { tokenOf, type AskedOperation } from '../../../properties/run/operations.ts';
import type { LockLane } from '../run-page.ts';
import { numberOf, stringFieldOf } from '../../../properties/run/fields.ts';
import type { Transition } from '../../../properties/run/transitions.ts';

type Belief = { -readonly [K in keyof LockLane['beliefs'][number]]: LockLane['beliefs'][number][K] };

/**
 * The locks of a run, in the order of their first request.
 * @param isViolating whether the verdict is about it
 */
export function lockLanes(
  record: RunRecord,
  transitions: readonly Transition[],
  asked: readonly AskedOperation[],
  askers: EntryAskers,
  isViolating: (group: number, name: string) => boolean,
): LockLane[] {
  if (record.ofPrograms === true) return notedLocks(record).map((lock) => notedLane(lock, isViolating));
  const about = group(asked, (one) => `${one.group} ${lockOf(one)}`);
  const crashes = hostSpans(record).filter(({ what }) => what === 'crashed');
  return lockHistories(record, transitions, askers).map((history) => {
    const name = wholeName(history.name);
    const beliefs = believe(record, history, about.get(`${history.group} ${history.name}`) ?? [], crashes);
    return { ...history, name, beliefs, violating: isViolating(history.group, name) };
  });
}

function notedLane(lock: NotedLock, isViolating: (group: number, name: string) => boolean): LockLane {
  const name = wholeName(lock.name);
  const beliefs = lock.holdings.map(({ host, token, nth, fromUs, believedUntilUs: toUs, deadlineUs }) => {
    return { host, token, nth, fromUs, toUs, deadlineUs };
  });
  return { ...lock, name, beliefs, violating: isViolating(lock.group, name) };
}

/** Operations of clients under tokens that they were granted. */
function believe(
  record: RunRecord,
  { holdings }: LockHistory,
  ofLock: readonly AskedOperation[],
  crashes: readonly HostSpan[],
): Belief[] {
  const beliefs: Belief[] = [];
  const nths = new Map(holdings.map(({ token, nth }) => [token, nth]));
  const open = new Map<string, Belief>();
  const leases = new Map<Belief, number | null>();
  const used = new Map<Belief, number>();
  const ended = (one: AskedOperation): number => (one.toUs < 0 ? behindEnd(record) : one.toUs);
  // An answer counts when it came, a question when it was asked.
  const moments = ofLock
    .flatMap((one) => [
      { at: one.fromUs, asks: true, one },
      ...(one.toUs >= 0 && one.outcome === 'ok' ? [{ at: one.toUs, asks: false, one }] : []),
    ])
    .sort((a, b) => a.at - b.at || Number(a.asks) - Number(b.asks));
  for (const { at, asks, one } of moments) {
    const token = tokenOf(one);
    const key = `${one.host} ${token}`;
    const f = nameOf(one.op);
    const belief = open.get(key);
    if (!asks && (f === 'acquire' || f === 'renew') && isGrant(one)) {
      const ttlUs = numberOf(one.value, 'ttlUs');
      // The client reckons from when it asked: one that waited cannot know when it was granted.
      const deadlineUs = ttlUs === 0 || isQueued(one) ? null : one.fromUs + ttlUs;
      if (belief !== undefined) belief.deadlineUs = deadlineUs ?? belief.deadlineUs;
      else if (f === 'acquire') {
        const made = { host: one.host, token, nth: nths.get(token) ?? 0, fromUs: at, toUs: -1, deadlineUs };
        open.set(key, made);
        leases.set(made, ttlUs === 0 ? null : at + ttlUs);
        beliefs.push(made);
      }
    } else if (asks && belief !== undefined) {
      if (f === 'release' && releases(one)) {
        belief.toUs = at;
        open.delete(key);
      } else used.set(belief, Math.max(used.get(belief) ?? 0, ended(one)));
    }
  }
  for (const belief of beliefs) {
    if (belief.toUs >= 0) continue;
    const leaseUs = belief.deadlineUs ?? leases.get(belief) ?? belief.fromUs;
    const lasted = Math.max(belief.fromUs, used.get(belief) ?? 0, Math.min(leaseUs, behindEnd(record)));
    // A client that crashed believes nothing.
    const crash = crashes.find(({ host, fromUs }) => host === belief.host && fromUs > belief.fromUs);
    belief.toUs = Math.min(lasted, crash?.fromUs ?? Infinity);
  }
  return beliefs;
}

/** The lock that an operation asks about, or names the token of; '' where there is none. */
function lockOf({ op }: AskedOperation): string {
  return stringFieldOf(op, 'lock') || stringFieldOf((op as { guard?: unknown } | null)?.guard, 'lock');
}

function nameOf(op: unknown): unknown {
  return typeof op === 'object' && op !== null ? (op as { f?: unknown }).f : undefined;
}

function isGrant({ value }: AskedOperation): boolean {
  return numberOf(value, 'token') > 0 && numberOf(value, 'ttlUs') > 0;
}

function isQueued({ value }: AskedOperation): boolean {
  return typeof value === 'object' && value !== null && (value as { queued?: unknown }).queued === true;
}

/** A holder that entered several times and leaves once goes on. */
function releases({ value, toUs }: AskedOperation): boolean {
  return toUs < 0 || numberOf(value, 'count') === 0;
}
