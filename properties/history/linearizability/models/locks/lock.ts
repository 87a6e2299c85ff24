/**
 * A fenced lock with a lease and a queue. Its operations are `acquire`, `release`, `renew`, the end of a
 * session, and operations elsewhere that carried a token.
 *
 * Clients are not told when a lease expires. A holding may *lapse* at or after `notBefore`, which follows
 * from when the grant or the last renewal was invoked, and from the length of the lease. The model lets it
 * lapse only where an answer requires it. Nothing is lost, because it can still lapse before any later
 * operation.
 *
 * Some steps have two possible outcomes: an acquire of unknown result may have re-entered the lock, or
 * acquired it anew. So a state is a small set of possible *cases*, without those that another one covers.
 *
 * The model does not check
 * - registers behind a guard: they have their own model. It checks only whether the guard may have let an
 *   operation pass;
 * - the order of a session's end among operations of other locks: it is a separate operation for each lock;
 * - which session sent an operation, if the history does not say: it may be any session with that holder, a
 *   different one each time;
 * - the order of waiters that were not told that they wait, or did not learn the outcome; or whether a waiter
 *   was passed over that later gave up: it may have left the queue just before;
 * - how long a waiter waited, and whether a `cancel` took effect: the waiter learns the outcome;
 * - whether a queue or a holding was full, or any error other than STALE_TOKEN and NOT_OWNER: these answers
 *   are accepted.
 */
import { checkNotNegative } from '../../../../../core/text/bad-option.ts';
import { addAt } from '../../../../map-entries.ts';
import { seconds } from '../../../../words.ts';
import type { Operation, Waited } from '../../../history.ts';
import { asClient } from '../../explain/for-people.ts';
import type { Model } from '../../model.ts';
import { allowedInCase } from './lock-responses.ts';
import { coversBy, undominated } from '../possible-cases.ts';
import { preparingFor } from '../session-lifetime.ts';

/** Requests of clients. Times are in microseconds. */
export type LockRequest =
  | {
      readonly f: 'acquire';
      readonly lock: string;
      readonly holder: string;
      /** 0: do not wait. */
      readonly waitUs: number;
      /** Absent: the service chooses the length, and adapts it. */
      readonly ttlUs?: number;
    }
  | { readonly f: 'release'; readonly lock: string; readonly holder: string; readonly token: number }
  | {
      readonly f: 'renew';
      readonly lock: string;
      readonly holder: string;
      readonly token: number;
      readonly roundTripUs: number;
    }
  /** Ends the session that sends it. */
  | { readonly f: 'close' };

/** The response to an acquire: the only one, or the first of two (`queued`). */
export type AcquireValue =
  | { readonly token: number; readonly ttlUs: number; readonly count: number; readonly nextTtlUs?: number }
  | { readonly queued: true }
  | { readonly busy: true }
  | { readonly cancelled: true }
  | { readonly timeout: true };

/** The response to an operation on a lock. */
export type LockValue =
  | AcquireValue
  | { readonly released: true; readonly count: number }
  | { readonly ttlUs: number; readonly nextTtlUs: number }
  /** A guard let an operation pass. */
  | { readonly passed: true }
  | { readonly error: string };

/**
 * An operation as the model checks it. `prepare` derives it from the request and the whole history. An
 * acquire whose client was told that it waits becomes two operations, `enqueue` and `grant`. `guard` is an
 * operation elsewhere that carried a token.
 */
export interface LockOp {
  readonly f: 'acquire' | 'enqueue' | 'grant' | 'release' | 'renew' | 'guard' | 'close';
  readonly lock: string;
  /** 0: unknown. */
  readonly session: number;
  /** Empty: the request named none. */
  readonly holder: string;
  /** The host that asked. Reports call the holder by this name. @internal */
  readonly client?: string | undefined;
  /** 0: the request named none. */
  readonly token: number;
  /** The longest wait that was requested; 0: none. */
  readonly waitUs: number;
  /** The least length of the lease that the operation starts, where no response shows it. */
  readonly ttlUs: number;
  /** The operation took effect between these times. Unknown: −Infinity and Infinity. */
  readonly notBeforeUs: number;
  readonly notAfterUs: number;
  /** The session did not expire before this. */
  readonly sessionUntilUs: number;
  /** Positions in the history. */
  readonly invokedAt: number;
  readonly completedAt: number;
  /** For `enqueue` and its `grant`: the id of the acquire. Otherwise 0. */
  readonly waiter: number;
  /** For `enqueue`: the waiter is known to have acquired the lock later. */
  readonly served: boolean;
  /**
   * For `enqueue`: its position, from 1, among the waiters that are known to have acquired the lock; 0:
   * unknown.
   */
  readonly turn: number;
}

/** The current owner of a lock. */
export interface LockHolding {
  readonly session: number;
  readonly holder: string;
  /** @internal */
  readonly client?: string;
  /** 0: the grant was not answered. The token is then at least `last`, and not one of `not`. */
  readonly token: number;
  /** Tokens that are excluded, ascending. Empty if the token is known. */
  readonly not: readonly number[];
  readonly count: number;
  /** The lease does not expire before this. */
  readonly notBefore: number;
}

/**
 * A waiter that was told that it waits, and that is known to have acquired the lock later. Other waiters do
 * not block the queue: one that gave up may have left just before the next grant, and the outcome of the rest
 * is unknown.
 */
export interface LockWaiter {
  readonly id: number;
  readonly session: number;
  /** When the client was told that it waits: a position in the history. */
  readonly heardAt: number;
}

/** One possible state of the lock. */
export interface LockCase {
  readonly own: LockHolding | null;
  readonly queue: readonly LockWaiter[];
  /** The greatest token so far, or its least possible value. */
  readonly last: number;
  /** The earliest possible time: an operation was invoked then, or a lease ended then. */
  readonly now: number;
  /** The number of queued waiters whose position is known. */
  readonly turns: number;
}

/** The possible cases. None covers another. */
export type LockState = readonly LockCase[];

/** The fields of any answer. Each may be missing. */
interface Fields {
  readonly token?: number;
  readonly ttlUs?: number;
  readonly nextTtlUs?: number;
  readonly count?: number;
  readonly queued?: boolean;
  readonly busy?: boolean;
  readonly cancelled?: boolean;
  readonly timeout?: boolean;
  readonly released?: boolean;
  readonly error?: string;
}

/** The default time to live of a session. */
const usualSessionTtlUs = 30_000_000;
/** The first lease of a holding if the client names none. The service never adapts it to less. */
const firstTtlUs = 10_000_000;
const leastTtlUs = 2_000_000;

const start: LockState = [{ own: null, queue: [], last: 0, now: -Infinity, turns: 0 }];

const rules: Omit<Model<LockState, LockOp, LockValue>, 'prepare'> = {
  name: 'lock',
  init: () => start,
  handles: isPrepared,
  key: (op) => op.lock,

  step(state, op, value) {
    const reply = fieldsOf(value);
    const next: LockCase[] = [];
    for (const one of state) {
      if (op.notAfterUs >= one.now) next.push(...follow(one, op, reply));
    }
    if (next.length === 0) return null;
    const kept = next.length === 1 ? next : undominated(next, stands);
    return kept.length === 1 && state.length === 1 && kept[0] === state[0] ? state : kept;
  },

  identity: (state) => {
    const names = state.map(nameOf);
    return names.length === 1 ? names[0]! : names.sort().join(' | ');
  },

  readOnly(op, value) {
    const reply = fieldsOf(value);
    if (op.f === 'guard' || reply?.error !== undefined || reply?.busy === true) return true;
    if (op.f === 'enqueue') return !op.served;
    return reply?.cancelled === true || reply?.timeout === true;
  },

  // Tokens ascend.
  rank: (op, value) => tokenNamed(op, value),

  turn(op, value) {
    const reply = fieldsOf(value);
    // One log entry that ends sessions or waits removes waiters first, then grants locks.
    if (reply?.cancelled === true || reply?.timeout === true || reply?.busy === true) return 1;
    // A read under a guard has no session. It saw everything that the log entry at its position did.
    if (op.f === 'guard' && op.session === 0) return 3;
    return op.f === 'grant' || op.f === 'acquire' ? 2 : 0;
  },

  // An acquire without an answer can be moved to just before the operation that finds the lock held. But the
  // first operation that names an unknown token decides which acquire it belongs to.
  postponable: (op, value, follower, answer) =>
    value === undefined &&
    (op.f === 'acquire' || op.f === 'grant') &&
    tokenNamed(follower, answer) === undefined,
  foresee,
  covers: coversBy(stands),

  responses: {
    model: () => rules,
    allowed: (state, op, observed) =>
      state
        .filter((one) => op.notAfterUs >= one.now)
        .flatMap((one) =>
          allowedInCase(one, op, { ...observed }, (asked, reply) => follow(one, asked, reply).length > 0),
        ),
  },

  describe(op, value) {
    const reply = fieldsOf(value);
    const by =
      op.client !== undefined
        ? asClient(op.client)
        : `${op.holder === '' ? '' : asClient(op.holder)}${op.session === 0 ? '' : ` in session ${op.session}`}`;
    const asked =
      op.f === 'guard'
        ? `use token ${op.token} of ${op.lock}`
        : op.f === 'close'
          ? `end session ${op.session}`
          : op.f === 'enqueue' || op.f === 'grant' || op.f === 'acquire'
            ? `acquire ${op.lock}${by}`
            : `${op.f} ${op.lock}, token ${op.token},${by}`;
    return reply === undefined ? asked : `${asked} → ${answer(op, reply)}`;
  },

  describeState: (state) => state.map(describeCase).join(' or '),
};

/** The model `lock`: one object for each lock. Sessions expire after 30 s without a request. */
export const lock: Model<LockState, LockOp, LockValue> = lockWithSessionsOf(usualSessionTtlUs);

/**
 * The same for another time to live. A holding ends with its session.
 * @param sessionTtlUs the shortest of all clients
 */
export function lockWithSessionsOf(sessionTtlUs: number): Model<LockState, LockOp, LockValue> {
  checkNotNegative('sessionTtlUs', sessionTtlUs);
  return { ...rules, needsWhole: true, prepare: preparingFor(sessionTtlUs, prepare) };
}

/** The current token when an operation with this answer takes effect; `undefined`: any. */
function tokenNamed(op: LockOp, value: LockValue | undefined): number | undefined {
  const reply = fieldsOf(value);
  if (reply?.token !== undefined) return reply.token;
  return reply?.error !== undefined || op.token === 0 ? undefined : op.token;
}

/** The possible cases after `op` was answered `reply`, or took effect without an answer. */
function follow(s: LockCase, op: LockOp, reply: Fields | undefined): readonly LockCase[] {
  switch (op.f) {
    case 'acquire':
      if (reply === undefined) return [...entered(s, op, undefined), ...granted(s, op, undefined)];
      if (reply.token !== undefined) {
        return reply.count === 1 ? granted(s, op, reply) : entered(s, op, reply);
      }
      // The lock was held when the wait began. The answer is placed at that moment.
      if (reply.busy === true || reply.timeout === true) return mustWait(s, op) ? [s] : [];
      return reply.queued === true ? [] : [s];
    case 'enqueue':
      if (reply?.queued !== true || !mustWait(s, op) || !isInTurn(s, op)) return [];
      return [op.served ? queued(s, op) : s];
    case 'grant':
      if (reply === undefined || reply.token !== undefined) return granted(s, op, reply);
      return [s];
    case 'release':
      if (reply?.error !== undefined) return refused(s, op, reply.error);
      return released(s, op, reply);
    case 'renew':
      if (reply?.error !== undefined) return refused(s, op, reply.error);
      return renewed(s, op, reply);
    case 'guard':
      if (reply === undefined) return [s];
      return reply.error === undefined ? named(s, op) : refused(s, op, reply.error);
    case 'close':
      return reply?.error === undefined ? closed(s, op) : [s];
  }
}

/** The owner acquires the lock again. The lease stays the same. */
function entered(s: LockCase, op: LockOp, reply: Fields | undefined): readonly LockCase[] {
  if (s.own === null || !mayBeSame(s.own, op)) return [];
  const own = reply === undefined ? s.own : withToken(s, reply.token!);
  if (own === null || (reply !== undefined && reply.count !== own.count + 1)) return [];
  const after = moved(s, op, { ...own, count: own.count + 1 });
  return [own.token === 0 ? after : { ...after, last: own.token }];
}

/** A free lock gets an owner. */
function granted(s: LockCase, op: LockOp, reply: Fields | undefined): readonly LockCase[] {
  const free = lapsed(s, op);
  if (free === null) return [];
  const queue = queueBefore(free, op, reply !== undefined);
  if (queue === null) return [];
  const token = reply?.token ?? 0;
  if (reply !== undefined && (reply.count !== 1 || token <= s.last)) return [];
  // A queued request is granted by a later log entry, so not before the entry that preceded it. Without an
  // answer, the entry is unknown.
  const from = op.f === 'grant' && reply !== undefined ? Math.max(op.notBeforeUs, free.now) : op.notBeforeUs;
  const own: LockHolding = {
    session: op.session,
    holder: op.holder,
    ...(op.client !== undefined && { client: op.client }),
    token,
    not: [],
    count: reply?.count ?? 1,
    notBefore: Math.min(from + (reply?.ttlUs ?? op.ttlUs), op.sessionUntilUs),
  };
  const after = moved(free, op, own);
  return [{ ...after, queue, last: token > 0 ? token : s.last + 1 }];
}

/** The remaining queue once `op` has acquired the free lock; `null` if another waiter was first. */
function queueBefore(s: LockCase, op: LockOp, isHeard: boolean): readonly LockWaiter[] | null {
  if (op.f === 'grant' && isHeard) return s.queue[0]?.id === op.waiter ? s.queue.slice(1) : null;
  // The request may have waited without being told. Then it was queued before every waiter that had not been
  // told when it was invoked.
  const mayHaveWaited = op.waitUs > 0 && s.queue.every((w) => op.invokedAt <= w.heardAt);
  return s.queue.length === 0 || mayHaveWaited ? s.queue : null;
}

/** Ends a holding, or lowers its count. */
function released(s: LockCase, op: LockOp, reply: Fields | undefined): readonly LockCase[] {
  const own = s.own !== null && mayBeSame(s.own, op) ? withToken(s, op.token) : null;
  if (own === null || (reply !== undefined && reply.count !== own.count - 1)) return [];
  const rest = own.count === 1 ? null : { ...own, count: own.count - 1 };
  return [{ ...moved(s, op, rest), last: own.token }];
}

/** A renewal starts a new lease. Without an answer, that lease may be shorter than the old one. */
function renewed(s: LockCase, op: LockOp, reply: Fields | undefined): readonly LockCase[] {
  const own = s.own !== null && mayBeSame(s.own, op) ? withToken(s, op.token) : null;
  if (own === null) return [];
  const until = Math.min(op.notBeforeUs + (reply?.ttlUs ?? op.ttlUs), op.sessionUntilUs);
  const notBefore = reply === undefined ? Math.min(own.notBefore, until) : until;
  return [{ ...moved(s, op, { ...own, notBefore }), last: own.token }];
}

/** A token was accepted. */
function named(s: LockCase, op: LockOp): readonly LockCase[] {
  const own = withToken(s, op.token);
  if (own === null) return [];
  return [own === s.own ? s : { ...s, own, last: own.token }];
}

/** A token was refused, or its bearer was not the owner. */
function refused(s: LockCase, op: LockOp, error: string): readonly LockCase[] {
  if (error === 'NOT_OWNER') return s.own !== null && !isSame(s.own, op) ? [s] : [];
  if (error !== 'STALE_TOKEN' || s.own === null) return [s];
  if (s.own.token > 0 && s.own.token !== op.token) return [s];
  const free = lapsed(s, op);
  const gone = free === null ? [] : [free];
  if (s.own.token > 0) return gone;
  // The current token is unknown, and may differ from this one.
  if (op.token < s.last || s.own.not.includes(op.token)) return [s];
  const not = [...s.own.not, op.token].sort((a, b) => a - b);
  let last = s.last;
  while (not.includes(last)) last += 1;
  return [...gone, { ...s, own: { ...s.own, not: not.filter((t) => t > last) }, last }];
}

/** Whether all waiters with earlier turns have been queued. */
function isInTurn(s: LockCase, op: LockOp): boolean {
  return op.turn === 0 || op.turn === s.turns + 1;
}

function queued(s: LockCase, op: LockOp): LockCase {
  const { waiter: id, session, completedAt: heardAt } = op;
  const queue = [...s.queue, { id, session, heardAt }];
  return { ...moved(s, op, s.own), queue, turns: op.turn === 0 ? s.turns : op.turn };
}

/** A session ended. If its id or the owner's is unknown, it may have been the owner's session. */
function closed(s: LockCase, op: LockOp): readonly LockCase[] {
  const queue = s.queue.some((w) => w.session === op.session)
    ? s.queue.filter((w) => w.session !== op.session)
    : s.queue;
  const freed = { ...moved(s, op, null), queue };
  if (s.own === null || s.own.session === op.session || op.session === 0) return [freed];
  const kept = { ...moved(s, op, s.own), queue };
  return s.own.session === 0 ? [freed, kept] : [kept];
}

/** Whether an acquire cannot get the lock at once. */
function mustWait(s: LockCase, op: LockOp): boolean {
  return s.queue.length > 0 || (s.own !== null && !isSame(s.own, op));
}

/** The case in which the lock is free; `null` if the owner's lease cannot have expired. */
function lapsed(s: LockCase, op: LockOp): LockCase | null {
  if (s.own === null) return s;
  if (op.notAfterUs < s.own.notBefore) return null;
  return { ...s, own: null, now: Math.max(s.now, s.own.notBefore) };
}

function moved(s: LockCase, op: LockOp, own: LockHolding | null): LockCase {
  return { own, queue: s.queue, last: s.last, now: Math.max(s.now, op.notBeforeUs), turns: s.turns };
}

/** The holding with this token; `null` if it has another one, or the lock is free. */
function withToken(s: LockCase, token: number): LockHolding | null {
  const { own } = s;
  if (own === null || own.token === token) return own;
  return own.token === 0 && token >= s.last && !own.not.includes(token) ? { ...own, token, not: [] } : null;
}

/** Whether the holding certainly belongs to the client that asks. */
function isSame(own: LockHolding, op: LockOp): boolean {
  return own.session === op.session && own.session !== 0 && own.holder === op.holder;
}

/** Whether the holding may belong to the client that asks. */
function mayBeSame(own: LockHolding, op: LockOp): boolean {
  return own.holder === op.holder && (own.session === op.session || own.session === 0 || op.session === 0);
}

/** Whether `a` allows every continuation that `b` allows. */
function stands(a: LockCase, b: LockCase): boolean {
  if (a === b) return true;
  if (a.last > b.last || a.now > b.now || a.turns !== b.turns || !sameQueue(a.queue, b.queue)) return false;
  if (b.own === null) return a.own === null || a.own.notBefore <= b.now;
  if (a.own === null) return false;
  if (a.own.session !== b.own.session || a.own.holder !== b.own.holder) return false;
  if (a.own.count !== b.own.count || a.own.notBefore > b.own.notBefore) return false;
  if (a.own.token === b.own.token && a.own.token > 0) return true;
  if (a.own.token > 0) return false;
  if (b.own.token > 0) return b.own.token >= a.last && !a.own.not.includes(b.own.token);
  const excluded = b.own.not;
  return a.own.not.every((t) => t < b.last || excluded.includes(t));
}

function sameQueue(a: readonly LockWaiter[], b: readonly LockWaiter[]): boolean {
  return a === b || (a.length === b.length && a.every((w, i) => w.id === b[i]!.id));
}

function nameOf(s: LockCase): string {
  const { own } = s;
  const holding =
    own === null
      ? '-'
      : `${own.session} ${JSON.stringify(own.holder)} ${own.token}!${own.not.join(',')} ×${own.count} ${own.notBefore}`;
  return `${holding} [${s.queue.map((w) => w.id).join(' ')}] ${s.last} ${s.now} ${s.turns}`;
}

/** A request to a lock, or to another object under a guard. Any field may be missing. */
interface Raw extends Partial<Waited> {
  readonly f?: unknown;
  readonly lock?: unknown;
  readonly holder?: unknown;
  readonly token?: unknown;
  readonly waitUs?: unknown;
  readonly ttlUs?: unknown;
  readonly guard?: { readonly lock?: unknown; readonly token?: unknown };
}

function isPrepared(op: unknown): boolean {
  return typeof op === 'object' && op !== null && 'notBeforeUs' in op && 'sessionUntilUs' in op;
}

/**
 * Tokens ascend and the queue is served in order. So the tokens of granted waiters show the order in which
 * they were queued.
 */
function foresee(operations: readonly Operation[], doubted: number): readonly Operation[] {
  const tokens = new Map<number, number>();
  operations.forEach((o, position) => {
    const { f, waiter } = o.op as LockOp;
    const token = fieldsOf(o.value)?.token;
    if (f === 'grant' && o.outcome === 'ok' && position !== doubted && token !== undefined) {
      tokens.set(waiter, token);
    }
  });
  const tokenOf = (position: number): number => tokens.get((operations[position]!.op as LockOp).waiter)!;
  const inTurn = operations
    .flatMap((o, position) => {
      const { f, waiter } = o.op as LockOp;
      return f === 'enqueue' && o.outcome === 'ok' && tokens.has(waiter) ? [position] : [];
    })
    .sort((a, b) => tokenOf(a) - tokenOf(b) || a - b);
  if (inTurn.length < 2) return operations;
  const foreseen = [...operations];
  inTurn.forEach((position, i) => {
    const o = operations[position]!;
    foreseen[position] = { ...o, op: { ...(o.op as LockOp), turn: i + 1 } };
  });
  return foreseen;
}

/**
 * Splits a history into operations of single locks. Times come from one recorder. Without times, a lease may
 * expire at any moment.
 */
function prepare(operations: readonly Operation[], sessionTtlUs: number): readonly Operation[] {
  if (operations.some((o) => isPrepared(o.op))) return operations;
  /** Ids of acquires that were queued and then granted. */
  const served = new Set<number>();
  /** By lock and session: the last invocation that is known to have been applied. */
  const alive = new Map<string, number>();
  /** By lock: its sessions, in order; 0 stands for an unknown session. */
  const sessions = new Map<string, Set<number>>();
  /**
   * By lock and token, in order of time: answers that show the length of the next lease, and renewals without
   * an answer.
   */
  const terms = new Map<
    string,
    { readonly at: number; readonly nextTtlUs: number; readonly fixed: boolean }[]
  >();

  function noteTerms(op: Raw, lockName: string, o: Operation, reply: Fields | undefined): void {
    const token = reply?.token ?? op.token;
    if (typeof token !== 'number' || reply?.error !== undefined) return;
    const note = (at: number, nextTtlUs: number, fixed: boolean): void => {
      addAt(terms, `${token} ${lockName}`, { at, nextTtlUs, fixed });
    };
    if (op.f === 'acquire' && reply?.count === 1) {
      if (typeof op.ttlUs === 'number') note(o.invokedAt, op.ttlUs, true);
      else note(o.completedAt, reply.nextTtlUs ?? leastTtlUs, false);
    }
    if (op.f !== 'renew') return;
    if (reply === undefined) note(o.invokedAt, leastTtlUs, false);
    else note(o.completedAt, reply.nextTtlUs ?? leastTtlUs, false);
  }

  /** The least length of the lease that a renewal starts. */
  function renewedFor(name: string, o: Operation): number {
    let reported = { at: -Infinity, nextTtlUs: leastTtlUs };
    for (const one of terms.get(name) ?? []) {
      // A length that the client named stays the same. Otherwise the previous renewal fixed it. Without its
      // answer, it may be the minimum.
      if (one.fixed) return one.nextTtlUs;
      if (one.at < o.invokedAt && one.at > reported.at) reported = one;
    }
    return reported.nextTtlUs;
  }

  function prepared(o: Operation): readonly Operation[] {
    const raw = rawOf(o);
    if (raw === null || o.outcome === 'fail') return [];
    if (raw.f === 'close') return closes(o);
    const made: Operation[] = [];
    const { guard } = raw;
    const error = o.outcome === 'ok' ? fieldsOf(o.value)?.error : undefined;
    const fenced = guard !== undefined && typeof guard.lock === 'string' && typeof guard.token === 'number';
    // If a release also has a guard, STALE_TOKEN does not say which token was stale.
    const unclear = fenced && error === 'STALE_TOKEN' && (raw.f === 'release' || raw.f === 'renew');
    if (isOfLock(raw) && !unclear) made.push({ ...o, op: opOf(raw, o) });
    if (fenced && !unclear && raw.phase !== 'grant' && o.outcome === 'ok' && guard.lock !== raw.lock) {
      // Another error may have come before the guard was checked.
      if (error === undefined || error === 'STALE_TOKEN') {
        const op = { ...blank(guard.lock as string, o), token: guard.token as number };
        made.push({ ...o, op, value: error === undefined ? { passed: true } : { error } });
      }
    }
    return made;
  }

  /** The end of a session, for each lock that it may have held. */
  function closes(o: Operation): readonly Operation[] {
    const session = o.session ?? 0;
    return [...sessions]
      .filter(([, known]) => session === 0 || known.has(session) || known.has(0))
      .map(([name]) => ({ ...o, op: { ...blank(name, o), f: 'close' } }));
  }

  function opOf(raw: Raw, o: Operation): LockOp {
    const lockName = raw.lock as string;
    const token = raw.f === 'acquire' ? 0 : (raw.token as number);
    const waitUs = typeof raw.waitUs === 'number' ? raw.waitUs : 0;
    const ttlUs =
      raw.f === 'renew'
        ? renewedFor(`${token} ${lockName}`, o)
        : typeof raw.ttlUs === 'number'
          ? raw.ttlUs
          : firstTtlUs;
    const f = raw.phase ?? (raw.f as 'acquire' | 'release' | 'renew');
    return {
      ...blank(lockName, o),
      f,
      holder: raw.holder as string,
      token,
      waitUs,
      ttlUs,
      // Positions are kept only where they matter, because operations that differ in nothing are
      // interchangeable.
      invokedAt: (f === 'acquire' || f === 'grant') && waitUs > 0 ? o.invokedAt : 0,
      completedAt: f === 'enqueue' ? o.completedAt : 0,
      waiter: raw.of ?? 0,
      served: f === 'enqueue' && served.has(raw.of!),
    };
  }

  function blank(name: string, o: Operation): LockOp {
    const session = o.session ?? 0;
    const notBeforeUs = o.invokedUs ?? -Infinity;
    const aliveUs = session === 0 ? -Infinity : (alive.get(`${session} ${name}`) ?? -Infinity);
    return {
      f: 'guard',
      lock: name,
      session,
      holder: '',
      token: 0,
      waitUs: 0,
      ttlUs: 0,
      notBeforeUs,
      notAfterUs: o.outcome === 'ok' ? (o.completedUs ?? Infinity) : Infinity,
      // Each applied request extends the session. An expired session does not return.
      sessionUntilUs: Math.max(aliveUs, notBeforeUs) + sessionTtlUs,
      invokedAt: 0,
      completedAt: 0,
      waiter: 0,
      served: false,
      turn: 0,
    };
  }

  for (const o of operations) {
    const op = rawOf(o);
    if (op === null || o.outcome === 'fail' || typeof op.lock !== 'string') continue;
    const session = o.session ?? 0;
    sessions.getOrInsertComputed(op.lock, () => new Set()).add(session);
    const reply = o.outcome === 'ok' ? fieldsOf(o.value) : undefined;
    if (op.phase === 'grant' && reply?.token !== undefined) served.add(op.of!);
    noteTerms(op, op.lock, o, reply);
    if (reply === undefined || !wasApplied(reply)) continue;
    const name = `${session} ${op.lock}`;
    alive.set(name, Math.max(alive.get(name) ?? -Infinity, o.invokedUs ?? -Infinity));
  }
  return operations.flatMap(prepared);
}

function rawOf(o: Operation): Raw | null {
  return typeof o.op === 'object' && o.op !== null ? o.op : null;
}

function isOfLock(op: Raw): boolean {
  if (typeof op.lock !== 'string' || typeof op.holder !== 'string') return false;
  return op.f === 'acquire' || ((op.f === 'release' || op.f === 'renew') && typeof op.token === 'number');
}

/** The fields of an answer. A user's own system may answer null, which has none. */
function fieldsOf(value: unknown): Fields | undefined {
  return value === null ? noFields : (value as Fields | undefined);
}

const noFields: Fields = {};

/** Whether the answer proves that the request was applied, which extends its session. */
function wasApplied(reply: Fields): boolean {
  return reply.error === undefined || reply.error === 'STALE_TOKEN' || reply.error === 'NOT_OWNER';
}

function answer(op: LockOp, reply: Fields): string {
  if (reply.error !== undefined) return reply.error;
  if (reply.queued === true && reply.token === undefined) return 'waits';
  if (reply.busy === true) return 'busy';
  if (reply.cancelled === true) return 'cancelled';
  if (reply.timeout === true) return 'waited in vain';
  if (reply.token !== undefined) return `token ${reply.token}, held ${reply.count ?? 1}×`;
  if (reply.released === true) return `held ${reply.count ?? 0}×`;
  return op.f === 'renew' ? `for ${seconds(reply.ttlUs ?? 0)}` : 'done';
}

function describeCase({ own, queue, last }: LockCase): string {
  const waiting = queue.length === 0 ? '' : `, ${queue.length} waiting`;
  if (own === null) return `free (tokens up to ${last})${waiting}`;
  const token = own.token === 0 ? `a token of at least ${last}` : `token ${own.token}`;
  const until = Number.isFinite(own.notBefore) ? `, not to lapse before ${seconds(own.notBefore)}` : '';
  const session = own.session === 0 ? '' : ` in session ${own.session}`;
  return `held by ${own.client ?? own.holder + session} (${token}, ${own.count}×${until})${waiting}`;
}
