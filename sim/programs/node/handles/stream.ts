/**
 * The base of all streams of the operating system, as Node's library sees them: sockets, TLS over them, and
 * streams of JavaScript.
 */
import { Buffer } from 'node:buffer';
import { nodeError } from '../../errors/errors.ts';
import type { Trail } from '../../trace/trail.ts';
import type { SocketTap } from '../../trace/wiretap.ts';
import type { Request } from './handle.ts';
import { Handle } from './handle.ts';
import { takeJoined } from './joined.ts';

/** Data, or a number: the end of the stream, or an error. */
export type Arrival = Uint8Array | number;

type Written = Request | number;

/** Node's own, from before programs ran: nobody sees the memory around these bytes. */
const bytesOf: (text: string, encoding?: BufferEncoding) => Buffer = Buffer.from.bind(Buffer);

export abstract class Stream extends Handle {
  /** The trail holds what a recorded run knows of the stream's socket. */
  trail: Trail | null = null;
  /** Set if somebody listens to the messages on it. */
  tap: SocketTap | null = null;
  reading = false;
  onread: ((bytes: ArrayBuffer | undefined) => Uint8Array | undefined) | undefined;
  /** Reads what arrives in place of the program. */
  #heir: ((what: Arrival) => void) | null = null;
  /** … and this only reads the data. */
  #reader: ((data: Uint8Array) => void) | null = null;
  bytesRead = 0;
  bytesWritten = 0;
  readonly isStreamBase = true;
  protected isReading = false;
  /** Whether one read may take the data of several arrivals. */
  protected readonly joinsData: boolean = false;
  /** These data have arrived, and have not been read. */
  #arrived: Arrival[] = [];
  /** The program's own buffer (`onread`), if it gave one. */
  #buffer: Uint8Array | null = null;

  /**
   * Sends data.
   * @param sent a handle that goes with it to another process
   * @returns the number of an error; 0: none; null: the request completes later
   */
  abstract put(request: Request, chunks: readonly Uint8Array[], sent?: object | null): number | null;
  /** The program has read this much. */
  protected took(_length: number): void {}
  protected startsReading(): void {}
  protected stopsReading(): void {}
  abstract shutdown(request: Request): number;
  /** Packages call it so that no output is lost at the end of a process. */
  setBlocking(): number {
    return 0;
  }

  /* Reading. */

  /** TLS takes over this stream. */
  protected static takeOver(from: Stream, to: Stream, listener: (what: Arrival) => void): void {
    from.#heir = listener;
    to.isReading = from.isReading;
    to.tap = from.tap;
    from.tap = null;
  }
  /**
   * HTTP/2 reads the data of this stream. The program still learns of its end, and of errors. Null: the
   * program reads again.
   */
  readBy(reader: ((data: Uint8Array) => void) | null): void {
    this.#reader = reader;
  }

  protected arrives(what: Arrival): void {
    this.#arrived.push(what);
    this.#read();
  }

  /** Removes what the program has not read. */
  protected takeUnread(): readonly Arrival[] {
    return this.#arrived.splice(0);
  }

  /** Gives the program what has arrived, while it reads. */
  #read(): void {
    while (this.isReading && !this.isClosed && this.#arrived.length > 0) {
      const what = this.#next();
      const isData = typeof what !== 'number';
      if (isData) {
        this.took(what.length);
        this.bytesRead += what.length;
        this.tap?.reads(what.length);
      }
      // As libuv does. A reset after the end of the stream is only seen by a write.
      else this.isReading = false;
      if (this.#heir !== null) this.#heir(what);
      else if (!isData) this.notifyRead(what);
      else if (this.#reader !== null) this.#reader(what);
      else if (this.trail === null) this.#give(what);
      else this.trail.reads(what, () => this.#give(what));
    }
  }
  protected takeNext(arrivals: Arrival[]): Arrival {
    return this.joinsData ? takeJoined(arrivals) : arrivals.shift()!;
  }
  /** A program with a buffer of its own gets no more than fits into it. */
  #next(): Arrival {
    const room = this.#buffer?.length ?? Infinity;
    if (room === 0) return this.around.code('ENOBUFS');
    const what = this.takeNext(this.#arrived);
    if (typeof what === 'number' || what.length <= room) return what;
    this.#arrived.unshift(what.subarray(room));
    return what.subarray(0, room);
  }
  #give(data: Uint8Array): void {
    const buffer = this.#buffer;
    // Copied, because programs may write into the buffer, and the network may deliver it twice.
    if (buffer === null) this.notifyRead(data.length, new Uint8Array(data).buffer);
    else {
      buffer.set(data);
      // The program may give another buffer for the next data.
      this.#buffer = this.notifyRead(data.length) ?? buffer;
    }
  }
  /** Calls the program. @param result the length of the data, or the number of an error */
  protected notifyRead(result: number, bytes?: ArrayBuffer): Uint8Array | undefined {
    const { state, fields } = this.around;
    state[fields.kArrayBufferOffset] = 0;
    state[fields.kReadBytesOrError] = result;
    return this.onread?.(bytes);
  }
  readStart(): number {
    if (this.isReading) return 0;
    this.isReading = true;
    this.startsReading();
    if (this.#arrived.length > 0) this.soon(() => this.#read());
    return 0;
  }
  readStop(): number {
    this.isReading = false;
    this.stopsReading();
    return 0;
  }
  useUserBuffer(buffer: Uint8Array): void {
    this.#buffer = buffer;
  }

  /* Writing. */

  /**
   * @param given the channel to a child process brings its own request, and other streams none
   * @returns the number of an error, or 0. Without `given`: a new request, unless the write has succeeded
   */
  #write(given: Request | null, chunks: readonly Uint8Array[], sent?: object | null): Written {
    const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    this.bytesWritten += length;
    this.trail?.writes(chunks);
    this.tap?.writes(chunks, this.trail);
    const request = given ?? newWriteRequest();
    const error = this.put(request, chunks, sent);
    const { state, fields } = this.around;
    state[fields.kBytesWritten] = length;
    state[fields.kLastWriteWasAsync] = error === null ? 1 : 0;
    state[fields.kLastWriteErr] = error ?? 0;
    return given === null && error !== 0 ? request : (error ?? 0);
  }
  writeBuffer(request: Request | null, chunk: Uint8Array, sent?: object | null): Written {
    if (!ArrayBuffer.isView(chunk))
      throw nodeError('ERR_INVALID_ARG_TYPE', 'Second argument must be a buffer', TypeError);
    return this.#write(request, [copied(chunk)], sent);
  }
  /** @param chunks buffers, or each followed by its encoding */
  writev(request: Request | null, chunks: readonly (Uint8Array | string)[], areBuffers: boolean): Written {
    const step = areBuffers ? 1 : 2;
    const all: Uint8Array[] = [];
    for (let i = 0; i < chunks.length; i += step) {
      const chunk = chunks[i]!;
      all.push(typeof chunk === 'string' ? bytesOf(chunk, chunks[i + 1] as BufferEncoding) : copied(chunk));
    }
    return this.#write(request, all);
  }
  writeUtf8String(request: Request | null, text: string, sent?: object | null): Written {
    return this.#write(request, [bytesOf(text)], sent);
  }
  writeAsciiString(request: Request | null, text: string): Written {
    return this.#write(request, [bytesOf(text, 'latin1')]);
  }
  writeLatin1String(request: Request | null, text: string): Written {
    return this.#write(request, [bytesOf(text, 'latin1')]);
  }
  writeUcs2String(request: Request | null, text: string): Written {
    return this.#write(request, [bytesOf(text, 'utf16le')]);
  }
}

/** The write may end before Node's library has set `oncomplete`. It then finds the status in the request. */
function newWriteRequest(): Request {
  const request: Request & { writeStatus: number | null } = {
    writeStatus: null,
    oncomplete: (status) => void (request.writeStatus = status),
  };
  return request;
}

/** The program may reuse the buffer as soon as the callback runs. */
function copied(chunk: Uint8Array): Uint8Array {
  return new Uint8Array(chunk);
}
