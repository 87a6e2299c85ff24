/**
 * Tells the checkers which requests reach each replica, and how it responds. It reads the network instead of
 * asking the replica, because a replica that drops a request would not report it either.
 */
import type { ClientMessage, Hello, Refusal, ReplyMessage, Welcome } from '../../core/client-messages.ts';
import type { GroupMessage } from '../../core/groups/host.ts';
import type { GroupsMessage } from '../../core/groups/post.ts';
import { isPoll } from '../../core/machine/queries.ts';
import type { TrafficObservation } from '../../core/observe-traffic.ts';
import type { Envelope } from '../../core/observe.ts';
import type { RaftMessage } from '../../core/raft/messages.ts';
import { errorOf } from '../../properties/liveness/terms.ts';
import type { MessageTap } from '../../sim/message-tap.ts';

type Response = Welcome | ReplyMessage | Refusal;
type Attempt = Exclude<ClientMessage, Hello | Response>;
type Message = ClientMessage | RaftMessage | GroupMessage | GroupsMessage;
type Answer = Extract<TrafficObservation, { kind: 'attemptAnswered' }>;
type Show = (observation: TrafficObservation, envelope: Envelope) => void;

/**
 * A replica drops what it cannot tell from a copy: an attempt that so many later ones have overtaken, and
 * those of further clients. Seeds shrink these sizes.
 */
const usualMemory = { rememberedAttempts: 128, rememberedClients: 4_096 };
/** The machine has no answer for the commands that replicas propose, also if a client forges one. */
const unanswered: ReadonlySet<unknown> = new Set(['expire', 'raiseTokens', 'useMachine']);
/** A `hello` has no attempt of its own. A response to any of them serves the client. */
const HELLO_ATTEMPT = -1;

/** The attempts of one client at one replica. */
interface Link {
  /** Those without a final response, and whether a copy of each has arrived. */
  readonly open: Map<number, boolean>;
  highestArrived: number;
}

/** One host's part in one group. */
interface Member {
  /** The latest boot in which it has sent anything. A replica is deaf until its recovered log is durable. */
  readyBoot: number;
  /** By client. */
  readonly links: Link[];
  /** The clients whose attempts it has taken in the boot `clientsBoot`. */
  readonly clients: Set<number>;
  clientsBoot: number;
}

export class ReplicaTap implements MessageTap {
  readonly #show: Show;
  /** By group and host. */
  readonly #members: Member[][] = [];
  readonly #memory: typeof usualMemory;
  /** The last attempt that has arrived for an earlier boot or after its response, and in which event. */
  #stale: {
    readonly seq: number;
    readonly client: number;
    readonly attempt: number;
    readonly isCopy: boolean;
  } | null = null;

  constructor(show: Show, sizes: Partial<typeof usualMemory> = {}) {
    this.#show = show;
    this.#memory = { ...usualMemory, ...sizes };
  }

  sent(to: number, message: unknown, e: Envelope): void {
    const m = message as Message;
    switch (m.type) {
      case 'groups':
        return m.messages.forEach((one) => this.sent(to, one, e));
      case 'group':
        e.group = m.group;
        return this.sent(to, m.message, e);
      case 'heartbeat':
      case 'heartbeatReply':
        this.#member(e.group, e.node).readyBoot = e.boot;
        return;
      case 'request':
      case 'read':
      case 'transfer':
      case 'members':
      case 'change':
        this.#link(e.group, to, e.node).open.set(m.attempt, false);
        return;
      case 'welcome':
      case 'reply':
      case 'refusal':
        if (
          m.type !== 'welcome' &&
          this.#stale?.seq === e.seq &&
          this.#stale.client === to &&
          this.#stale.attempt === m.attempt
        )
          this.#show({ kind: 'staleAttemptAnswered', client: to, isCopy: this.#stale.isCopy }, e);
        return this.#answered(to, answerOf(to, m), e);
      default:
    }
  }

  clientSent(message: unknown, e: Envelope): void {
    const renewal = renewalTriedBy(message as Message);
    if (renewal !== null) this.#show(renewal, e);
  }

  delivered(from: number, message: unknown, e: Envelope): void {
    const m = message as Message;
    switch (m.type) {
      case 'groups':
        return m.messages.forEach((one) => this.delivered(from, one, e));
      case 'group':
        e.group = m.group;
        return this.delivered(from, m.message, e);
      case 'heartbeat':
        if (this.#isReady(e)) this.#show({ kind: 'heartbeatArrived', leader: from, term: m.term }, e);
        return;
      case 'hello':
        if (this.#isReady(e)) this.#show(arrivalOf(from, m), e);
        return;
      case 'request':
      case 'read':
      case 'transfer':
      case 'members':
      case 'change':
        return this.#arrived(from, m, e);
      default:
    }
  }

  #answered(client: number, answer: Answer, e: Envelope): void {
    if (answer.how !== 'waits') this.#link(e.group, e.node, client).open.delete(answer.attempt);
    this.#show(answer, e);
  }

  #arrived(client: number, m: Attempt, e: Envelope): void {
    const link = this.#link(e.group, e.node, client);
    const hadArrived = link.open.get(m.attempt);
    const isFirstCopy = hadArrived === false;
    if (isFirstCopy) link.open.set(m.attempt, true);
    link.highestArrived = Math.max(link.highestArrived, m.attempt);
    // A host with several groups may have had no member for the first copy.
    const isCopy = m.boot === e.boot && hadArrived === undefined && e.group === 0;
    if (m.boot !== e.boot || isCopy) this.#stale = { seq: e.seq, client, attempt: m.attempt, isCopy };
    if (m.boot !== e.boot || !this.#hasRoomFor(client, e)) return;
    if (m.type === 'request' && unanswered.has((m.command as { readonly kind?: unknown } | null)?.kind))
      return;
    if (isFirstCopy && m.attempt > link.highestArrived - this.#memory.rememberedAttempts)
      this.#show(arrivalOf(client, m), e);
  }

  #hasRoomFor(client: number, { group, node, boot }: Envelope): boolean {
    const member = this.#member(group, node);
    if (member.clientsBoot !== boot) member.clients.clear();
    member.clientsBoot = boot;
    if (member.clients.has(client)) return true;
    if (member.clients.size < this.#memory.rememberedClients) member.clients.add(client);
    return member.clients.has(client);
  }

  #isReady({ group, node, boot }: Envelope): boolean {
    return this.#member(group, node).readyBoot === boot;
  }

  #member(group: number, host: number): Member {
    this.#members[group] ??= [];
    const members = this.#members[group];
    members[host] ??= { readyBoot: 0, links: [], clients: new Set(), clientsBoot: 0 };
    return members[host];
  }

  #link(group: number, server: number, client: number): Link {
    const { links } = this.#member(group, server);
    links[client] ??= { open: new Map(), highestArrived: 0 };
    return links[client];
  }
}

/** Each request of a session renews it, and a `hello` comes before one. */
export function renewalTriedBy(m: Message): TrafficObservation | null {
  if (m.type === 'hello') return { kind: 'renewalTried', session: null };
  const { session } = (m.type === 'request' ? (m.command ?? {}) : {}) as { readonly session?: number };
  return session === undefined ? null : { kind: 'renewalTried', session };
}

function arrivalOf(client: number, m: Attempt | Hello): TrafficObservation {
  return {
    kind: 'attemptArrived',
    client,
    attempt: m.type === 'hello' ? HELLO_ATTEMPT : m.attempt,
    type: m.type === 'request' ? 'write' : m.type,
    patienceUs: m.type === 'change' ? m.withinUs : 0,
    watched: m.type === 'read' && isPoll(m.op) ? m.op : null,
    voters: m.type === 'change' ? m.voters : undefined,
  };
}

function answerOf(client: number, m: Response): Answer {
  const kind = 'attemptAnswered';
  if (m.type === 'welcome')
    return { kind, client, attempt: HELLO_ATTEMPT, how: 'final', code: '', leader: m.leader };
  const { attempt } = m;
  if (m.type === 'reply')
    return {
      kind,
      client,
      attempt,
      how: saysToWait(m.value) ? 'waits' : 'final',
      code: errorOf(m.value),
      leader: null,
    };
  const { code } = m;
  // A replica finds out that a watch is behind only by serving it.
  const how = code === 'WATCH_BEHIND' ? 'final' : 'declined';
  return { kind, client, attempt, how, code, leader: code === 'NOT_LEADER' ? m.leader : null };
}

function saysToWait(value: unknown): boolean {
  const reply = value as { readonly queued?: unknown; readonly waiting?: unknown } | null | undefined;
  return reply?.queued === true || reply?.waiting === true;
}
