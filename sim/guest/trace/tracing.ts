/**
 * Follows requests through the programs of a recorded run, as distributed tracing does. The programs need no
 * instrumentation: the data of a connection remembers which request it was written for, and asynchronous
 * contexts carry that through promises, timers and callbacks. It changes nothing in the run, and costs
 * nothing in runs that are not recorded.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { Observation } from '../../../core/ports.ts';
import type { Connection } from '../../streams/connection.ts';
import { formatBytes } from '../../wire/format.ts';
import type { Result } from '../../wire/postgres.ts';
import { inOwnFolder, lineInProgram } from '../errors/stack.ts';
import type { Guest } from '../program/guest.ts';

interface Work {
  /** The request that the current callback works on. */
  readonly request: string;
  /** The line of the program that sends another request. Some packages write it later. */
  readonly place: string | null;
}
const current = new AsyncLocalStorage<Work>();

/** From this byte on, a connection carries data of this request. With HTTP/2, from this stream on. */
interface Mark {
  readonly from: number;
  readonly request: string;
  readonly place: string;
}

/** The part of a simulated socket that is followed. */
interface Followed {
  readonly bytesRead: number;
  readonly bytesWritten: number;
  write(...args: unknown[]): boolean;
}

/** What a recorded run knows of a socket. */
export interface Trail {
  /** What this end has written. */
  readonly own: Mark[];
  /** What the other end has written. Only known at the accepting end. */
  peers: readonly Mark[];
  /** Names its connection within the run; both ends know it. */
  connection: string;
  /** The host at the other end. */
  peer: number;
  /** The latest data that arrived. */
  data: Uint8Array;
  /** The request that the next data answers, for protocols with one request at a time. */
  answers: string | null;
}

/** The content of a request. */
interface Asked {
  readonly protocol: 'http' | 'redis' | 'postgres';
  readonly text: string;
  readonly values: readonly string[];
  readonly stream?: string;
}

/** Reports compare whole requests, and show them. */
const REQUEST_MAX = 2_000;

const trails = new WeakMap<object, Trail>();
/** What the connecting ends have written, by connection. */
const written = new Map<string, readonly Mark[]>();
/** The number of requests that a boot of a host has taken. */
const counts = new WeakMap<Guest['ports'], number>();

/** Ends the contexts of this thread. Call it only when no world is running. */
export function endTracing(): void {
  written.clear();
  current.disable();
}

export function isTraced({ ports }: Guest): boolean {
  return ports.note !== undefined;
}

/** The request that the program works on; `boot 3.1` if it acts by itself. */
export function currentRequest({ ports: { node, boot } }: Guest): string {
  return current.getStore()?.request ?? `boot ${node}.${boot}`;
}

/**
 * The request for which the program gives work to another process. Undefined: it acts by itself, or the run
 * is not recorded.
 */
export function currentCause(guest: Guest): string | undefined {
  return isTraced(guest) ? current.getStore()?.request : undefined;
}

/** In a recorded run, `work` and all that follows from it belong to this request. */
export function workOn<T>(guest: Guest, request: string, work: () => T): T {
  return isTraced(guest) ? current.run({ request, place: null }, work) : work();
}

/** In a recorded run, remembers which line of the program sends what `work` will write. */
export function sends<T>(guest: Guest, work: () => T): T {
  if (!isTraced(guest)) return work();
  return current.run({ request: currentRequest(guest), place: currentPlace(guest) }, work);
}

function currentPlace({ ports: { isTold } }: Guest): string | null {
  return isTold === true ? (lineInProgram() ?? current.getStore()?.place ?? null) : null;
}

function shownPlace(guest: Guest): string {
  return inOwnFolder(guest, currentPlace(guest) ?? '');
}

/**
 * In a recorded run, `work` is something that the program does by itself, unless it already belongs to a
 * request.
 */
export function workAlone(guest: Guest, work: () => void): void {
  if (current.getStore() !== undefined) work();
  else current.run({ request: `timer ${numberOf(guest)}`, place: null }, work);
}

/** A number for a request, or for something else that a program does. No other one in the run has it. */
function numberOf(guest: Guest): string {
  const { node, boot } = guest.ports;
  const number = (counts.get(guest.ports) ?? 0) + 1;
  counts.set(guest.ports, number);
  return `${node}.${boot}.${number}`;
}

/** Begins to follow a new socket. Null if the run is not recorded. */
export function follow(guest: Guest, socket: object): Trail | null {
  if (!isTraced(guest)) return null;
  const followed = socket as Followed;
  const trail: Trail = {
    own: [],
    peers: [],
    connection: '',
    peer: -1,
    data: new Uint8Array(),
    answers: null,
  };
  trails.set(socket, trail);
  const traced = (...args: unknown[]): boolean => {
    const request = currentRequest(guest);
    trail.own.push({ from: followed.bytesWritten, request, place: shownPlace(guest) });
    if (trail.answers !== null) {
      noteAnswer(guest, trail.answers);
      trail.answers = null;
    }
    // The program may have replaced it meanwhile, for all sockets.
    const { write } = Object.getPrototypeOf(socket) as Followed;
    return Reflect.apply(write, socket, args);
  };
  Object.defineProperty(socket, 'write', { value: traced, writable: true, configurable: true });
  return trail;
}

/** The socket uses this connection. @param isAccepted whether it is the accepting end */
export function connected(trail: Trail, { address }: Connection, isAccepted: boolean): void {
  trail.peer = address.peer;
  trail.connection = `${isAccepted ? address.peerPort : address.port} ${address.id}`;
  if (isAccepted) trail.peers = written.get(trail.connection) ?? [];
  else written.set(trail.connection, trail.own);
}

/** A server has taken an HTTP request from a socket. Runs `work` as a part of it. */
export function serve<T>(guest: Guest, socket: object, work: () => T): T {
  const trail = trails.get(socket);
  if (trail === undefined) return work();
  const request = taken(guest, socket, 'http', formatBytes(trail.data, true, REQUEST_MAX));
  trail.answers = request;
  return current.run({ request, place: null }, work);
}

/** In a recorded run, the program sends a request on this stream of HTTP/2. */
export function sendsOnStream(guest: Guest, socket: object, stream: number): void {
  const from = stream;
  trails.get(socket)?.own.push({ from, request: currentRequest(guest), place: shownPlace(guest) });
}
/** In a recorded run, the program cancels its request on this stream. */
export function cancelsOnStream(guest: Guest, socket: object, stream: number): void {
  const trail = trails.get(socket);
  if (trail !== undefined) note(guest, { kind: 'requestCancelled', stream: `${trail.connection} ${stream}` });
}
/** A server has taken a request from a stream of HTTP/2. @returns its id; null: the run is not recorded */
export function takesFromStream(
  guest: Guest,
  socket: object,
  stream: number,
  text: () => string,
): string | null {
  const trail = trails.get(socket);
  if (trail === undefined) return null;
  const asked = { text: text().slice(0, REQUEST_MAX), values: [], stream: `${trail.connection} ${stream}` };
  return takenAt(guest, socket, stream, { protocol: 'http', ...asked });
}
export function noteAnswer(guest: Guest, request: string): void {
  note(guest, { kind: 'requestAnswered', request });
}

/**
 * A server has taken a request.
 * @param left the number of bytes that have arrived after the beginning of the request
 * @returns its id
 */
function taken(
  guest: Guest,
  socket: object,
  protocol: 'http' | 'redis' | 'postgres',
  text: string,
  values: readonly string[] = [],
  left = 1,
): string {
  const at = (socket as Followed).bytesRead - left;
  return takenAt(guest, socket, at, { protocol, text, values });
}

/** @param at the place on the connection, as marks count it */
function takenAt(guest: Guest, socket: object, at: number, asked: Asked): string {
  const { peers, peer } = trails.get(socket)!;
  const request = numberOf(guest);
  const { request: cause, place } = peers.findLast(({ from }) => from <= at) ?? {
    request: `boot ${peer}`,
    place: '',
  };
  note(guest, { kind: 'requestTaken', request, cause, from: peer, place, ...asked });
  return request;
}

export function noteUse(guest: Guest, request: string, use: DataUse): void {
  note(guest, { kind: 'dataUsed', request, ...use });
}

function note({ ports }: Guest, observation: Observation): void {
  ports.note!(observation);
}

/**
 * A request has read a key or a file, and changed it if `after` is another value. Null: it does not exist.
 */
export interface DataUse {
  readonly key: string;
  readonly before: string | null;
  readonly after: string | null;
  /**
   * The program only gets the value, or replaces it whatever it was. Undefined: one step reads and changes
   * it.
   */
  readonly how?: 'read' | 'replaced' | undefined;
  /** Of a hash, if it used only these. */
  readonly fields?: readonly string[] | undefined;
  readonly isTemporary?: true;
}

/** What the program of a built-in server reports of its work. */
export interface Tracer {
  /**
   * @param left the number of bytes that have arrived after the beginning of the request.
   * @returns the request's id
   */
  take(
    socket: object,
    protocol: 'redis' | 'postgres',
    text: string,
    values: readonly string[],
    left: number,
  ): string;
  use(request: string, use: DataUse): void;
  /** The request's statement has run on this connection. */
  ran(request: string, session: string, result: Result, inTransaction: boolean): void;
  /** A key was removed, `agoUs` after its time had ended. */
  expired(key: string, value: string, agoUs: number): void;
  answer(request: string, text: string): void;
}

/** Null if the run is not recorded. */
export function makeTracer(guest: Guest): Tracer | null {
  if (!isTraced(guest)) return null;
  return {
    take: (socket, protocol, text, values, left) => taken(guest, socket, protocol, text, values, left),
    use: (request, use) => noteUse(guest, request, use),
    ran: (request, session, { done, rows }, inTransaction) =>
      note(guest, { kind: 'statementRan', request, session, done, rows, inTransaction }),
    expired: (key, value, agoUs) => note(guest, { kind: 'dataExpired', key, value, agoUs }),
    answer: (request, text) => note(guest, { kind: 'requestAnswered', request, text }),
  };
}

/** Before a program prints: a recorded run also notes for which request. */
export function printsFor(guest: Guest): void {
  const work = current.getStore();
  if (work !== undefined && isTraced(guest)) note(guest, { kind: 'workedOn', request: work.request });
}
