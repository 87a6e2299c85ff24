/** Reads the body of a request as JSON, and writes it again: JSON itself, a form, or a message of gRPC. */
import type { Json } from '../../../../core/observe-requests.ts';
import { jsonIn } from '../../../../core/text/plain-data.ts';
import type { HttpRequest } from '../plan/trial.ts';

/** A body has one character for each byte. */
interface BodyFormat {
  /** Null: the body does not have this format. */
  read(body: string): Json;
  write(value: Json): string;
}

const json: BodyFormat = {
  read: (body) => (jsonIn(Buffer.from(body, 'latin1').toString()) ?? null) as Json,
  write: (value) => Buffer.from(JSON.stringify(value)).toString('latin1'),
};

const form: BodyFormat = {
  read(body) {
    const pairs = [...new URLSearchParams(body)];
    const fields = Object.fromEntries(pairs);
    return Object.keys(fields).length === pairs.length ? fields : null;
  },
  write: (value) => String(new URLSearchParams(value as Record<string, string>)),
};

/** A message follows a byte that says whether it is compressed, and four with its length. */
const PREFIX = 5;
const VARINT = 0;
const WITH_LENGTH = 2;

/** Protocol Buffers send no names, so a field is named by its number. Only numbers and bytes are read. */
const grpc: BodyFormat = {
  read(body) {
    const bytes = Buffer.from(body, 'latin1');
    if (bytes.length < PREFIX || bytes[0] !== 0 || bytes.readUInt32BE(1) !== bytes.length - PREFIX)
      return null;
    const message = body.slice(PREFIX);
    return message.startsWith('{') ? { json: json.read(message) } : fieldsOfMessage(bytes.subarray(PREFIX));
  },
  write(value) {
    const fields = value as { readonly [name: string]: Json };
    const message =
      'json' in fields ? json.write(fields['json']) : Object.entries(fields).map(fieldBytes).join('');
    const prefix = Buffer.alloc(PREFIX);
    prefix.writeUInt32BE(message.length, 1);
    return prefix.toString('latin1') + message;
  },
};

/** Null: a body that no trial changes, such as an upload. */
export function bodyFormatOf({ headers }: HttpRequest): BodyFormat | null {
  const type = headers.find(([name]) => name === 'content-type')?.[1] ?? '';
  if (type.includes('grpc')) return grpc;
  if (type.includes('x-www-form-urlencoded')) return form;
  return type.startsWith('multipart/') ? null : json;
}

function fieldsOfMessage(bytes: Buffer): Json {
  const fields: { [name: string]: Json } = {};
  let at = 0;
  const varint = (): number => {
    let value = 0;
    for (let factor = 1; at < bytes.length; factor *= 0x80) {
      const byte = bytes.readUInt8(at);
      at += 1;
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) break;
    }
    return value;
  };
  while (at < bytes.length) {
    const tag = varint();
    const value = varint();
    const name = `#${tag >>> 3}`;
    const type = tag & 7;
    if (name in fields || (type !== VARINT && type !== WITH_LENGTH) || !Number.isSafeInteger(value))
      return null;
    fields[name] = type === VARINT ? value : bytes.toString('latin1', at, (at += value));
  }
  return fields;
}

function fieldBytes([name, value]: readonly [string, Json]): string {
  const varint = (number: number): string =>
    number < 0x80
      ? String.fromCharCode(number)
      : String.fromCharCode((number % 0x80) | 0x80) + varint(Math.floor(number / 0x80));
  const tag = Number(name.slice(1)) << 3;
  if (typeof value === 'number') return varint(tag | VARINT) + varint(value);
  return varint(tag | WITH_LENGTH) + varint(String(value).length) + String(value);
}
