/** Messages between PostgreSQL and its clients. */

export interface Message {
  /** One letter; empty: the first message of a connection. */
  readonly type: string;
  readonly bytes: Buffer;
}

/** As `MAX_STARTUP_PACKET_LENGTH`. */
const START_BYTES_MAX = 10_000;

/** Splits input into messages. The first ones of a connection have no letter. */
export class MessageReader {
  #rest: Buffer = Buffer.alloc(0);
  hasStarted = false;
  /** Whether a message had an impossible length. Nothing after it is read. */
  isBroken = false;

  /** The number of bytes of a message that is not complete. */
  get left(): number {
    return this.#rest.length;
  }

  read(data: Buffer): Message[] {
    this.#rest = this.#rest.length === 0 ? data : Buffer.concat([this.#rest, data]);
    const messages: Message[] = [];
    for (;;) {
      const start = this.hasStarted ? 1 : 0;
      if (this.#rest.length < start + 4) return messages;
      const length = start + this.#rest.readInt32BE(start);
      this.isBroken = this.hasStarted ? length < 5 : length < 8 || length > START_BYTES_MAX;
      if (this.isBroken || this.#rest.length < length) return messages;
      const bytes = this.#rest.subarray(0, length);
      this.#rest = this.#rest.subarray(length);
      if (!this.hasStarted) this.hasStarted = bytes.readInt32BE(4) >> 16 === 3;
      messages.push({ type: start === 0 ? '' : String.fromCharCode(bytes[0]!), bytes });
    }
  }
}

export function messagesOf(answer: Uint8Array): Message[] {
  const reader = new MessageReader();
  reader.hasStarted = true;
  return reader.read(Buffer.from(answer.buffer, answer.byteOffset, answer.length));
}

export function message(type: string, ...texts: string[]): Buffer {
  return framed(type, Buffer.from(texts.map((text) => `${text}\0`).join('')));
}

export function framed(type: string, body: Buffer): Buffer {
  const head = Buffer.alloc(5, type || 0);
  head.writeInt32BE(4 + body.length, 1);
  return Buffer.concat([head, body]);
}

export const query = (text: string): Buffer => message('Q', text);

export function startMessage(settings: { readonly [name: string]: string }): Buffer {
  const version = Buffer.of(0, 3, 0, 0);
  const body = Buffer.from([...Object.entries(settings).flat(), '', ''].join('\0'));
  return framed('', Buffer.concat([version, body])).subarray(1);
}

/** The state of the transaction after an answer: `I` none, `T` open, `E` failed. */
export function stateAfter(answer: readonly Message[], before: string): string {
  const ready = answer.findLast(({ type }) => type === 'Z');
  return ready === undefined ? before : String.fromCharCode(ready.bytes[5]!);
}

/** A field of an error, by its letter. */
export function errorField(answer: readonly Message[], letter: string): string {
  const error = answer.find(({ type }) => type === 'E');
  const fields = error?.bytes.subarray(5).toString().split('\0') ?? [];
  return fields.find((field) => field.startsWith(letter))?.slice(1) ?? '';
}

/** The values of all rows, as text. */
export function rowsOf(answer: readonly Message[]): (string | null)[][] {
  return answer.filter(({ type }) => type === 'D').map(({ bytes }) => valuesOf(bytes));
}

function valuesOf(row: Buffer): (string | null)[] {
  const values: (string | null)[] = [];
  for (let i = 0, at = 7; i < row.readInt16BE(5); i += 1) {
    const length = row.readInt32BE(at);
    at += 4;
    values.push(length < 0 ? null : row.toString('utf8', at, at + length));
    at += Math.max(0, length);
  }
  return values;
}
