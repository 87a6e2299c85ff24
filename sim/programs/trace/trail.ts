/** Follows one socket in a recorded run: for whom it writes, what it reads, and how its connection ends. */
import type { Address } from '../../streams/connection.ts';
import type { Part } from '../wire/part.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { censusOf, type CountedSocket } from './census.ts';
import type { Conversation, Flow, Mark } from './conversation.ts';
import { conversationNamed } from './conversation.ts';
import { errorText } from './errors.ts';
import { openPromises } from './made.ts';
import type { Note, Origin } from './notes.ts';
import type { Writer } from './origins.ts';
import { currentWriter, guessOrigin, plainOrigin } from './origins.ts';
import { workOfReader } from './reading.ts';
import { statusOfHead } from './status.ts';
import { currentTimer, type RunningTimer } from './timers.ts';
import {
  bootOf,
  contexts,
  currentRequest,
  isBuiltIn,
  isRecorded,
  isTraced,
  note,
  noteAnswer,
  probeOf,
} from './tracing.ts';
import { isUntraced } from './untraced.ts';

type Method = (...args: unknown[]) => unknown;
type Change = Note<'connectionChanged'>['change'];

/** The part of a simulated socket that is followed. */
interface Followed {
  readonly bytesRead: number;
  readonly bytesWritten: number;
  readonly errored?: unknown;
  readonly destroyed: boolean;
}

const trails = new WeakMap<object, Trail>();

/** The trails of a program whose connections are open. */
const openTrails = perBoot((guest) => {
  const open = new Set<Trail>();
  guest.life.atEnd(() => open.forEach((trail) => trail.learns('exits')));
  return open;
});

/** Begins to follow a socket. Null if the run is not recorded. */
export function follow(guest: Guest, socket: object): Trail | null {
  if (!isTraced(guest)) return null;
  const trail = new Trail(guest, socket as Followed, trails.get(socket));
  trails.set(socket, trail);
  for (const method of ['write', 'end'] as const) {
    // The program may have replaced it meanwhile, for all sockets.
    const plain = (): Method => (Object.getPrototypeOf(socket) as Record<typeof method, Method>)[method];
    const traced: Method = (...args) => {
      trail.calls(method, args[0]);
      return Reflect.apply(plain(), socket, args);
    };
    let value = traced;
    // `connect` assigns the plain one, and a socket of TLS is followed before that.
    const set = (other: Method): void => void (value = other === plain() ? traced : other);
    Object.defineProperty(socket, method, { get: () => value, set, configurable: true });
  }
  return trail;
}

export function trailOf(socket: object): Trail | undefined {
  return trails.get(socket);
}

export class Trail {
  /** Null until it has a connection. A pipe has none. */
  conversation: Conversation | null = null;
  /** The host at the other end. */
  peer = -1;
  /** The latest data that arrived. */
  data: Uint8Array = new Uint8Array();
  /** The request that the next data answers, for protocols with one request at a time. */
  answers: string | null = null;
  /** The cause of the latest HTTP request on it. The rest of that exchange belongs to it. */
  exchange: string | null = null;
  readonly #guest: Guest;
  readonly #socket: Followed;
  readonly #isUntraced = isUntraced();
  #isClient = false;
  #port = 0;
  /** The bytes before this socket: TLS may begin in the middle of a connection. */
  #writtenBefore = 0;
  #readBefore = 0;
  /** Marks from before it had a connection. */
  readonly #early: Mark[];
  /** Node connects and ends later than the program asks for it. */
  readonly #opener: Writer | null;
  #ender: Writer | null = null;
  #timer: RunningTimer | undefined;
  #isOver = false;
  readonly #counted: CountedSocket | undefined;

  /** @param earlier Node tries each address of a name with a new handle, and keeps what the program wrote */
  constructor(guest: Guest, socket: Followed, earlier?: Trail) {
    this.#early = earlier === undefined ? [] : [...earlier.#unsentMarks()];
    this.#guest = guest;
    this.#socket = socket;
    this.#opener = isRecorded(guest) ? currentWriter(guest) : null;
    this.#counted = censusOf(guest)?.socket(guest, socket);
  }

  #unsentMarks(): readonly Mark[] {
    if (this.conversation === null) return this.#early;
    return this.own.written === 0 ? this.own.marks : [];
  }

  get isClient(): boolean {
    return this.#isClient;
  }
  get own(): Flow {
    return this.#isClient ? this.conversation!.ofClient : this.conversation!.ofServer;
  }
  get peers(): Flow {
    return this.#isClient ? this.conversation!.ofServer : this.conversation!.ofClient;
  }
  /** Positions in the two flows. What the socket still buffers counts as written. */
  get written(): number {
    return this.#writtenBefore + (this.#socket.bytesWritten || 0);
  }
  get read(): number {
    return this.#readBefore + this.#socket.bytesRead;
  }
  /** Whether notes tell its data. What built-in servers say to each other is their own matter. */
  get isRecorded(): boolean {
    const { conversation } = this;
    if (conversation === null || !isRecorded(this.#guest)) return false;
    return !conversation.isFromBuiltIn;
  }

  uses({ peer, peerPort, port, id }: Address, isClient: boolean): void {
    if (this.conversation !== null) return;
    const conversation = conversationNamed(this.#guest.ports, `${isClient ? port : peerPort} ${id}`);
    conversation.isUntraced ||= isClient && this.#isUntraced;
    if (conversation.isUntraced) return;
    this.conversation = conversation;
    this.peer = peer;
    this.#isClient = isClient;
    this.#port = isClient ? peerPort : port;
    this.#writtenBefore = this.own.written;
    this.#readBefore = this.peers.read;
    this.own.marks.push(...this.#early);
    this.#counted?.uses(conversation, isClient ? peer : null, this.#port);
    if (isClient && !conversation.isOpened) {
      conversation.isOpened = true;
      note(this.#guest, { kind: 'connectionOpened', connection: conversation.name, peer });
    }
    if (this.#opener === null) return;
    openTrails(this.#guest).add(this);
    if (!isClient || conversation.isBegun) return;
    conversation.isBegun = true;
    conversation.isFromBuiltIn = isBuiltIn(this.#guest);
    const { place, sender } = this.#opener;
    this.#noteChange('connects', { ...plainOrigin(this.#opener), place: place || sender });
  }

  /** The program calls a method of the socket. */
  calls(method: 'write' | 'end', data: unknown): void {
    const guest = this.#guest;
    const writer = isRecorded(guest) ? currentWriter(guest) : null;
    if (method === 'end' && this.#ender === null) [this.#ender, this.#timer] = [writer, currentTimer()];
    const marks = this.conversation === null ? this.#early : this.own.marks;
    marks.push({ from: this.written, request: currentRequest(guest), writer });
    if (this.#isClient) this.#counted?.writes();
    if (method === 'end' || this.answers === null) return;
    noteAnswer(guest, this.answers, statusOfHead(data));
    this.answers = null;
  }

  /** The program does something to its connection. */
  does(change: 'ends' | 'closes' | 'resets'): void {
    if (change !== 'ends') this.#noteClosed();
    if (this.#opener === null || this.#isOver) return;
    const ender = change === 'ends' ? this.#ender : null;
    const timer = ender === null ? currentTimer() : this.#timer;
    const { errored } = this.#socket;
    this.#noteChange(change, plainOrigin(ender ?? currentWriter(this.#guest)), {
      ...(errored != null && { error: errorText(errored) }),
      ...timer,
    });
  }

  /** Something happens to its connection. */
  learns(change: Exclude<Change, 'connects' | 'ends' | 'closes' | 'resets'>): void {
    if (this.#opener !== null)
      this.#noteChange(change, { cause: bootOf(this.#guest), place: '', within: '' });
  }

  #noteClosed(): void {
    if (this.#isClient && this.conversation !== null)
      note(this.#guest, { kind: 'connectionClosed', connection: this.conversation.name });
  }

  #noteChange(change: Change, origin: Origin, more: { error?: string } & Partial<RunningTimer> = {}): void {
    if (this.conversation === null || this.#isOver) return;
    this.#isOver = !['connects', 'connected', 'ends', 'peer-ended'].includes(change);
    if (this.#isOver) openTrails(this.#guest).delete(this);
    const about = { change, peer: this.peer, port: this.#port };
    note(this.#guest, { kind: 'connectionChanged', ...this.#end, ...about, ...origin, ...more });
  }

  get #end(): { connection: string; isClient: boolean } {
    return { connection: this.conversation!.name, isClient: this.#isClient };
  }

  /** Node gives data to the operating system. */
  writes(chunks: readonly Uint8Array[]): void {
    const { conversation } = this;
    if (conversation === null) return;
    const start = this.own.written;
    for (const { length } of chunks) this.own.written += length;
    this.showsSent(chunks);
    // A database tells its answers itself.
    if (!this.isRecorded || (!this.#isClient && conversation.isWithDatabase)) return;
    for (const { from, to, ...part } of conversation.splitter.split(this.#isClient, chunks))
      this.sends(part, start + to, this.#originOf(part, this.own.markAt(start + from)?.writer));
  }

  /** HTTP/2 calls only this, because its frames need no notes. */
  showsSent(chunks: readonly Uint8Array[]): void {
    for (const data of chunks) this.#showToProbe(true, data);
  }

  #showToProbe(isSent: boolean, data: Uint8Array): void {
    if (!this.#isClient || this.conversation === null) return;
    probeOf(this.#guest)?.traffic({
      host: this.#guest.ports.node,
      socket: this.#socket,
      connection: this.conversation.name,
      peer: this.peer,
      port: this.#port,
      isSent,
      data,
    });
  }

  #originOf({ form }: Pick<Part, 'form'>, writer: Writer | null | undefined): Origin {
    if (writer == null) return plainOrigin(currentWriter(this.#guest));
    if (form === 'body') return { ...plainOrigin(writer), place: writer.place || writer.sender };
    const { splitter, isWithDatabase, usesPromises } = this.conversation!;
    if (!this.#isClient || (form !== 'head' && !isWithDatabase && !splitter.hasHandshake))
      return plainOrigin(writer);
    const isSent = form === 'head' && writer.sender !== '';
    const { promise, ...origin } = isSent
      ? { ...plainOrigin(writer), place: writer.sender, promise: undefined }
      : guessOrigin(writer, usesPromises);
    if (form !== 'head') return origin;
    if (promise !== undefined) openPromises(this.#guest).delete(promise);
    this.exchange = origin.cause;
    this.conversation!.headStack = promise?.stack ?? writer.stack;
    return origin.within === '' ? { ...origin, ...writer.senderLines } : origin;
  }

  /** Notes a part of its flow, which ends at byte `to`. */
  sends(
    part: Omit<Part, 'from' | 'to' | 'form'> & { form: Part['form'] | 'push' },
    to: number,
    origin: Origin,
  ): void {
    note(this.#guest, { kind: 'dataSent', ...this.#end, ...part, to, ...origin });
    const { isWithDatabase, splitter } = this.conversation!;
    const isRaw = part.form === 'bytes' && !isWithDatabase && !splitter.hasHandshake;
    if (isRaw || part.form === 'message' || part.form === 'push')
      this.own.coming.push({ to, cause: origin.cause });
  }

  /** @param give hands the data to the program */
  reads(data: Uint8Array, give: () => void): void {
    const { conversation } = this;
    if (conversation === null) return give();
    const { peers } = this;
    peers.read += data.length;
    this.data = data;
    this.#showToProbe(false, data);
    if (!this.isRecorded) return give();
    const { splitter, isWithDatabase } = conversation;
    const isRaw = !isWithDatabase && splitter.protocol !== 'http' && splitter.protocol !== 'websocket';
    const text = isRaw ? { text: splitter.textOf(data, !this.#isClient) } : {};
    note(this.#guest, { kind: 'dataRead', ...this.#end, to: peers.read, ...text });
    if (isBuiltIn(this.#guest)) give();
    else contexts.run(workOfReader(this.#guest, conversation, peers, this.exchange), give);
  }
}
