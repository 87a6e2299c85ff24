/** A connection to PostgreSQL, on a socket of the program. Its methods reject with a `Failure`. */
import type { Socket } from 'node:net';
import type { Message } from '../../wire/postgres-messages.ts';
import {
  errorField,
  framed,
  message,
  MessageReader,
  query,
  startMessage,
} from '../../wire/postgres-messages.ts';
import type { Guest } from '../../program/guest.ts';
import { closed, refusedLogin, socketTimeout, unreachable, type Failure } from './failure.ts';
import { answerLogin } from './password.ts';
import type { Settings } from './settings.ts';
import { withLimit } from './time-limit.ts';

/** All messages up to `ReadyForQuery`, or up to an error that ends the session. */
export type Answer = readonly Message[];

interface Waiting {
  readonly answer: Message[];
  readonly resolve: (answer: Answer) => void;
  readonly reject: (failure: Failure) => void;
}

export class Connection {
  readonly #guest: Guest;
  readonly #settings: Settings;
  readonly #socket: Socket;
  readonly #waiting: Waiting[] = [];
  #isClosed = false;

  constructor(guest: Guest, settings: Settings) {
    const { host, port } = settings;
    const reader = new MessageReader();
    reader.hasStarted = true;
    let hasConnected = false;
    const lost = (): void => this.destroy(hasConnected ? closed() : unreachable(host, port));
    this.#guest = guest;
    this.#settings = settings;
    this.#socket = guest
      .builtin('net')
      .connect({ host, port, noDelay: true })
      .on('connect', () => (hasConnected = true))
      .on('data', (data: Buffer) => reader.read(data).forEach((one) => this.#receive(one)))
      .on('error', lost)
      .on('end', lost);
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  async logIn(): Promise<void> {
    const { host, port, start, connectMs } = this.#settings;
    const expired = (): void => this.destroy(unreachable(host, port));
    const answer = await withLimit(this.#guest, connectMs, this.#send(startMessage(start)), expired);
    if (errorField(answer, 'C') !== '') throw refusedLogin(errorField(answer, 'C'), errorField(answer, 'M'));
  }

  /** @param types of the values; 0 or none: the server infers it */
  run(sql: string, values: readonly (string | null)[], types: readonly number[]): Promise<Answer> {
    const fields = values.flatMap((one) =>
      one === null ? [int(4, -1)] : [int(4, Buffer.byteLength(one)), Buffer.from(one)],
    );
    // The zeros stand for an unnamed statement and portal, for values as text, and for all rows.
    const parse = [Buffer.from(`\0${sql}\0`), int(2, types.length), ...types.map((type) => int(4, type))];
    const bind = [Buffer.alloc(4), int(2, values.length), ...fields, Buffer.alloc(2)];
    return this.#ask(
      Buffer.concat([
        framed('P', Buffer.concat(parse)),
        framed('B', Buffer.concat(bind)),
        message('D', 'P'),
        framed('E', Buffer.alloc(5)),
        message('S'),
      ]),
    );
  }

  command(sql: string): Promise<Answer> {
    return this.#ask(query(sql));
  }

  /** A round trip without a statement, which would count as a step of the program. */
  ping(): Promise<Answer> {
    return this.#ask(message('S'));
  }

  close(): void {
    if (!this.#isClosed) this.#socket.end(message('X'));
    this.#isClosed = true;
  }

  destroy(failure: Failure): void {
    this.#isClosed = true;
    this.#socket.destroy();
    for (const { reject } of this.#waiting.splice(0)) reject(failure);
  }

  #ask(bytes: Buffer): Promise<Answer> {
    const { socketMs } = this.#settings;
    return withLimit(this.#guest, socketMs, this.#send(bytes), () => this.destroy(socketTimeout(socketMs)));
  }

  #send(bytes: Buffer): Promise<Answer> {
    if (this.#isClosed) return Promise.reject(closed());
    this.#socket.ref().write(bytes);
    return new Promise((resolve, reject) => this.#waiting.push({ answer: [], resolve, reject }));
  }

  #receive(one: Message): void {
    const { start, password } = this.#settings;
    const reply = one.type === 'R' ? answerLogin(one.bytes, start.user, password) : null;
    if (reply !== null) this.#socket.write(reply);
    this.#waiting[0]?.answer.push(one);
    const isFatal = errorField([one], 'V') === 'FATAL';
    if (one.type !== 'Z' && !isFatal) return;
    const first = this.#waiting.shift();
    first?.resolve(first.answer);
    if (isFatal) this.destroy(closed());
    // Node does not know the sockets of an addon, so they keep no process alive.
    else if (this.#waiting.length === 0) this.#socket.unref();
  }
}

function int(size: 2 | 4, value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes.subarray(4 - size);
}
