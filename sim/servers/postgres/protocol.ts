/** Messages between PostgreSQL and its clients, as far as the server has to read them. */

export interface Message {
  /** One letter; empty: the first message of a connection. */
  readonly type: string;
  readonly bytes: Buffer;
}

/** Splits input into messages. The first ones of a connection have no letter. */
export class MessageReader {
  #rest: Buffer = Buffer.alloc(0);
  hasStarted = false;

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
      if (this.#rest.length < length) return messages;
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

function framed(type: string, body: Buffer): Buffer {
  const head = Buffer.alloc(5, type);
  head.writeInt32BE(4 + body.length, 1);
  return Buffer.concat([head, body]);
}

export const query = (text: string): Buffer => message('Q', text);
export const sync = message('S');

/** Runs a statement without changing the client's unnamed one. */
export function statement(text: string): Buffer {
  const name = 'stormglass';
  // Zeros at the end: no types of parameters; no values, and results as text; all rows.
  const parse = framed('P', Buffer.from(`${name}\0${text}\0\0\0`));
  const bind = framed('B', Buffer.from(`\0${name}\0${'\0'.repeat(6)}`));
  const execute = framed('E', Buffer.alloc(5));
  return Buffer.concat([parse, bind, execute, message('C', `S${name}`), sync]);
}

/** @param more fields, which begin with their letters */
export function refusal(
  code: string,
  text: string,
  severity = 'FATAL',
  more: readonly string[] = [],
): Buffer {
  return message('E', `S${severity}`, `V${severity}`, `C${code}`, `M${text}`, ...more, '');
}

/** The server waits for the next statement. @param state of the transaction */
export function ready(state: string): Buffer {
  return framed('Z', Buffer.from(state));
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

/** Values of the first row, as text. */
export function firstRow(answer: readonly Message[]): readonly (string | null)[] {
  return rowsOf(answer)[0] ?? [];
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

/** The settings in a client's start message. */
export function startSettings(start: Buffer): [name: string, value: string][] {
  const words = start.subarray(8).toString().split('\0');
  const settings: [string, string][] = [];
  for (let i = 0; i + 1 < words.length && words[i] !== ''; i += 2) settings.push([words[i]!, words[i + 1]!]);
  return settings.flatMap(([name, value]): [string, string][] => {
    if (name !== 'options') return [[name, value]];
    return [...value.matchAll(/(?:-c\s*|--)([\w.]+)=((?:\\.|\S)*)/g)].map(([, option, text]) => [
      option!,
      text!.replace(/\\(.)/g, '$1'),
    ]);
  });
}
