/**
 * Messages of gRPC in readable form: `{"R7", 66, {"Ann"}}`. Protocol Buffers send no names, so these are the
 * values of the fields, in their order. As with `protoc --decode_raw`, the types are a guess
 * (protobuf.dev/programming-guides/encoding).
 */
import type { Buffer } from 'node:buffer';
import { isUtf8 } from 'node:buffer';

/** Each message follows a byte that says whether it is compressed, and four with its length. */
const PREFIX = 5;
const [VARINT, FIXED_64, WITH_LENGTH, FIXED_32] = [0, 1, 2, 5];
const VARINT_BYTES_MAX = 10;
const DEPTH_MAX = 8;

/** Null: the data is not a row of whole messages. */
export function formatGrpc(data: Buffer): string | null {
  const messages: string[] = [];
  for (let at = 0; at < data.length;) {
    if (at + PREFIX > data.length || data[at]! > 1) return null;
    const end = at + PREFIX + data.readUInt32BE(at + 1);
    if (end > data.length) return null;
    const body = data.subarray(at + PREFIX, end);
    // A service may use another encoding, such as JSON.
    const words = data[at] === 1 ? null : (formatMessage(body, 0) ?? textOf(body));
    messages.push(words ?? `(${body.length} bytes)`);
    at = end;
  }
  return messages.join(' ');
}

/** A part of a message, and where it ends. Null: the bytes hold none. */
type Read<T> = readonly [value: T, end: number] | null;

function formatMessage(bytes: Buffer, depth: number): string | null {
  const values: string[] = [];
  for (let at = 0; at < bytes.length;) {
    const tag = varintAt(bytes, at);
    // Fields count from 1.
    const value = tag === null || tag[0] < 8n ? null : valueAt(bytes, tag[1], Number(tag[0] & 7n), depth);
    if (value === null) return null;
    values.push(value[0]);
    at = value[1];
  }
  return `{${values.join(', ')}}`;
}

function valueAt(bytes: Buffer, at: number, type: number, depth: number): Read<string> {
  const left = bytes.length - at;
  if (type === FIXED_64) return left < 8 ? null : [String(bytes.readDoubleLE(at)), at + 8];
  if (type === FIXED_32)
    return left < 4 ? null : [String(Number(bytes.readFloatLE(at).toPrecision(7))), at + 4];
  const number = type === VARINT || type === WITH_LENGTH ? varintAt(bytes, at) : null;
  if (number === null) return null;
  const [value, from] = number;
  if (type === VARINT) return [String(BigInt.asIntN(64, value)), from];
  const end = from + Number(value);
  return end > bytes.length ? null : [formatInner(bytes.subarray(from, end), depth), end];
}

/** A text, a message, or other bytes. */
function formatInner(bytes: Buffer, depth: number): string {
  const text = textOf(bytes);
  if (text !== null) return `"${text}"`;
  return (depth < DEPTH_MAX ? formatMessage(bytes, depth + 1) : null) ?? `(${bytes.length} bytes)`;
}

function textOf(bytes: Buffer): string | null {
  // Most messages begin with a tag that is the code of a tab or a line break.
  const isPrintable = bytes.every((byte, at) => byte >= 0x20 || (at > 1 && (byte === 9 || byte === 10)));
  return isPrintable && isUtf8(bytes) ? bytes.toString() : null;
}

export function varintAt(bytes: Uint8Array, from: number): Read<bigint> {
  let value = 0n;
  for (let at = from; at < Math.min(bytes.length, from + VARINT_BYTES_MAX); at += 1) {
    value |= BigInt(bytes[at]! & 0x7f) << BigInt(7 * (at - from));
    if (bytes[at]! < 0x80) return [value, at + 1];
  }
  return null;
}
