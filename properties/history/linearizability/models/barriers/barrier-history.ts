/**
 * Prepares a history of barriers, so that the model can check each tree by itself. An arrival becomes two
 * operations. The end of a session becomes one operation for each tree that it affects.
 */
import { countWhile } from '../../../../../core/text/count-while.ts';
import { addAt, countAt } from '../../../../map-entries.ts';
import type { Operation, Waited } from '../../../history.ts';
import type { BarrierTerms } from './barrier-tree.ts';

/** Requests of clients. Times are in microseconds. */
export type BarrierRequest =
  | ({ readonly f: 'createBarrier'; readonly barrier: string } & Partial<BarrierTerms>)
  | { readonly f: 'destroyBarrier'; readonly barrier: string; readonly creation: number }
  | {
      readonly f: 'register' | 'takeOver' | 'deregister';
      readonly barrier: string;
      readonly creation: number;
      readonly participant: string;
    }
  | {
      readonly f: 'arrive' | 'withdraw';
      readonly barrier: string;
      readonly creation: number;
      readonly participant: string;
      readonly generation: number;
    }
  | { readonly f: 'reset'; readonly barrier: string; readonly creation: number; readonly generation: number }
  /** Ends the session that sends it. */
  | { readonly f: 'close' };

/** An operation as the model checks it. */
export interface BarrierOp {
  readonly f:
    | 'create'
    | 'destroy'
    | 'register'
    | 'takeOver'
    | 'deregister'
    | 'withdraw'
    | 'arriveIn'
    | 'arriveOut'
    | 'reset'
    | 'end';
  /** The tree, named after one of its barriers. */
  readonly tree: string;
  readonly barrier: string;
  /** 0: the request named none. */
  readonly creation: number;
  /** Empty: the request named none. */
  readonly participant: string;
  readonly generation: number;
  readonly terms: BarrierTerms | null;
  /** 0: unknown. */
  readonly session: number;
  /**
   * The operation took effect between these times. Without recorded times, or in a tree without deadlines:
   * −Infinity and Infinity.
   */
  readonly notBeforeUs: number;
  readonly notAfterUs: number;
  /**
   * Greater than 0 if the participant left while this arrival waited. The two operations of the arrival share
   * the number.
   */
  readonly arrival: number;
  /** For the end of a session: the session may have expired, and others in the same log entry. */
  readonly expired: boolean;
  /**
   * For an arrival: the participant is a member in every order and arrives only once. Such arrivals are
   * interchangeable.
   */
  readonly stays: boolean;
}

/** A request to a barrier, or to another object. Any field may be missing. */
interface Raw extends Partial<Waited>, Partial<BarrierTerms> {
  readonly f?: unknown;
  readonly barrier?: unknown;
  readonly creation?: unknown;
  readonly participant?: unknown;
  readonly generation?: unknown;
  readonly reason?: unknown;
}

/** Errors that do not extend the life of a session. */
const renewsNothing = new Set(['SESSION_NOT_OPEN', 'STALE_REQUEST', 'SESSION_WINDOW_FULL']);

/** Ids of session ends that the history does not contain. Clients never use such ids. */
const firstUnreportedId = -2_000_000_000;

/** Facts about the end of a session. */
interface Ends {
  /** The client received the answer that the session closed. */
  closed?: Operation;
  /** The client asked to close the session and got no answer. */
  maybeClosed?: boolean;
  /** A recorder saw the session end. */
  recorded?: Operation;
}

/**
 * Splits a history into operations of single trees. Times come from one recorder. Without times, a deadline
 * may have passed at any moment.
 */
export function prepareBarriers(
  operations: readonly Operation[],
  sessionTtlUs: number,
): readonly Operation[] {
  if (operations.some((o) => typeof o.op === 'object' && o.op !== null && 'tree' in o.op)) return operations;
  /** The tree of each barrier, by name. */
  const treeOf = treesOf(operations);
  /** Trees in which something has a deadline. */
  const timed = new Set<string>();
  /** By tree: the sessions of its participants; 0 stands for an unknown session. */
  const sessionsOf = new Map<string, Set<number>>();
  const strangersOf = new Map<string, Operation[]>();
  const ends = new Map<number, Ends>();
  /** Ids of arrivals that were queued and then answered that their participant left. */
  const leavers = new Set<number>();
  /** By session: the last invocation that is known to have been applied, by both clocks. */
  const aliveOf = new Map<number, { at: number; us: number }>();
  /** Positions in order of time. All positions up to an entry are earlier than its time. */
  const times = timesOf(operations);

  function note(o: Operation): void {
    const op = rawOf(o);
    if (op === null || o.outcome === 'fail') return;
    const session = o.session ?? 0;
    if (op.f === 'sessionEnded') endsOf(session).recorded = o;
    if (op.f === 'close' && o.outcome === 'ok' && errorOf(o) === undefined) endsOf(session).closed = o;
    if (op.f === 'close' && o.outcome === 'info') endsOf(session).maybeClosed = true;
    if (!isOfBarrier(op)) return;
    const tree = treeOf.get(op.barrier)!;
    if (op.phase === 'grant' && (o.value as { outcome?: unknown } | undefined)?.outcome === 'left')
      leavers.add(op.of!);
    if (op.f === 'createBarrier' && (op.timeoutUs ?? 0) > 0) timed.add(tree);
    if (joins(op) && errorOf(o) === undefined) {
      if (session === 0) addAt(strangersOf, tree, o);
      else sessionsOf.getOrInsertComputed(tree, () => new Set()).add(session);
    }
    if (o.outcome !== 'ok' || renewsNothing.has(errorOf(o) ?? '')) return;
    const alive = aliveOf.get(session);
    if (alive !== undefined && alive.at >= o.invokedAt) return;
    aliveOf.set(session, { at: o.invokedAt, us: o.invokedUs ?? -Infinity });
  }

  function endsOf(session: number): Ends {
    return ends.getOrInsertComputed(session, () => ({}));
  }

  function prepared(o: Operation): readonly Operation[] {
    const raw = rawOf(o);
    if (raw === null || o.outcome === 'fail' || !isOfBarrier(raw)) return [];
    const op = opOf(raw, o);
    if (raw.f !== 'arrive') return [{ ...o, op: op as BarrierOp }];
    // An arrival whose cancel overtook it was never executed.
    if (
      o.outcome === 'ok' &&
      (o.value as { cancelled?: unknown } | null)?.cancelled === true &&
      raw.phase === undefined
    )
      return [];
    const isHeard = o.outcome === 'ok' && (errorOf(o) === undefined || raw.phase === 'grant');
    if (raw.phase === 'grant' && !isHeard) return [];
    if (raw.phase === 'enqueue' || !isHeard) {
      const heardLeft = raw.phase === 'enqueue' && leavers.has(raw.of!);
      return [{ ...o, op: { ...op, f: 'arriveIn', arrival: heardLeft ? raw.of! + 1 : 0 } }];
    }
    const left = (o.value as { outcome?: unknown } | undefined)?.outcome === 'left';
    const arrival = left ? (raw.of ?? o.id) + 1 : 0;
    const out = { ...o, op: { ...op, f: 'arriveOut', arrival, notBeforeUs: -Infinity } };
    if (raw.phase === 'grant') return [out];
    const value = { entered: true };
    return [
      { ...o, id: -1 - o.id, op: { ...op, f: 'arriveIn', arrival }, value, place: o.appliedAt ?? o.place },
      out,
    ];
  }

  function opOf(raw: Raw & { readonly barrier: string }, o: Operation): Omit<BarrierOp, 'f'> & { f: string } {
    const tree = treeOf.get(raw.barrier)!;
    const isTimed = timed.has(tree);
    const { numerator = 1, denominator = 1, minParticipants = 1, timeoutUs = 0, parent = '' } = raw;
    return {
      tree,
      session: o.session ?? 0,
      arrival: 0,
      stays: false,
      f: shortNames[raw.f as keyof typeof shortNames],
      barrier: raw.barrier,
      creation: Number(raw.creation ?? 0),
      participant: String(raw.participant ?? ''),
      generation: Number(raw.generation ?? 0),
      terms:
        raw.f === 'createBarrier' ? { numerator, denominator, minParticipants, timeoutUs, parent } : null,
      // Times are kept only where they matter, because operations that differ in nothing are interchangeable.
      notBeforeUs: isTimed && raw.f === 'arrive' ? (o.invokedUs ?? -Infinity) : -Infinity,
      notAfterUs: isTimed && o.outcome === 'ok' ? (o.completedUs ?? Infinity) : Infinity,
      expired: false,
    };
  }

  /** The ends of sessions, for each tree in which the session may have had participants. */
  function sessionEnds(): readonly Operation[] {
    const made: Operation[] = [];
    for (const tree of new Set(treeOf.values())) {
      const strangers = strangersOf.get(tree) ?? [];
      const sessions = new Set(sessionsOf.get(tree));
      const reported = [...ends].filter(
        ([s, { closed, recorded }]) => s > 0 && (closed ?? recorded) !== undefined,
      );
      if (strangers.length > 0) for (const [session] of reported) sessions.add(session);
      for (const session of sessions) made.push(endOfSession(tree, session));
      if (reported.length > 0) continue;
      for (const o of strangers) {
        const { barrier, participant } = o.op as { barrier: string; participant: string };
        const from = positionAt(o.invokedAt, (o.invokedUs ?? -Infinity) + sessionTtlUs);
        made.push(unreportedEnd(firstUnreportedId - o.id, { ...endIn(tree, 0), barrier, participant }, from));
      }
    }
    return made;
  }

  /**
   * The end of a session, as an operation of one tree. It lies between the bounds that the history gives.
   * Without bounds it may not have happened.
   */
  function endOfSession(tree: string, session: number): Operation {
    const { closed, recorded, maybeClosed = false } = ends.get(session) ?? {};
    const reported = closed ?? recorded;
    const notAfterUs = timed.has(tree) ? (reported?.completedUs ?? Infinity) : Infinity;
    const expired = closed === undefined && (recorded === undefined || rawOf(recorded)!.reason === 'expired');
    const op = { ...endIn(tree, session), notAfterUs, expired };
    if (closed !== undefined) return { ...closed, op, value: {} };
    const alive = aliveOf.get(session) ?? { at: 0, us: -Infinity };
    const mayClose = maybeClosed || ends.get(0)?.maybeClosed === true;
    const wasClosed = recorded === undefined ? mayClose : rawOf(recorded)!.reason === 'closed';
    const us = wasClosed ? alive.us : alive.us + sessionTtlUs;
    const from = wasClosed ? alive.at : positionAt(alive.at, us);
    if (recorded === undefined) return unreportedEnd(firstUnreportedId - session, op, from);
    // The session cannot have ended before this. If it did, the history is not linearizable.
    if (from > recorded.completedAt)
      return { ...unreportedEnd(recorded.id, op, from), place: recorded.place };
    return { ...recorded, op, invokedAt: from, invokedUs: Math.max(0, us), value: {} };
  }

  /** The position after everything that happened before this time. */
  function positionAt(at: number, us: number): number {
    const before = countWhile(times.length, (i) => times[i]!.us < us);
    return Math.max(at, before === 0 ? -Infinity : times[before - 1]!.at + 0.5);
  }

  for (const o of operations) note(o);
  return [...operations.flatMap(prepared), ...sessionEnds()];
}

const shortNames = {
  createBarrier: 'create',
  destroyBarrier: 'destroy',
  register: 'register',
  takeOver: 'takeOver',
  deregister: 'deregister',
  withdraw: 'withdraw',
  arrive: 'arriveIn',
  reset: 'reset',
} as const;

function rawOf(o: Operation): Raw | null {
  return typeof o.op === 'object' && o.op !== null ? o.op : null;
}

function isOfBarrier(op: Raw): op is Raw & { readonly barrier: string } {
  return typeof op.barrier === 'string' && Object.hasOwn(shortNames, String(op.f));
}

function joins({ f }: Pick<Raw, 'f'>): boolean {
  return f === 'register' || f === 'takeOver';
}

function errorOf(o: Operation): string | undefined {
  return o.outcome === 'ok' ? (o.value as { error?: string } | null | undefined)?.error : undefined;
}

function endIn(tree: string, session: number): BarrierOp {
  return {
    f: 'end',
    tree,
    barrier: '',
    creation: 0,
    participant: '',
    generation: 0,
    terms: null,
    session,
    notBeforeUs: -Infinity,
    notAfterUs: Infinity,
    arrival: 0,
    expired: true,
    stays: false,
  };
}

/** The end of a session that may have happened after some time, or not at all. */
function unreportedEnd(id: number, op: BarrierOp, invokedAt: number): Operation {
  const { session } = op;
  return {
    id,
    process: -1,
    op,
    invokedAt,
    completedAt: Infinity,
    outcome: 'info',
    value: undefined,
    place: 0,
    session,
  };
}

/**
 * Maps each barrier to its tree, which is named after one of its barriers. Two barriers belong to the same
 * tree if one was ever the parent of the other.
 */
function treesOf(operations: readonly Operation[]): ReadonlyMap<string, string> {
  const above = new Map<string, string>();
  const rootOf = (name: string): string => {
    let root = name;
    while (above.has(root) && above.get(root) !== root) root = above.get(root)!;
    return root;
  };
  for (const o of operations) {
    const op = rawOf(o);
    if (op === null || o.outcome === 'fail' || !isOfBarrier(op)) continue;
    if (!above.has(op.barrier)) above.set(op.barrier, op.barrier);
    if (op.f !== 'createBarrier' || op.parent === undefined || op.parent === '') continue;
    if (!above.has(op.parent)) above.set(op.parent, op.parent);
    above.set(rootOf(op.barrier), rootOf(op.parent));
  }
  return new Map([...above.keys()].map((name) => [name, rootOf(name)]));
}

/** Recorded positions, ordered by time. */
function timesOf(operations: readonly Operation[]): readonly { readonly us: number; readonly at: number }[] {
  const times: { us: number; at: number }[] = [];
  for (const o of operations) {
    if (o.invokedUs !== undefined) times.push({ us: o.invokedUs, at: o.invokedAt });
    if (o.outcome === 'ok' && o.completedUs !== undefined)
      times.push({ us: o.completedUs, at: o.completedAt });
  }
  return times.sort((a, b) => a.us - b.us || a.at - b.at);
}

/**
 * Marks arrivals that are interchangeable. Without this, the search would try every set of concurrent
 * arrivals that can trip a generation, and all of them lead to the same state. Participants that may leave
 * meanwhile, or may not have joined yet, stay distinct. So do all arrivals of a tree with deadlines, because
 * a deadline runs from the first arrival.
 */
export function foreseeArrivals(operations: readonly Operation[]): readonly Operation[] {
  const arrivals = new Map<string, number>();
  const overAt = new Map<string, number>();
  const mayLeaveAt = new Map<string, number>();
  const joinedAt = new Map<string, number>();
  const note = (times: Map<string, number>, name: string, at: number, which: 'min' | 'max'): void => {
    times.set(name, Math[which](times.get(name) ?? at, at));
  };
  for (const o of operations) {
    const op = o.op as BarrierOp;
    if (op.f === 'arriveIn') {
      countAt(arrivals, arrivalOf(op));
      if (o.outcome === 'ok') note(overAt, generationOf(op), o.completedAt, 'max');
    }
    if (op.f === 'deregister' || op.f === 'takeOver' || op.f === 'withdraw')
      note(mayLeaveAt, `of ${op.participant}`, o.invokedAt, 'min');
    if (op.f === 'end') note(mayLeaveAt, `in ${op.session}`, o.invokedAt, 'min');
    if (!joins(op) || errorOf(o) !== undefined) continue;
    if (o.outcome === 'ok') note(joinedAt, memberOf(op), o.completedAt, 'min');
    // The operation may belong to another session.
    else note(mayLeaveAt, `of ${op.participant}`, -Infinity, 'min');
  }
  const stays = (o: Operation): boolean => {
    const op = o.op as BarrierOp;
    if (op.f !== 'arriveIn' || op.session === 0 || o.outcome !== 'ok' || errorOf(o) !== undefined)
      return false;
    if (op.notBeforeUs !== -Infinity || op.notAfterUs !== Infinity) return false;
    if (op.arrival !== 0 || arrivals.get(arrivalOf(op)) !== 1) return false;
    const over = overAt.get(generationOf(op))!;
    if ((mayLeaveAt.get(`of ${op.participant}`) ?? Infinity) <= over) return false;
    if ((mayLeaveAt.get(`in ${op.session}`) ?? Infinity) <= over) return false;
    return (joinedAt.get(memberOf(op)) ?? Infinity) < o.invokedAt;
  };
  return operations.map((o) => (stays(o) ? { ...o, op: { ...(o.op as BarrierOp), stays: true } } : o));
}

function generationOf(op: BarrierOp): string {
  return JSON.stringify([op.barrier, op.creation, op.generation]);
}

function arrivalOf(op: BarrierOp): string {
  return JSON.stringify([op.barrier, op.creation, op.generation, op.participant]);
}

function memberOf(op: BarrierOp): string {
  return JSON.stringify([op.barrier, op.creation, op.participant, op.session]);
}
