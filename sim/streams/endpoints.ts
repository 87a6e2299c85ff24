/**
 * The connections of one boot of a host: listeners, open connections, and the answers to segments without a
 * connection.
 */
import type { Random } from '../../core/ports.ts';
import { defined } from '../../core/assert.ts';
import { Connection, unheard } from './connection.ts';
import type { Address, Alarm, ConnectionEvents, Wire } from './connection.ts';
import type { Lan } from './lan.ts';
import type { Data, Segment } from './segment.ts';

/** The first port for sockets without a port of their own, as on Linux. */
const FIRST_FREE_PORT = 32_768;
const FREE_PORTS = 28_232;
/**
 * The number of ended connections that are remembered, because the last acknowledgement may have been lost
 * (TIME_WAIT).
 */
const ENDED_MAX = 1_000;
/** Linux asks three times for the owner of an address (ARP), and then gives up. */
const UNREACHABLE_US = 3_000_000;

export interface StreamHost<D extends Data> {
  readonly node: number;
  readonly lan: Lan;
  readonly random: Random;
  nowUs(): number;
  send(to: number, segment: Segment<D>): void;
  later(us: number, callback: () => void): Alarm;
}

/** Sees the segments of a host, and changes nothing. */
export interface SegmentWatcher<D extends Data = Uint8Array> {
  sent(to: number, segment: Segment<D>): void;
  received(from: number, segment: Segment<D>): void;
}

/** Accepts a new connection, and returns its handlers. */
export type Accept<D extends Data = Uint8Array> = (connection: Connection<D>) => ConnectionEvents<D>;

export interface ConnectOptions {
  /** Default: any free one. */
  readonly ownPort?: number | undefined;
  /** The program asks for an address that the peer no longer has. */
  readonly hasLeft?: boolean;
}

export class Endpoints<D extends Data = Uint8Array> {
  readonly #host: StreamHost<D>;
  readonly #listeners = new Map<number, Accept<D>>();
  /** Ports whose listener is bound to a loopback address. */
  readonly #loopback = new Set<number>();
  readonly #wire: Wire<D>;
  readonly #connections = new Map<string, Connection<D>>();
  readonly #ended = new Set<string>();
  /** Ports at which connections were refused. */
  readonly #refused = new Set<number>();
  /** How often data has been sent so far. */
  sentData = 0;
  /** Whether it has tried to connect to anybody. */
  hasDialed = false;
  /** Whether a port has ever had a listener. */
  hasListened = false;
  watcher: SegmentWatcher<D> | null = null;
  #toFlush: Connection<D>[] = [];
  #lastPort: number;
  #lastId: number;

  constructor(host: StreamHost<D>) {
    this.#host = host;
    this.#wire = this.#makeWire();
    this.#lastPort = host.random.below(FREE_PORTS);
    this.#lastId = host.random.below(1 << 30);
  }

  get connections(): readonly Connection<D>[] {
    return [...this.#connections.values()].filter(({ isOpen }) => isOpen);
  }

  /** Whether there is data, or a connection request, that may still reach its peer. */
  get hasUnsent(): boolean {
    return this.connections.some((connection) => connection.hasUnsent);
  }

  get listening(): readonly number[] {
    return [...this.#listeners.keys()];
  }

  /** Ports that a peer tried to connect to, without a listener that other hosts reach. */
  get missed(): readonly number[] {
    return [...this.#refused].filter((port) => !this.#listeners.has(port) || this.#loopback.has(port));
  }

  /** Another program has started. */
  forgetMissed(): void {
    this.#refused.clear();
  }

  freePort(): number {
    do this.#lastPort = (this.#lastPort + 1) % FREE_PORTS;
    while (this.#listeners.has(FIRST_FREE_PORT + this.#lastPort));
    return FIRST_FREE_PORT + this.#lastPort;
  }

  connect(
    peer: number,
    peerPort: number,
    events: ConnectionEvents<D>,
    { ownPort, hasLeft = false }: ConnectOptions = {},
  ): Connection<D> {
    this.hasDialed = true;
    let port = ownPort ?? this.freePort();
    while (this.#connections.get(keyOf(peer, peerPort, port))?.isOpen === true) port = this.freePort();
    const wire = hasLeft ? { ...this.#wire, send() {} } : this.#wire;
    const connection = new Connection(wire, { peer, peerPort, port, id: this.#newId() }, events);
    if (hasLeft) wire.later(UNREACHABLE_US, () => connection.breaks('unreachable'));
    return this.#add(connection);
  }

  /**
   * @param isLoopback whether other hosts are refused
   * @returns whether the port was free
   */
  listen(port: number, accept: Accept<D>, isLoopback = false): boolean {
    if (this.#listeners.has(port)) return false;
    this.#listeners.set(port, accept);
    this.hasListened = true;
    if (isLoopback) this.#loopback.add(port);
    else this.#loopback.delete(port);
    return true;
  }

  unlisten(port: number): void {
    this.#listeners.delete(port);
  }

  receive(from: number, segment: Segment<D>): void {
    this.watcher?.received(from, segment);
    const known = this.#connections.get(keyOf(from, segment.from, segment.to));
    if (known?.address.id === segment.connection) known.receive(segment);
    else if (segment.type === 'connect' && this.#admits(from, segment.to)) {
      // The peer has restarted since.
      known?.receive({ ...segment, type: 'reset' });
      this.#greet(from, segment);
    } else if (segment.type !== 'reset') this.#refuse(from, segment);
  }

  /** Notes the port if the program is the reason for a refusal. */
  #admits(peer: number, port: number): boolean {
    const { node, lan } = this.#host;
    if (this.#listeners.has(port) && (peer === node || !this.#loopback.has(port)))
      return peer === node || !lan.refuses(node);
    this.#refused.add(port);
    return false;
  }

  /** At the end of each event. */
  flush(): void {
    while (this.#toFlush.length > 0) {
      const connections = this.#toFlush;
      this.#toFlush = [];
      for (const connection of connections) connection.flush();
    }
  }

  /** The program has ended: written data is still sent, then the connections end. */
  closeAll(): void {
    this.#listeners.clear();
    for (const connection of this.connections) connection.close();
  }

  #makeWire(): Wire<D> {
    const { node, lan, nowUs } = this.#host;
    return {
      nowUs,
      firstPartOf: (length, to) => lan.firstPartOf(length, node, to),
      send: (to: number, segment: Segment<D>): void => {
        if (segment.data !== null) this.sentData += 1;
        this.watcher?.sent(to, segment);
        this.#host.send(to, segment);
      },
      later: (us: number, callback: () => void): Alarm => this.#host.later(us, callback),
      flushAtEnd: (connection: Connection<D>): void => void this.#toFlush.push(connection),
      forget: ({ address: { peer, peerPort, port } }: Connection<D>, broken: boolean): void => {
        const key = keyOf(peer, peerPort, port);
        if (broken) this.#connections.delete(key);
        else this.#ended.add(key);
        if (this.#ended.size > ENDED_MAX) this.#forgetOldest();
      },
    };
  }

  #add(connection: Connection<D>): Connection<D> {
    const { peer, peerPort, port } = connection.address;
    const key = keyOf(peer, peerPort, port);
    this.#ended.delete(key);
    this.#connections.set(key, connection);
    return connection;
  }

  #forgetOldest(): void {
    const oldest = defined(this.#ended.values().next().value, 'a connection has ended');
    this.#ended.delete(oldest);
    this.#connections.delete(oldest);
  }

  /** Answers a connection request. The program is told when the peer has received the answer. */
  #greet(peer: number, { from: peerPort, to: port, connection: id }: Segment<D>): void {
    const address: Address = { peer, peerPort, port, id };
    const connected = (): void => {
      const accept = this.#listeners.get(port);
      const { node, lan } = this.#host;
      if (accept === undefined) connection.reset();
      else if (peer !== node && lan.closes(node, connection.name)) connection.close();
      else connection.events = accept(connection);
    };
    const connection = new Connection<D>(this.#wire, address, { ...unheard, connected }, this.#newId());
    this.#add(connection);
  }

  #newId(): number {
    this.#lastId += 1;
    return this.#lastId;
  }

  /** There is no listener, or the connection belongs to an earlier boot. */
  #refuse(to: number, { from, to: port, connection, isFromClient }: Segment<D>): void {
    const nothing = { isFromClient: !isFromClient, seq: 0, ack: 0, room: 0, fin: false, data: null };
    this.#host.send(to, { type: 'reset', from: port, to: from, connection, ...nothing });
  }
}

function keyOf(peer: number, peerPort: number, port: number): string {
  return `${peer}:${peerPort}:${port}`;
}
