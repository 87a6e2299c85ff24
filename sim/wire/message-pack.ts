/** Finds the messages of MessagePack (https://msgpack.org) in one write or body, with or without lengths. */
import { decodeMulti, encode } from '@msgpack/msgpack';

export interface PackedMessage {
  /** A map, or an array that holds one. A number of 64 bits is a bigint. */
  readonly value: unknown;
  /** With its length, if it has one. */
  readonly data: Uint8Array;
}

const options = { useBigInt64: true };

/** Reads the length before a message: the size of that prefix, and the length. */
type Framing = (view: DataView, at: number) => readonly [prefix: number, length: number];

const framings: readonly Framing[] = [
  (view, at) => [4, view.getUint32(at)],
  (view, at) => [4, view.getUint32(at, true)],
  (view, at) => [2, view.getUint16(at)],
  // A varint, as in Protocol Buffers.
  (view, at) =>
    view.getUint8(at) < 0x80
      ? [1, view.getUint8(at)]
      : [2, (view.getUint8(at) & 0x7f) | (view.getUint8(at + 1) << 7)],
];
const PREFIX_MAX = 4;

/**
 * Null unless all of the bytes are such messages. Almost any byte is valid alone, so scalars do not count.
 */
export function messagePackIn(bytes: Uint8Array): readonly PackedMessage[] | null {
  if (!bytes.subarray(0, PREFIX_MAX + 1).some(beginsContainer)) return null;
  const values = valuesIn(bytes);
  if (values?.length === 1) return [{ value: values[0], data: bytes }];
  // The library does not say where a value ends.
  if (values !== null) return values.map((value) => ({ value, data: encode(value, options) }));
  for (const framing of framings) {
    const messages = framedIn(bytes, framing);
    if (messages !== null) return messages;
  }
  return null;
}

function framedIn(bytes: Uint8Array, framing: Framing): PackedMessage[] | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const messages: PackedMessage[] = [];
  for (let at = 0; at < bytes.length;) {
    if (at + PREFIX_MAX >= bytes.length) return null;
    const [prefix, length] = framing(view, at);
    const end = at + prefix + length;
    const values = end <= bytes.length ? valuesIn(bytes.subarray(at + prefix, end)) : null;
    if (values?.length !== 1) return null;
    messages.push({ value: values[0], data: bytes.subarray(at, end) });
    at = end;
  }
  return messages;
}

function valuesIn(bytes: Uint8Array): unknown[] | null {
  // An exception costs more than all else that is done with a message.
  if (!beginsContainer(bytes[0] ?? 0)) return null;
  try {
    const values = [...decodeMulti(bytes, options)];
    return values.every((value) => [value].flat().some(isMap)) ? values : null;
  } catch {
    return null;
  }
}

function beginsContainer(byte: number): boolean {
  return (byte >= 0x80 && byte <= 0x9f) || (byte >= 0xdc && byte <= 0xdf);
}

function isMap(value: unknown): boolean {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
