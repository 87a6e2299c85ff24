/**
 * Accepts connections of other replicas and of clients, and limits their number and their memory. Strangers
 * and clients have limits of their own, so neither can lock out the peers.
 */
import type { Server, Socket } from 'node:net';
import { tickMs } from '../../client/silence.ts';
import { defined } from '../../assert.ts';
import { refusalOf } from './admission.ts';
import { encodeHandshake } from './handshake.ts';
import type { Accepted, Greeting, Refusal } from './handshake.ts';
import { systemCode } from '../host-error.ts';
import { Incoming } from './incoming.ts';
import type { Caller, Receiver } from './incoming.ts';
import type { Network } from './network.ts';
import { NoticeLimit } from '../notice-limit.ts';
import type { OutQueue } from './out-queue.ts';

export type { Caller };

const strangersMax = 512;
const clientsMax = 4_000;
/** Removed replicas and new ones may connect beside the members. */
const replicasMax = 256;
const mebibyte = 1024 * 1024;
/** The limit for the incomplete frames and the unsent answers of all clients together. */
const clientBytesMax = 64 * mebibyte;

export interface ListenerEvents {
  readonly network: Network;
  /** The replica that listens. */
  readonly self: Accepted & { readonly cluster: string };
  /** Why to refuse this replica, or null. Cluster, certificate and target are right. */
  refuses(greeting: Greeting): Refusal | null;
  /** A connection is ready. @returns the number for its messages */
  opened(greeting: Greeting, connection: OutQueue): number;
  /** A frame arrived. @returns false to close the connection, if the frame is invalid */
  frame(from: number, caller: Caller, frame: Uint8Array): boolean;
  closed(from: number, greeting: Greeting, connection: OutQueue): void;
  notice(line: string): void;
}

/** A listening socket and its connections. */
export class Listener {
  readonly #server: Server;
  readonly #events: ListenerEvents;
  readonly #notices: NoticeLimit;
  readonly #timer: NodeJS.Timeout;
  /** The oldest comes first. */
  readonly #strangers = new Set<Incoming>();
  readonly #clients = new Set<Incoming>();
  readonly #replicas = new Set<Incoming>();
  /** How much incomplete frames have grown since the memory was counted. */
  #grownBytes = 0;

  /** Starts to accept connections. */
  constructor(server: Server, events: ListenerEvents) {
    this.#server = server;
    this.#events = events;
    this.#notices = new NoticeLimit((line) => events.notice(line));
    events.network.tls?.watch();
    server.maxConnections = strangersMax + clientsMax + replicasMax;
    server.on('connection', (socket) => this.#serve(socket));
    // For instance, the process has no descriptors left. Other connections continue.
    server.on('error', (error) => events.notice(`a connection was lost: ${systemCode(error)}`));
    this.#timer = setInterval(() => {
      for (const one of this.#all) one.tick();
      this.#limitMemory();
    }, tickMs);
  }

  /** Closes all connections and stops listening. */
  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#notices.close();
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    this.hangUp();
    await closed;
  }

  /** Closes all connections. Their callers connect again. */
  hangUp(): void {
    for (const one of this.#all) one.close();
  }

  get #all(): readonly Incoming[] {
    return [...this.#strangers, ...this.#clients, ...this.#replicas];
  }

  #serve(socket: Socket): void {
    if (this.#strangers.size >= strangersMax) {
      oldestOfBusiestHost(this.#strangers).drop(
        `was dropped: ${strangersMax} connections have not greeted yet`,
      );
    }
    const one: Incoming = new Incoming(socket, this.#events.network.tls, {
      needsProof: () => this.#events.network.admits === 'owner',
      refuses: (said, identities) => refusalOf(said, identities, this.#events.self) ?? this.#refuses(said),
      admitted: (caller, queue) => this.#admit(one, caller, queue),
      grew: (bytes) => {
        this.#grownBytes += bytes;
        if (this.#grownBytes > 4 * mebibyte) this.#limitMemory();
      },
      notice: (text) => this.#notices.tell(one.host, text, one.origin),
      closed: () => {
        for (const kind of [this.#strangers, this.#clients, this.#replicas]) kind.delete(one);
      },
    });
    this.#strangers.add(one);
  }

  #refuses(said: Greeting): Refusal | null {
    if (said.role === 'replica') return this.#events.refuses(said);
    if (this.#clients.size < clientsMax) return null;
    return { code: 'TOO_MANY_CLIENTS', text: `this replica has ${clientsMax} clients already` };
  }

  #admit(one: Incoming, caller: Caller, queue: OutQueue): Receiver {
    const events = this.#events;
    this.#strangers.delete(one);
    (caller.role === 'client' ? this.#clients : this.#replicas).add(one);
    queue.sendNow(encodeHandshake(events.self));
    const from = events.opened(caller, queue);
    return {
      frame: (frame) => events.frame(from, caller, frame),
      closed: () => events.closed(from, caller, queue),
    };
  }

  /** Drops the clients that take most, until the others fit. */
  #limitMemory(): void {
    this.#grownBytes = 0;
    let total = 0;
    for (const one of this.#clients) total += one.heldBytes;
    if (total <= clientBytesMax) return;
    for (const one of [...this.#clients].sort((a, b) => b.heldBytes - a.heldBytes)) {
      if (total <= clientBytesMax) return;
      total -= one.heldBytes;
      one.drop(
        `was dropped: unfinished frames and unread responses take over ${clientBytesMax / mebibyte} MiB`,
      );
    }
  }
}

/** A host that floods the port pushes out its own connections, and not those of others. */
function oldestOfBusiestHost(strangers: ReadonlySet<Incoming>): Incoming {
  const counts = new Map<string, number>();
  for (const { host } of strangers) counts.set(host, (counts.get(host) ?? 0) + 1);
  const most = Math.max(...counts.values());
  const oldest = [...strangers].find(({ host }) => counts.get(host) === most);
  return defined(oldest, 'a stranger is connected');
}
