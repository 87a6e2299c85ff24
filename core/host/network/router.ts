/** Takes frames from the connections of a host to its replica or its admin, and their messages back. */
import type { ClientMessage, Refusal, ReplyMessage, Request } from '../../client-messages.ts';
import { BytePool } from '../../byte-pool.ts';
import { replicaCodec, writeFrame } from '../../codec.ts';
import { maySend } from '../../message-table.ts';
import type { RaftMessage } from '../../raft/messages.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Greeting } from './handshake.ts';
import type { Link } from './link.ts';
import type { Caller } from './listener.ts';
import { operatorsWorkIn } from '../operator-rights.ts';
import type { Admin } from '../operator/admin.ts';
import { decodeAdmin, encodeAdmin, isAdminFrame } from '../operator/messages.ts';
import type { AdminMessage } from '../operator/messages.ts';
import type { OutQueue } from './out-queue.ts';
import type { Peers } from './peers.ts';

/** The host's own requests have this number. Each connection of a client gets a higher one. */
export const ownClient = 1_000_000;

/** The other parts of the host. They need the router, so they are made after it. */
interface Parts {
  readonly id: number;
  replica(): Replica;
  admin(): Admin;
  peers(): Peers;
  event(react: (atUs: number) => void): void;
}

export class Router {
  readonly #pool = new BytePool();
  readonly #host: Parts;
  /** Connections of clients, by the number that the replica uses for them. */
  readonly #clients = new Map<number, OutQueue>();
  /** Connections with messages to send. */
  readonly #touched = new Set<OutQueue | Link>();
  #lastClient = ownClient;

  constructor(host: Parts) {
    this.#host = host;
  }

  get clients(): number {
    return this.#clients.size;
  }

  /** Messages for other processes leave with the next `flush`. */
  send(to: number, message: unknown): void {
    if (to === this.#host.id) {
      setImmediate(() => this.deliver(to, message));
      return;
    }
    if (to === ownClient) return this.#host.admin().answered(message as ReplyMessage | Refusal);
    const way = this.#wayTo(to);
    if (way !== null) this.#sendOn(way, this.#pool.copyOf(writeFrame(message)));
  }

  sendAdmin(to: number, message: AdminMessage): void {
    const way = this.#wayTo(to);
    if (way !== null) this.#sendOn(way, encodeAdmin(message));
  }

  flush(): void {
    for (const way of this.#touched) way.flush();
    this.#touched.clear();
  }

  #wayTo(to: number): OutQueue | Link | null {
    return to > ownClient ? (this.#clients.get(to) ?? null) : this.#host.peers().wayTo(to);
  }

  #sendOn(way: OutQueue | Link, frame: Uint8Array): void {
    way.send(frame);
    this.#touched.add(way);
  }

  deliver(from: number, message: unknown): void {
    this.#host.event(() => this.#host.replica().receive(from, message));
  }

  /** @returns the number that the replica uses for the other side */
  opened(greeting: Greeting, connection: OutQueue): number {
    if (greeting.role === 'client') {
      this.#lastClient += 1;
      this.#clients.set(this.#lastClient, connection);
      return this.#lastClient;
    }
    this.#host.peers().opened(greeting, connection);
    return greeting.id;
  }

  closed(from: number, greeting: Greeting, connection: OutQueue): void {
    const host = this.#host;
    if (greeting.role !== 'client') return host.peers().closed(greeting, connection);
    this.#clients.delete(from);
    host.replica().forgetClient(from);
    host.admin().clientLeft(from);
  }

  /** @returns whether a replica may send this frame */
  frameOfPeer(from: number, frame: Uint8Array): boolean {
    const host = this.#host;
    if (isAdminFrame(frame)) return this.#adminFrame(frame, (message) => host.admin().ofPeer(from, message));
    const message = replicaCodec.decode(frame) as RaftMessage;
    if (!maySend('replica', message)) return false;
    host.event((atUs) => {
      host.admin().contacts.heard(from, message, atUs);
      host.replica().receive(from, message);
    });
    return true;
  }

  /** @returns whether a client may send this frame */
  frameOfClient(from: number, caller: Caller, frame: Uint8Array): boolean {
    const admin = this.#host.admin();
    if (isAdminFrame(frame)) return this.#adminFrame(frame, (asked) => admin.ofClient(from, caller, asked));
    const message = replicaCodec.decode(frame) as ClientMessage;
    if (!maySend('client', message)) return false;
    const forbidden = caller.isOperator ? null : operatorsWorkIn(message);
    if (forbidden === null) {
      admin.held.pass(frame.length, () => {
        if (this.#clients.has(from)) this.deliver(from, message);
      });
    } else {
      caller.complain(`a client was refused: NOT_OPERATOR: it asked to ${forbidden}`);
      const { boot, attempt } = message as Request;
      const refusal = { type: 'refusal', boot, attempt, code: 'NOT_OPERATOR', leader: -1 };
      this.#host.event(() => this.send(from, refusal));
    }
    return true;
  }

  #adminFrame(frame: Uint8Array, handle: (message: AdminMessage) => void): boolean {
    const message = decodeAdmin(frame);
    if (message !== null) this.#host.event(() => handle(message));
    return message !== null;
  }
}
