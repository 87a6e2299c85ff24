/**
 * Connections for event-driven processes. They carry whole messages, in order and exactly once, or break and
 * tell both ends. connection.ts describes their behaviour on bad networks.
 */
import type { DiskError, Ports, Process } from '../../core/ports.ts';
import type { Connection as Stream, ConnectionEvents } from './connection.ts';
import { takeListener, type MessageListener } from './message-listener.ts';
import type { Segment } from './segment.ts';
import { isNetworkStack, NetworkStack } from './network-stack.ts';

/** The timer key that connections use. The process can use those below. */
export const CONNECTIONS_TIMER = 60;
/** The port on which every process listens. */
const PORT = 1;

/** One end of a connection. */
export interface Connection {
  /** The host at the other end. */
  readonly peer: number;
  /** Sends a copy of plain data. It is queued until the connection is open, and dropped after its end. */
  send(message: unknown): void;
  /**
   * Ends the connection. The peer still receives what was sent, unless the connection breaks. This end
   * receives nothing more.
   */
  close(): void;
}

/** Ports with connections and datagrams. The process can use timer keys 0–59. */
export interface ConnectedPorts extends Ports {
  /**
   * Connects to a host. If no process runs there, the attempt fails at once; if the host has no power, after
   * about two minutes.
   * @throws Error with code `NO_SUCH_NODE` if there is no such host
   */
  connect(to: number): Connection;
}

/** A `Process` with handlers for connections. `receive` gets datagrams. All handlers are optional. */
export interface ConnectedProcess extends Partial<Process> {
  /** A connection has opened. Either end may have requested it. */
  opened?(connection: Connection): void;
  /** A message arrived over a connection. */
  message?(connection: Connection, message: unknown): void;
  /** A connection has broken, or the peer has closed it. Messages that were sent may have arrived or not. */
  closed?(connection: Connection): void;
  /** Clients only: performs an operation. */
  invoke?(id: number, operation: unknown, group: number): void;
}

type Messages = readonly unknown[];

/** The messages between such processes. */
export type Sent = Segment<Messages> | { readonly datagram: unknown };

export class ProcessWithConnections implements Process {
  readonly #process: ConnectedProcess;
  readonly #network: NetworkStack<Messages>;
  readonly #listener: MessageListener | undefined;
  readonly #copy: (message: unknown) => unknown;
  /** Absent unless the process has it, because the world and `progress` look for it. */
  declare readonly whyNotReady?: () => string | null;

  /** @param copy a message may wait in its connection, and must not change meanwhile */
  constructor(
    ports: Ports,
    make: (ports: ConnectedPorts) => ConnectedProcess,
    copy = (message: unknown) => message,
  ) {
    const { left } = ports;
    this.#copy = copy;
    this.#listener = takeListener(ports);
    this.#network = isNetworkStack<Messages>(left)
      ? left.continueWith(ports)
      : new NetworkStack<Messages>(ports, CONNECTIONS_TIMER);
    this.#network.endpoints.listen(PORT, (stream) => {
      const end = new MessageEnd(stream.address.peer, this.#process, this.#listener, copy);
      end.stream = stream;
      end.connected();
      return end;
    });
    this.#process = make(portsWith(ports, (to) => this.#connect(to), this.#listener));
    const whyNotReady = this.#process.whyNotReady?.bind(this.#process);
    if (whyNotReady !== undefined) this.whyNotReady = whyNotReady;
  }

  /** Faults on connections act on it (connection-faults.ts). */
  get networkStack(): unknown {
    return this.#network;
  }

  start(): void {
    return this.#process.start?.();
  }
  receive(from: number, message: unknown): void {
    const sent = message as Sent;
    if (!('datagram' in sent)) return this.#network.receive(from, sent);
    this.#listener?.received(from, sent.datagram);
    return this.#process.receive?.(from, sent.datagram);
  }
  wake(key: number): void {
    if (key !== CONNECTIONS_TIMER) return this.#process.wake?.(key);
    this.#network.ring();
  }
  synced(token: number, error: DiskError | null): void {
    return this.#process.synced?.(token, error);
  }
  killed(): Process {
    this.#network.closeAll();
    this.#process.killed?.();
    return this.#network;
  }
  drain(): void {
    this.#network.drain();
    return this.#process.drain?.();
  }
  invoke(id: number, operation: unknown, group: number): void {
    return this.#process.invoke?.(id, operation, group);
  }
  describe(): unknown {
    return this.#process.describe?.();
  }

  #connect(to: number): Connection {
    const end = new MessageEnd(to, this.#process, this.#listener, this.#copy);
    end.stream = this.#network.endpoints.connect(to, PORT, end);
    return end;
  }
}

class MessageEnd implements Connection, ConnectionEvents<Messages> {
  readonly peer: number;
  stream!: Stream<Messages>;
  readonly #process: ConnectedProcess;
  readonly #listener: MessageListener | undefined;
  readonly #copy: (message: unknown) => unknown;
  #isOver = false;

  constructor(
    peer: number,
    process: ConnectedProcess,
    listener: MessageListener | undefined,
    copy: (message: unknown) => unknown,
  ) {
    this.#listener = listener;
    this.#copy = copy;
    this.peer = peer;
    this.#process = process;
  }

  send(given: unknown): void {
    if (this.#isOver) return;
    const message = this.#copy(given);
    this.#listener?.sent(this.peer, message);
    this.stream.write([message]);
  }
  close(): void {
    this.#isOver = true;
    // Do not call `close`: data that the peer has sent meanwhile would cause a reset, and lose what is still
    // on its way.
    this.stream.end();
  }

  connected(): void {
    this.#process.opened?.(this);
  }
  data(messages: Messages): void {
    this.stream.consumed(messages.length);
    for (const message of messages) {
      if (this.#isOver) return;
      this.#listener?.received(this.peer, message);
      this.#process.message?.(this, message);
    }
  }
  ended(): void {
    this.stream.end();
    this.closed();
  }
  drained(): void {}
  closed(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#process.closed?.(this);
  }
}

function portsWith(
  ports: Ports,
  connect: (to: number) => Connection,
  listener: MessageListener | undefined,
): ConnectedPorts {
  const { node, group, boot, servers, clock, timers, transport, disk, random, emit } = ports;
  return {
    node,
    group,
    boot,
    servers,
    clock,
    disk,
    random,
    emit,
    connect,
    timers: {
      set(key, atUs) {
        if (key === CONNECTIONS_TIMER)
          throw new RangeError(
            `timer key ${key} belongs to the connections; use 0 to ${CONNECTIONS_TIMER - 1}`,
          );
        timers.set(key, atUs);
      },
      cancel: (key) => void (key !== CONNECTIONS_TIMER && timers.cancel(key)),
    },
    transport: {
      send(to, message) {
        listener?.sent(to, message);
        transport.send(to, { datagram: message });
      },
    },
  };
}
