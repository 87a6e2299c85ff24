/** The calls of a client, and their attempts. */
import type { ClientMessage } from '../client-messages.ts';
import { newDeadline } from '../deadline-queue.ts';
import type { Deadline } from '../deadline-queue.ts';
import type { ChangeBatch } from '../machine/change.ts';
import type { Command } from '../machine/commands.ts';
import { frees, isReadOperation } from '../machine/operations.ts';
import type { Operation } from '../machine/operations.ts';
import { isQuery } from '../machine/queries.ts';
import type { Query } from '../machine/queries.ts';
import { never } from '../never.ts';
import type { ReadsAt } from './options.ts';
import type { OwnOperation } from './outputs.ts';
import type { GivenUp } from './withdrawal.ts';

/**
 * A client can ask for an operation of the machine, or for `transfer`, which gives leadership to the replica
 * `target`. A transfer ends *ok* with `{ leader: target }`, or with `{ error: 'BAD_TARGET' }` if the target
 * is not a voter. Until then the client tries again.
 */
export type ClientOperation =
  | Operation
  | Query
  | { readonly f: 'transfer'; readonly target: number }
  /**
   * Asks who belongs to the group: `ReportedMembers`. A replica with a commit index below `asOf` is skipped.
   */
  | { readonly f: 'members'; readonly asOf?: number }
  /**
   * Gives the group other members. It ends *ok* with the members in force, and with `error` if these are not
   * the wished ones. `replaces` is the `since` of the members that they replace.
   */
  | {
      readonly f: 'changeMembers';
      readonly voters: readonly number[];
      readonly learners: readonly number[];
      /** Where all of them are, and the present members too; on real hosts only. */
      readonly hosts?: string;
      readonly replaces: number;
      /** How long new voters may take to get the log. */
      readonly withinUs: number;
    }
  /**
   * Cancels a pending acquire of this client, by the caller's id. If it has ended already, the answer is `{
   * cancelled: false }`.
   */
  | { readonly f: 'cancelOf'; readonly id: number };

/** The client's view of a replica. */
export interface Peer {
  readonly node: number;
  /** 0: unknown; ask before the next attempt. */
  boot: number;
  /** Counter of the last attempt sent to this replica. */
  attempts: number;
  /** Nonce of the unanswered `hello`, 0 for none. */
  hello: number;
  /** When that `hello` was sent. */
  helloAtUs: number;
  /** When it last replied to a call. −1: never. */
  repliedAtUs: number;
  /** The attempts that it has not answered, by their counters. */
  readonly open: Map<number, Attempt>;
}

/** An attempt without an answer. */
export interface Attempt {
  readonly call: PendingCall;
  readonly peer: Peer;
  readonly attempt: number;
  readonly sentUs: number;
}

export type CallState =
  /**
   * No attempt may be made yet: there is no session, too many calls are in flight, or older ones are queued.
   */
  | 'waiting'
  /** Waits for the replica's boot. */
  | 'hello'
  /** An attempt is in flight. */
  | 'sent'
  /** Refused. The next attempt is at `dueUs`. */
  | 'backoff'
  /** Refused because the log has no room. The next attempt comes when it is its turn. */
  | 'inLine'
  /** Told to wait. The final answer comes by itself, or to the attempt at `dueUs`. */
  | 'parked'
  | 'ended';

/** What sets the kinds of calls apart. */
interface Traits {
  /** The call has no session and no number. */
  readonly isOutsideLog: boolean;
  /** Any member can answer it. */
  readonly isRead: boolean;
  /** It counts towards the limit of calls in flight. */
  readonly takesPlace: boolean;
  /** The answer if the call was told to wait, and hears nothing more. `null`: the client asks again. */
  readonly quietAnswer: ChangeBatch | null;
}

const logged: Traits = { isOutsideLog: false, isRead: false, takesPlace: true, quietAnswer: null };
const traitsOf = {
  operation: logged,
  open: logged,
  keepAlive: logged,
  /** It concerns the group itself, not its data. */
  group: { isOutsideLog: true, isRead: false, takesPlace: true, quietAnswer: null },
  read: { isOutsideLog: true, isRead: true, takesPlace: true, quietAnswer: null },
  /** A watch has a poll in flight all the time, so polls must not keep other calls waiting. */
  poll: { isOutsideLog: true, isRead: true, takesPlace: false, quietAnswer: { changes: [] } },
} satisfies Record<string, Traits>;

export type CallKind = keyof typeof traitsOf;

export function kindOf(op: ClientOperation, readsAt: ReadsAt): CallKind {
  if (op.f === 'transfer' || op.f === 'members' || op.f === 'changeMembers') return 'group';
  if (isQuery(op)) return op.f === 'changes' ? 'poll' : 'read';
  return readsAt !== 'log' && isReadOperation(op) ? 'read' : 'operation';
}

/**
 * A request in progress: an operation, a read outside the log, or the client's own `open` and `keepAlive`.
 */
export class PendingCall {
  readonly kind: CallKind;
  readonly traits: Traits;
  /** The caller's id of an operation. */
  readonly id: number;
  readonly op: ClientOperation | null;
  /** Its caller has chosen `giveUpAtUs`. */
  hasDeadline = false;
  // Only `CallList` changes the next five fields, because it finds calls by them.
  giveUpAtUs: number;
  state: CallState = 'waiting';
  /** When the current state times out. */
  dueUs = never;
  /** Older calls have lower numbers. */
  age = 0;
  reportedWaiting = false;
  /** The earlier of `dueUs` and `giveUpAtUs`. */
  readonly wakeUp: Deadline<PendingCall> = newDeadline(this);
  command: Command | null = null;
  session = 0;
  number = 0;
  firstSentUs = -1;
  roundTripUs = -1;
  /** The call has moved to the end of the queue since then. */
  steppedBack = false;
  /** The replica of the newest attempt, and the attempt's counter (0: not sent yet). */
  peer: Peer | null = null;
  attempt = 0;
  /** Attempts that may have entered a log. */
  readonly open: Attempt[] = [];
  /** The operation may still happen although a leader gave it up. */
  maybe = false;
  /**
   * Redirections since the last wait. Two replicas that name each other must not keep the client running in
   * circles.
   */
  hops = 0;
  lastRefusal: unknown = null;
  /** Replicas that can never answer this read, although others may; and the last one's refusal. */
  unable: { readonly peers: readonly Peer[]; readonly refusal: unknown } | null = null;
  /** For a read that any replica can answer: the leader that gets its next attempt, and the last such one. */
  nextAt: Peer | null = null;
  sentOnTo: Peer | null = null;
  /** The log index at which it was last told to wait. */
  parkedAt = 0;
  /** The client made this call itself, to withdraw that acquire. */
  withdraws: GivenUp | null = null;
  /** Set for the cancel and the release of a withdrawal. The repeated acquire is no new operation. */
  own: OwnOperation | null = null;

  constructor(kind: CallKind, id: number, op: ClientOperation | null, giveUpAtUs: number) {
    this.kind = kind;
    this.traits = traitsOf[kind];
    this.id = id;
    this.op = op;
    this.giveUpAtUs = giveUpAtUs;
  }
}

/** Whether the call ends with its quiet answer when its time is up. */
export function endsQuietly({ state, traits }: PendingCall): boolean {
  return state === 'parked' && traits.quietAnswer !== null;
}

/**
 * Whether the call queues when the log has no room. Operations that free resources have reserved places, and
 * the client's own calls are few.
 */
export function waitsItsTurn({ kind, op }: PendingCall): boolean {
  return kind === 'operation' && !frees(op as Operation);
}

export function messageOf(
  { op, traits, command }: PendingCall,
  boot: number,
  attempt: number,
): ClientMessage {
  if (op?.f === 'transfer') return { type: 'transfer', boot, attempt, target: op.target };
  if (op?.f === 'members') return { type: 'members', boot, attempt };
  if (op?.f === 'changeMembers') {
    const { voters, learners, hosts = '', replaces, withinUs } = op;
    return { type: 'change', boot, attempt, voters, learners, hosts, replaces, withinUs };
  }
  if (traits.isRead) return { type: 'read', boot, attempt, op };
  return { type: 'request', boot, attempt, command };
}

/** Whether the fields of a wish can be sent. */
export function isWish(op: ClientOperation & { readonly f: 'changeMembers' }): boolean {
  const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
  const lists: readonly unknown[] = [op.voters, op.learners];
  return (
    lists.every((list) => Array.isArray(list) && list.every(isCount)) &&
    ['undefined', 'string'].includes(typeof op.hosts) &&
    isCount(op.replaces) &&
    isCount(op.withinUs)
  );
}

/** How long an operation asks to wait, besides the usual time. */
export function patienceOf(op: ClientOperation): number {
  const asked = op.f === 'acquire' || op.f === 'arrive' ? op.waitUs : 0;
  const waitUs = Number(op.f === 'changeMembers' ? op.withinUs : asked);
  // The group refuses a wait that is no number, but a deadline of NaN would never be reached.
  return waitUs > 0 ? waitUs : 0;
}
