/**
 * The connections of clients to one replica. It greets and pings as a real host does (core/host/network/),
 * without the limits that protect that one from strangers.
 */
import type { Socket } from 'node:net';
import type { ClientMessage } from '../../../../core/client-messages.ts';
import { replicaCodec } from '../../../../core/codec.ts';
import { FrameReader } from '../../../../core/host/network/frames.ts';
import { decodeHandshake, encodeHandshake, isPing, ping } from '../../../../core/host/network/handshake.ts';
import { isAdminFrame } from '../../../../core/host/operator/messages.ts';
import { ownLevel } from '../../../../core/level.ts';
import type { RequestCommand } from '../../../../core/machine/commands.ts';
import { maySend } from '../../../../core/message-table.ts';
import type { Ports } from '../../../../core/ports.ts';
import type { Replica } from '../../../../core/replica/replica.ts';
import type { Tracer } from '../../index.ts';
import type { KeyUses } from './key-uses.ts';
import { requestIn, saysItWaits, wordsOfAnswer, type GroupRequest } from './protocol.ts';

export const PORT = 7000;
/** To a replica, each connection is another client. Their numbers are above those of all hosts. */
export const FIRST_CLIENT = 1_000_000;
/** A connection of TLS begins with this type of record, and this major version. */
const TLS_START = [0x16, 3];

export interface Front {
  readonly tracer: Tracer | null;
  /** Ends the run without a verdict, because a client needs what is not simulated. */
  readonly refuse: (what: string, instead: string) => void;
}

/** Calls back in an event of the replica, outside the program. */
type Soon = (work: (replica: Replica) => void) => void;

interface Client {
  readonly number: number;
  readonly socket: Socket;
  hasGreeted: boolean;
  /** In a traced run: the requests without an answer, by their attempts. */
  readonly open: Map<number, OpenRequest>;
}

interface OpenRequest {
  /** Its id in the trace. */
  readonly id: string;
  /** Its session and its number there. Null for a read, which has none. */
  readonly name: string | null;
  readonly request: GroupRequest;
}

export class ClientConnections {
  readonly port = PORT;
  readonly #front: Front;
  readonly #ports: Ports;
  readonly #uses: KeyUses;
  readonly #soon: Soon;
  readonly #clients = new Map<number, Client>();
  #nextNumber = FIRST_CLIENT;
  #writes: (() => void)[] = [];

  constructor(front: Front, ports: Ports, uses: KeyUses, soon: Soon) {
    this.#front = front;
    this.#ports = ports;
    this.#uses = uses;
    this.#soon = soon;
  }

  get isTraced(): boolean {
    return this.#front.tracer !== null;
  }

  get openRequests(): readonly GroupRequest[] {
    return [...this.#clients.values()].flatMap(({ open }) => [...open.values()].map((one) => one.request));
  }

  /** It runs as the program. */
  serve(socket: Socket): void {
    const client: Client = { number: this.#nextNumber++, socket, hasGreeted: false, open: new Map() };
    const reader = new FrameReader();
    /** The bytes that have arrived since the beginning of the next frame. */
    let left = 0;
    this.#clients.set(client.number, client);
    socket.on('error', () => {});
    socket.on('close', () => {
      this.#clients.delete(client.number);
      this.#soon((replica) => replica.forgetClient(client.number));
    });
    socket.on('data', (chunk: Uint8Array) => {
      if (!client.hasGreeted && left === 0 && TLS_START.every((byte, at) => chunk[at] === byte))
        this.#front.refuse('A group() has no TLS.', 'Give its clients insecure: true in place of tls.');
      left += chunk.length;
      const problem = reader.push(chunk, (frame) => {
        if (!this.#take(client, frame, left)) socket.destroy();
        left -= frame.length;
        return !socket.destroyed;
      });
      if (problem !== null) socket.destroy();
    });
  }

  /** @returns whether a client may send this frame */
  #take(client: Client, frame: Uint8Array, left: number): boolean {
    if (!client.hasGreeted) return this.#greet(client, frame);
    if (isPing(frame)) {
      client.socket.write(ping);
      return true;
    }
    if (isAdminFrame(frame))
      this.#front.refuse('A group() has no status or backups.', 'Run startReplica() as a service instead.');
    const message = replicaCodec.decode(frame) as ClientMessage;
    if (!maySend('client', message)) return false;
    if (this.#front.tracer !== null) this.#noteRequest(this.#front.tracer, client, message, left);
    this.#soon((replica) => replica.receive(client.number, message));
    return true;
  }

  #noteRequest(tracer: Tracer, { socket, open }: Client, message: ClientMessage, left: number): void {
    const request = requestIn(message);
    if (request === null || !('attempt' in message)) return;
    // A client that waits for a lock asks again each second, and only its last attempt gets the answer.
    const { session, number } = (
      message.type === 'request' ? message.command : {}
    ) as Partial<RequestCommand>;
    const name = session === undefined ? null : `${session} ${number}`;
    const [attempt, earlier] = [...open].find(([, one]) => name !== null && one.name === name) ?? [];
    if (attempt !== undefined) open.delete(attempt);
    open.set(message.attempt, earlier ?? { id: tracer.take(socket, request, left), name, request });
  }

  #greet(client: Client, frame: Uint8Array): boolean {
    const said = decodeHandshake(frame);
    if (said?.kind !== 'greeting' || said.role !== 'client') return false;
    const { node: id, boot } = this.#ports;
    const report = { founders: 0, starts: [], lastIndex: 0, repairing: false, level: ownLevel, machines: [] };
    client.socket.write(encodeHandshake({ kind: 'accepted', id, instance: '', boot, report }));
    client.hasGreeted = true;
    return true;
  }

  /** The replica sends a message. It leaves with `takeWrites`. */
  send(number: number, message: ClientMessage): void {
    const client = this.#clients.get(number);
    if (client === undefined) return;
    const frame = replicaCodec.encode(message);
    const trace = this.#traceOf(client, message, frame.length);
    this.#writes.push(() => {
      if (client.socket.destroyed) return;
      trace?.();
      client.socket.write(frame);
    });
  }

  #traceOf({ socket, open }: Client, message: ClientMessage, bytes: number): (() => void) | null {
    const { tracer } = this.#front;
    if (tracer === null || (message.type !== 'reply' && message.type !== 'refusal')) return null;
    const taken = open.get(message.attempt);
    if (taken === undefined || saysItWaits(message)) return null;
    open.delete(message.attempt);
    const uses = message.type === 'reply' ? this.#uses.of(taken.request, message.value, message.place) : [];
    return () => {
      for (const use of uses) tracer.use(taken.id, use);
      tracer.answer(socket, taken.id, wordsOfAnswer(message, taken.request), bytes);
    };
  }

  /** @returns a function that must run as the program; null: the replica has sent nothing to a client */
  takeWrites(): (() => void) | null {
    const writes = this.#writes;
    if (writes.length === 0) return null;
    this.#writes = [];
    return () => writes.forEach((write) => write());
  }
}
