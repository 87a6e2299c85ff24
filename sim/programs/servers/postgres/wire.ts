/**
 * Reads the protocol of PostgreSQL (https://www.postgresql.org/docs/current/protocol-message-formats.html):
 * queries, their values, and results.
 */

const decoder = new TextDecoder();
/** The number of rows that are shown of a result. */
const ROWS_MAX = 3;

interface Message {
  readonly type: string;
  readonly body: Uint8Array;
}

/** Null if it is something else, or not interesting: a start message, a description of columns. */
export function formatPostgres(data: Uint8Array, asks: boolean): string | null {
  const messages = messagesIn(data);
  if (messages === null) return null;
  const words = messages.flatMap((message) => (asks ? asked(message) : answered(message)));
  const rows = words.filter((one) => one.startsWith('('));
  const lines = words.filter((one) => !one.startsWith('('));
  return [...lines, ...rows.slice(0, ROWS_MAX), ...(rows.length > ROWS_MAX ? ['…'] : [])].join(' ');
}

/** A message is a letter and a length. */
function messagesIn(data: Uint8Array): readonly Message[] | null {
  const view = new DataView(data.buffer, data.byteOffset, data.byteLength);
  const found: Message[] = [];
  for (let at = 0; at + 5 <= data.length;) {
    const type = String.fromCharCode(data[at]!);
    const length = view.getInt32(at + 1);
    if (!/[A-Za-z0-9]/.test(type) || length < 4 || length > 0x1000000) return null;
    found.push({ type, body: data.subarray(at + 5, at + 1 + length) });
    at += 1 + length;
  }
  return found.length === 0 ? null : found;
}

/** A statement with the values of its parameters. */
export interface Statement {
  /** Empty unless the client has prepared it under a name. */
  readonly name: string;
  /** Null if it was prepared before. */
  readonly text: string | null;
  readonly values: readonly string[];
}

/** Null if the messages contain none. */
export function statementIn(data: Uint8Array): Statement | null {
  const messages = messagesIn(data) ?? [];
  const simple = messages.find(({ type }) => type === 'Q');
  if (simple !== undefined) return { name: '', text: textAt(simple.body, 0).text, values: [] };
  const parse = messages.find(({ type }) => type === 'P');
  const bind = messages.find(({ type }) => type === 'B');
  if (parse === undefined && bind === undefined) return null;
  const name = parse === undefined ? textAt(bind!.body, textAt(bind!.body, 0).end) : textAt(parse.body, 0);
  const text = parse === undefined ? null : textAt(parse.body, name.end).text;
  return { name: name.text, text, values: bind === undefined ? [] : boundValues(bind.body) };
}

/** The outcome of a statement, with the first rows of its result. */
export interface Result {
  /** `UPDATE 1`. Empty: it failed, or it was only prepared. */
  readonly done: string;
  readonly rows: readonly { readonly [column: string]: string }[];
}

/** More rows are not recorded. */
const RESULTS_MAX = 100;

/**
 * The result in the answer to a statement. If there are several, `done` joins them by commas, and there are
 * no rows.
 * @param columns known from an earlier answer, because a client may ask for them only once
 */
export function resultIn(
  data: Uint8Array,
  columns: readonly string[],
): Result & { readonly columns: readonly string[] } {
  const messages = messagesIn(data) ?? [];
  const of = (type: string): Uint8Array[] => messages.flatMap((one) => (one.type === type ? [one.body] : []));
  const [description] = of('T');
  const names = description === undefined ? columns : columnsIn(description);
  const done = of('C').map((body) => textAt(body, 0).text);
  const rows = done.length === 1 ? of('D').slice(0, RESULTS_MAX) : [];
  return {
    done: of('E').length > 0 ? '' : done.join(', '),
    columns: names,
    rows: rows.map((body) => {
      const values = fieldsAt(body, 0);
      return Object.fromEntries(names.flatMap((name, i) => (name === '' ? [] : [[name, values[i] ?? '']])));
    }),
  };
}

/** The names of a result's columns. Empty: its values are binary. */
function columnsIn(body: Uint8Array): string[] {
  const view = new DataView(body.buffer, body.byteOffset, body.byteLength);
  const names: string[] = [];
  for (let at = 2; names.length < view.getInt16(0);) {
    const { text, end } = textAt(body, at);
    at = end + 18;
    names.push(view.getInt16(at - 2) === 0 ? text : '');
  }
  return names;
}

/** The results of statements: their rows, and `UPDATE 1`. */
export function formatAnswer(data: Uint8Array): string {
  return (messagesIn(data) ?? []).flatMap(answered).join(' ');
}

/** A message of the type `NotificationResponse`: its channel and its payload. */
export function formatNotification(message: Uint8Array): string {
  const channel = textAt(message, 9);
  return `NOTIFY ${channel.text} ${textAt(message, channel.end).text}`.trim();
}

/** Whether a client begins with these bytes: a length, then the version or a request for encryption. */
export function isStartOfPostgres(data: Uint8Array): boolean {
  if (data.length < 8) return false;
  const view = new DataView(data.buffer, data.byteOffset, data.byteLength);
  return view.getInt32(0) === data.length && [3, 1234].includes(view.getInt16(4));
}

function asked({ type, body }: Message): string[] {
  if (type === 'Q') return [textAt(body, 0).text];
  if (type === 'P') return [textAt(body, textAt(body, 0).end).text];
  if (type !== 'B') return [];
  const values = boundValues(body);
  return values.length === 0 ? [] : [`[${values.join(', ')}]`];
}

function boundValues(body: Uint8Array): string[] {
  const view = new DataView(body.buffer, body.byteOffset, body.byteLength);
  const formatsAt = textAt(body, textAt(body, 0).end).end;
  if (formatsAt + 2 > body.length) return [];
  return fieldsAt(body, formatsAt + 2 + 2 * view.getUint16(formatsAt));
}

function answered({ type, body }: Message): string[] {
  if (type === 'D') return [`(${fieldsAt(body, 0).join(', ')})`];
  if (type === 'C') return [textAt(body, 0).text];
  if (type !== 'E') return [];
  const fields = decoder.decode(body).split('\0');
  return [`error ${fields.find((field) => field.startsWith('M'))?.slice(1) ?? ''}`];
}

/** A count, then each value with its length. */
function fieldsAt(body: Uint8Array, start: number): string[] {
  const view = new DataView(body.buffer, body.byteOffset, body.byteLength);
  const values: string[] = [];
  if (start + 2 > body.length) return values;
  const count = view.getInt16(start);
  for (let i = 0, at = start + 2; i < count && at + 4 <= body.length; i += 1) {
    const length = view.getInt32(at);
    values.push(length < 0 ? 'null' : decoder.decode(body.subarray(at + 4, at + 4 + length)));
    at += 4 + Math.max(0, length);
  }
  return values;
}

/** A zero-terminated string, and the position after it. */
function textAt(body: Uint8Array, start: number): { readonly text: string; readonly end: number } {
  const zero = body.indexOf(0, start);
  const end = zero < 0 ? body.length : zero;
  return { text: decoder.decode(body.subarray(start, end)), end: end + 1 };
}
