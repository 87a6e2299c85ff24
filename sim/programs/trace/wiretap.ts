/**
 * Shows a listener the bodies and messages that programs send each other, and when their receivers read them.
 * It sees the plain text of TLS. It changes nothing in the run, and needs no recorded run.
 */
import type { Ports } from '../../../core/ports.ts';
import { connectionName, type Address } from '../../streams/connection.ts';
import { joined } from '../wire/bytes.ts';
import type { Broker } from '../wire/broker.ts';
import { withoutExchange, type Payload } from '../wire/payload.ts';
import { Payloads } from '../wire/payloads.ts';
import { outside } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { latestReturns } from './call-stacks.ts';
import { currentWriter, type Writer } from './origins.ts';
import { hasLines, stacksOf } from './tracing.ts';
import type { Trail } from './trail.ts';

export interface SentPayload {
  readonly payload: Payload;
  readonly to: number;
  /** The end of its connection that listens, or the receiver of its datagram. */
  readonly server: { readonly host: number; readonly port: number };
  /** The name of its connection within the run. Empty for a datagram. */
  readonly connection: string;
  /** The program's lines that sent it, the innermost first. Only recorded runs have them. */
  readonly lines: readonly string[];
}

/** Called when the receiving program reads the payload. A datagram may be read twice, or never. */
export type OnRead = (receiver: Ports) => void;

export interface Wiretap {
  /** Whether some programs are written in Go. Only then are the protocols of Go looked for. */
  readonly hasGo?: boolean;
  listensTo(host: number): boolean;
  /** Undefined unless that host is a server whose commands may carry messages. */
  brokerAt?(host: number): Broker | undefined;
  /** Called for each write to a connection, also if it completes no payload. */
  wrote?(from: number, to: number): void;
  sent(sender: Ports, payload: SentPayload): OnRead | null;
}

/** The data that one end of a connection sends. */
interface Flow {
  written: number;
  read: number;
  readonly unread: { readonly to: number; readonly onRead: OnRead }[];
}

interface TappedConnection {
  readonly name: string;
  readonly payloads: Payloads;
  readonly ofClient: Flow;
  readonly ofServer: Flow;
}

interface TappedWorld {
  readonly listener: Wiretap;
  /** Only those that their server has yet to accept. The two ends hold the others. */
  readonly connections: Map<string, TappedConnection>;
  readonly datagrams: WeakMap<Uint8Array, OnRead>;
}

/** By the object that stands for the network of a world. */
const worlds = new WeakMap<object, TappedWorld>();

/** Call it before the first event of the world. */
export function tapNetwork(lan: object, listener: Wiretap): void {
  worlds.set(lan, { listener, connections: new Map(), datagrams: new WeakMap() });
}

function worldOf({ ports: { lan, node } }: Guest): TappedWorld | undefined {
  const world = worlds.get(lan as object);
  return world?.listener.listensTo(node) === true ? world : undefined;
}

/** One end of a TCP connection. */
export class SocketTap {
  readonly #guest: Guest;
  readonly #world: TappedWorld;
  #end: {
    connection: TappedConnection;
    isClient: boolean;
    peer: number;
    server: SentPayload['server'];
  } | null = null;
  /** HTTP/2 writes its frames later, so it remembers the lines by stream. */
  readonly #linesOfStreams = new Map<number, readonly string[]>();

  private constructor(guest: Guest, world: TappedWorld) {
    this.#guest = guest;
    this.#world = world;
  }

  /** Null if nobody listens to the program. */
  static of(guest: Guest): SocketTap | null {
    const world = worldOf(guest);
    return world === undefined ? null : new SocketTap(guest, world);
  }

  uses(address: Address, isClient: boolean): void {
    const { listener, connections } = this.#world;
    const { peer } = address;
    const { node } = this.#guest.ports;
    if (!listener.listensTo(peer)) return;
    const name = `${isClient ? node : peer} ${connectionName(address, isClient)}`;
    const flow = (): Flow => ({ written: 0, read: 0, unread: [] });
    if (isClient)
      connections.set(name, {
        name,
        payloads: new Payloads(listener.brokerAt?.(peer), listener.hasGo),
        ofClient: flow(),
        ofServer: flow(),
      });
    const connection = connections.get(name);
    if (!isClient) connections.delete(name);
    const server = isClient ? { host: peer, port: address.peerPort } : { host: node, port: address.port };
    if (connection !== undefined) this.#end = { connection, isClient, peer, server };
  }

  writesOnStream(id: number, trail: Trail | null): void {
    const opener = trail?.isClient ? trail.conversation?.streams.findLast(({ from }) => from === id) : null;
    if (wantsLines(this.#guest)) this.#linesOfStreams.set(id, linesOf(this.#guest, opener?.writer));
  }

  /** @param trail it knows who has asked for a write that Node makes later */
  writes(chunks: readonly Uint8Array[], trail: Trail | null): void {
    if (this.#end === null) return;
    const { connection, isClient, peer, server } = this.#end;
    const flow = isClient ? connection.ofClient : connection.ofServer;
    const data = joined(chunks);
    if (data.length > 0) this.#world.listener.wrote?.(this.#guest.ports.node, peer);
    for (const payload of connection.payloads.read(isClient, data)) {
      const end = flow.written + payload.end;
      const writer = trail?.conversation ? trail.own.markAt(end - 1)?.writer : null;
      const lines = this.#linesOfStreams.get(payload.exchange ?? -1) ?? linesOf(this.#guest, writer);
      const sent = { payload, to: peer, server, connection: connection.name, lines };
      const onRead = show(this.#guest, this.#world, sent);
      if (onRead !== null) flow.unread.push({ to: end, onRead });
    }
    flow.written += data.length;
  }

  reads(length: number): void {
    if (this.#end === null) return;
    const { connection, isClient } = this.#end;
    const flow = isClient ? connection.ofServer : connection.ofClient;
    flow.read += length;
    while ((flow.unread[0]?.to ?? Infinity) <= flow.read)
      outside(flow.unread.shift()!.onRead)(this.#guest.ports);
  }
}

export function sendsDatagram(guest: Guest, to: number, port: number, data: Uint8Array): void {
  const world = worldOf(guest);
  if (world === undefined || !world.listener.listensTo(to)) return;
  const payload = withoutExchange('UDP', data, data.length);
  const onRead = show(guest, world, {
    payload,
    to,
    server: { host: to, port },
    connection: '',
    lines: linesOf(guest),
  });
  if (onRead !== null) world.datagrams.set(data, onRead);
}

export function readsDatagram(guest: Guest, data: Uint8Array): void {
  const onRead = worldOf(guest)?.datagrams.get(data);
  if (onRead !== undefined) outside(onRead)(guest.ports);
}

function show(guest: Guest, { listener }: TappedWorld, payload: SentPayload): OnRead | null {
  let onRead: OnRead | null = null;
  // Code that runs when its program ends continues to its next await, but it sends nothing.
  if (!guest.hasEnded) outside(() => (onRead = listener.sent(guest.ports, payload)))();
  return onRead;
}

function wantsLines(guest: Guest): boolean {
  return hasLines(guest) && stacksOf(guest) !== 'none';
}

const givenLinesOf = perBoot((): { lines?: readonly string[] } => ({}));

/** For a program whose stack JavaScript cannot see. @param lines the innermost first */
export function nextWriteIsAt(guest: Guest, lines: readonly string[]): void {
  givenLinesOf(guest).lines = lines;
}

/** A handler that returns its reply has left the stack, so the latest `return` statements follow. */
function linesOf(guest: Guest, earlier?: Writer | null): readonly string[] {
  const { lines: given } = givenLinesOf(guest);
  if (given !== undefined || !wantsLines(guest)) return given ?? [];
  const { stack = [], sender, place } = earlier ?? currentWriter(guest);
  const own = stack.flatMap(({ owner, line }) => (owner === '' ? line : []));
  return [...new Set([...own, sender, place, ...latestReturns(guest)])].filter((line) => line !== '');
}
