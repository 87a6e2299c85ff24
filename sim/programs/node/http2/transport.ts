/**
 * Carries the frames of an HTTP/2 session over its socket. As in Node, all that is ready is written together,
 * in the next round of the event loop, and waits while the socket has not taken the last write.
 */
import type { Guest } from '../../program/guest.ts';
import { handlerResponds } from '../../trace/handlers.ts';
import { readsFrames, sendsFrames } from '../../trace/requests.ts';
import { noteAnswer } from '../../trace/tracing.ts';
import type { Request } from '../handles/handle.ts';
import type { Stream } from '../handles/stream.ts';
import type { Calls } from './calls.ts';
import type { Connection } from './connection.ts';
import { Receiver } from './receiver.ts';
import { Sender } from './sender.ts';
import type { Http2Stream } from './stream.ts';

/** The session, which tells the program. */
interface Owner {
  readonly guest: Guest;
  readonly calls: Calls;
  /** Runs a callback in the session's asynchronous context. */
  readonly inContext: (callback: () => void) => void;
  failed(error: number): void;
  /** All is sent and received that was still to come when the program closed the session. */
  finished(): void;
  /** The last frame was written, so the program may close the socket. */
  done(): void;
}

export class Transport {
  readonly sender: Sender;
  readonly receiver: Receiver;
  readonly #owner: Owner;
  #socket: Stream | null = null;
  /** The socket is one that the program has written in JavaScript, so its events come from the program. */
  #isOfProgram = false;
  /** The data that is being handled. */
  received: Uint8Array | null = null;
  #isScheduled = false;
  /** From the beginning of a write until its end. Some sockets take a while for it. */
  #isSending = false;
  #isWriting = false;
  #writes = 0;
  #hasStoppedReading = false;
  #isClosing = false;
  #isClosed = false;
  /**
   * The current write completes these writes of streams, and, in a recorded run, requests that it answers.
   */
  #completed: (readonly [Request, Http2Stream])[] = [];
  #answered: (readonly [request: string, status: number | undefined])[] = [];
  /** Streams to reset after it. */
  #resets: Http2Stream[] = [];

  constructor(connection: Connection, owner: Owner) {
    this.sender = new Sender(connection);
    this.receiver = new Receiver(connection, this.sender);
    this.#owner = owner;
  }

  get isClosing(): boolean {
    return this.#isClosing;
  }
  get isBusy(): boolean {
    return this.sender.wantsToSend || this.receiver.wantsToReceive;
  }
  get writes(): number {
    return this.#writes;
  }

  /* Receiving. */

  use(socket: Stream): void {
    this.#socket = socket;
    this.#isOfProgram = 'onreadstart' in socket;
    socket.readBy((data) => this.#fromSocket(() => this.receive(data)));
  }
  #fromSocket(work: () => void): void {
    if (this.#isOfProgram) work();
    else this.#owner.calls.fromLoop(work);
  }
  receive(data: Uint8Array): void {
    if (this.#isClosed) return;
    readsFrames(this.#owner.guest, this.#socket?.trail ?? null, data);
    let error: number;
    this.received = data;
    try {
      error = this.receiver.receive(data);
    } finally {
      this.received = null;
    }
    if (error !== 0) return this.#owner.failed(error);
    this.#send();
    this.#stopReading();
    this.schedule();
  }
  #stopReading(): void {
    if (this.#hasStoppedReading || this.#isClosing || this.receiver.wantsToReceive) return;
    this.#hasStoppedReading = true;
    this.#socket?.readStop();
  }
  #readAgain(): void {
    this.#hasStoppedReading = false;
    this.#socket?.readStart();
  }

  /* Sending. */

  /** Sends what is ready in the next round of the event loop. */
  schedule(): void {
    if (this.#isScheduled || this.received !== null || this.#isClosed || !this.sender.wantsToSend) return;
    this.#isScheduled = true;
    this.later(() => this.#isScheduled && this.#send());
  }
  later(callback: () => void): void {
    this.#owner.guest.immediate(() => this.#owner.inContext(callback));
  }

  /** @returns false: the socket has not taken the last write yet */
  #send(): boolean {
    if (this.#isClosed) return true;
    this.#isScheduled = false;
    if (this.#isSending) return false;
    this.#isSending = true;
    const chunks: Uint8Array[] = [];
    for (let frame = this.sender.next(); frame !== null; frame = this.sender.next()) chunks.push(...frame);
    if (chunks.length === 0 || this.#socket === null) this.#sent();
    else this.#write(this.#socket, chunks);
    return true;
  }
  #write(socket: Stream, chunks: readonly Uint8Array[]): void {
    for (const [request, status] of this.#answered.splice(0)) {
      noteAnswer(this.#owner.guest, request, status);
      handlerResponds(this.#owner.guest, request);
    }
    this.#writes += 1;
    this.#isWriting = true;
    socket.bytesWritten += chunks.reduce((sum, { length }) => sum + length, 0);
    socket.trail?.showsSent(chunks);
    socket.tap?.writes(chunks, null);
    sendsFrames(this.#owner.guest, socket.trail, chunks);
    const oncomplete = (): void => this.#fromSocket(() => this.#wrote());
    if (socket.put({ oncomplete }, chunks) !== null) {
      this.#isWriting = false;
      this.#sent();
      this.#owner.finished();
    }
    this.#stopReading();
  }
  /** The socket has taken a write, which took a while. */
  #wrote(): void {
    this.#owner.finished();
    this.#isWriting = false;
    this.#sent();
    if (this.#isClosed) return this.#done();
    if (this.#hasStoppedReading && !this.#isWriting && this.receiver.wantsToReceive) this.#readAgain();
    this.schedule();
  }
  #sent(): void {
    this.#isSending = false;
    for (const [request, stream] of this.#completed.splice(0)) stream.complete(request, 0);
    const resets = this.#resets.splice(0);
    if (resets.length === 0) return;
    this.#send();
    for (const stream of resets) if (!stream.isDestroyed) stream.sendReset();
  }

  /** The program writes to this stream. */
  writesOn(id: number): void {
    this.#socket?.tap?.writesOnStream(id, this.#socket.trail);
  }
  /** The current write contains the end of this one. */
  completes(request: Request, stream: Http2Stream): void {
    this.#completed.push([request, stream]);
  }
  /** In a recorded run: the next write answers this request. */
  answers(request: string, status: number | undefined): void {
    this.#answered.push([request, status]);
  }
  /** Resets a stream. What it has written is sent first, if the socket takes it. */
  resets(stream: Http2Stream): void {
    if (this.#send()) stream.sendReset();
    else this.#resets.push(stream);
  }
  /** The stream ends now, so its reset does not wait. */
  forgets(stream: Http2Stream): void {
    const at = this.#resets.indexOf(stream);
    if (at < 0) return;
    this.#resets.splice(at, 1);
    stream.sendReset();
  }

  /* Its end. */

  close(code: number, isSocketClosed: boolean): void {
    this.#isClosing = true;
    this.#hasStoppedReading = true;
    this.#socket?.readStop();
    if (isSocketClosed) this.#socket?.readBy(null);
    else {
      this.sender.end(code);
      this.#send();
    }
    this.#isClosed = true;
    if (!this.#isWriting) this.#done();
  }
  /** The program closes the socket now, and reads until the other end does so, too. */
  #done(): void {
    this.#owner.done();
    this.#readAgain();
  }
}
