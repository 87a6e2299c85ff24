/**
 * Accepts connections of other replicas and of clients. Each must send a greeting first. A connection that
 * sends something else, too much or nothing is closed, with a notice for the operator.
 */
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';
import type { Address } from './address.ts';
import { showAddress } from './address.ts';
import { FrameReader } from './frames.ts';
import { decodeHandshake, encodeHandshake, protocolVersion } from './handshake.ts';
import type { Accepted, Greeting, Refusal } from './handshake.ts';
import { HostError, systemCode } from './host-error.ts';
import type { Network } from './network.ts';
import { OutQueue } from './out-queue.ts';

/** How long to wait for the greeting. */
const greetingMs = 5_000;
/** Maximum of connections, from clients and peers together. */
const connectionsMax = 4_000;

/** The process at the other end of a connection. */
export interface Caller extends Greeting {
  /** It may change the members and the limits, and take a backup. Without TLS, every client may. */
  readonly isOperator: boolean;
}

export interface ListenerEvents {
  readonly network: Network;
  /** The replica that listens. */
  readonly self: Accepted & { readonly cluster: string };
  /** Why to refuse this replica, or null. Cluster and target are right. */
  refuses(greeting: Greeting): Refusal | null;
  /** A connection is ready. @returns the number for its messages */
  opened(greeting: Greeting, connection: OutQueue): number;
  /** A frame arrived. @returns false to close the connection, if the frame is invalid */
  frame(from: number, caller: Caller, frame: Uint8Array): boolean;
  closed(from: number, greeting: Greeting, connection: OutQueue): void;
  notice(line: string): void;
}

/** @throws HostError `ADDRESS_NOT_BOUND` */
export async function listenOn({ host, port }: Address): Promise<Server> {
  const server = createServer({ noDelay: true, pauseOnConnect: false });
  server.listen({ host, port });
  try {
    await once(server, 'listening');
  } catch (error) {
    const code = systemCode(error);
    throw new HostError(
      'ADDRESS_NOT_BOUND',
      `cannot listen on ${showAddress({ host, port })}: ${code === 'EADDRINUSE' ? 'another process listens there' : code}.`,
      'Stop that process, or give this replica another address.',
    );
  }
  return server;
}

/** A listening socket and its connections. */
export class Listener {
  readonly #server: Server;
  readonly #events: ListenerEvents;
  readonly #sockets = new Set<Socket>();

  /** Starts to accept connections. */
  constructor(server: Server, events: ListenerEvents) {
    this.#server = server;
    this.#events = events;
    server.maxConnections = connectionsMax;
    server.on('connection', (socket) => this.#serve(socket));
    // For instance, the process has no descriptors left. Other connections continue.
    server.on('error', (error) => events.notice(`a connection was lost: ${systemCode(error)}`));
  }

  /** Closes all connections and stops listening. */
  async close(): Promise<void> {
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()));
    for (const socket of this.#sockets) socket.destroy();
    await closed;
  }

  #serve(socket: Socket): void {
    this.#sockets.add(socket);
    const events = this.#events;
    const connection = new OutQueue(socket);
    const reader = new FrameReader();
    const tooLong = setTimeout(() => socket.destroy(), greetingMs);
    let greeting: Caller | null = null;
    let from = 0;
    const take = (frame: Uint8Array): boolean => {
      if (greeting !== null) {
        if (events.frame(from, greeting, frame)) return true;
        events.notice(`${nameOf(greeting)} sent what is no message of the protocol`);
        socket.destroy();
        return false;
      }
      greeting = this.#greeted(socket, frame);
      if (greeting === null) return false;
      clearTimeout(tooLong);
      from = events.opened(greeting, connection);
      return true;
    };
    socket.on('data', (chunk) => {
      const problem = reader.push(chunk, take);
      if (problem === null) return;
      events.notice(`${greeting === null ? 'a stranger' : nameOf(greeting)} sent ${problem}`);
      socket.destroy();
    });
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(tooLong);
      this.#sockets.delete(socket);
      if (greeting !== null) events.closed(from, greeting, connection);
    });
  }

  /** Answers a greeting. @returns null if it was refused */
  #greeted(socket: Socket, frame: Uint8Array): Caller | null {
    const said = decodeHandshake(frame);
    if (said === null || said.kind !== 'greeting') {
      this.#events.notice('a stranger does not speak this protocol');
      socket.destroy();
      return null;
    }
    const refusal = this.#refusalOf(said);
    if (refusal !== null) {
      this.#events.notice(`${nameOf(said)} was refused: ${refusal.code}: ${refusal.text}`);
      socket.end(encodeHandshake({ kind: 'refused', ...refusal }));
      return null;
    }
    const { id, instance, boot, report } = this.#events.self;
    socket.write(encodeHandshake({ kind: 'accepted', id, instance, boot, report }));
    return { ...said, isOperator: said.role === 'client' };
  }

  #refusalOf(said: Greeting): Refusal | null {
    const { self } = this.#events;
    if (said.protocol !== protocolVersion) {
      return {
        code: 'OTHER_PROTOCOL',
        text: `it speaks version ${said.protocol}, this replica version ${protocolVersion}`,
      };
    }
    if (said.cluster !== self.cluster) {
      return {
        code: 'OTHER_CLUSTER',
        text: `it belongs to cluster "${said.cluster}", this replica to "${self.cluster}"`,
      };
    }
    // A client learns the id from the answer. It may have another list of peers.
    if (said.role === 'client') return null;
    if (said.target !== self.id) {
      return {
        code: 'OTHER_REPLICA',
        text: `it wants to reach replica ${said.target}, this is replica ${self.id}`,
      };
    }
    return this.#events.refuses(said);
  }
}

function nameOf(greeting: Greeting): string {
  return greeting.role === 'client' ? 'a client' : `replica ${greeting.id}`;
}
