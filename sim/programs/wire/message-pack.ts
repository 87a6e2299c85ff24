/** Finds the messages of MessagePack (https://msgpack.org) in one write or body, whatever their framing. */
import { decodeMulti, encode, ExtData, ExtensionCodec } from '@msgpack/msgpack';

export interface PackedMessage {
  /** A map, or an array that holds one. A number of 64 bits is a bigint. */
  readonly value: unknown;
  /** With its length and its tag, if it has them. */
  readonly data: Uint8Array;
  /** The bytes before it that are not its length. They may name its type, or its Raft group. */
  readonly tag: readonly number[];
}

/** The packages msgpackr and notepack.io write `undefined` as the byte 0 in an extension of type 0. */
const extensionCodec = new ExtensionCodec();
extensionCodec.register({
  type: 0,
  encode: () => null,
  decode: (data) => (data.length === 1 && data[0] === 0 ? undefined : new ExtData(0, data)),
});
const options = { useBigInt64: true, extensionCodec };

/** Reads the length before a message: the size of that prefix, and the length. */
type ReadLength = (view: DataView, at: number) => readonly [prefix: number, length: number];

const lengths: readonly ReadLength[] = [
  (view, at) => [4, view.getUint32(at)],
  (view, at) => [4, view.getUint32(at, true)],
  (view, at) => [2, view.getUint16(at)],
  // A varint, as in Protocol Buffers.
  (view, at) =>
    view.getUint8(at) < 0x80
      ? [1, view.getUint8(at)]
      : [2, (view.getUint8(at) & 0x7f) | (view.getUint8(at + 1) << 7)],
];
const rareLengths: readonly ReadLength[] = [
  (view, at) => [2, view.getUint16(at, true)],
  (view, at) => [1, view.getUint8(at)],
];
const LENGTH_MAX = 4;
const TAG_SIZES = [1, 2];
const HEAD_MAX = LENGTH_MAX + Math.max(...TAG_SIZES);

interface Framing {
  readonly readLength: ReadLength;
  /** How many bytes of a tag stand before the length, and after it. */
  readonly before: number;
  readonly after: number;
  /** How many of those the length includes. */
  readonly counted: number;
}

const plainFramings = lengths.map((readLength): Framing => ({ readLength, before: 0, after: 0, counted: 0 }));
const taggedFramings = [0, ...TAG_SIZES].flatMap((size) =>
  [...lengths, ...rareLengths].flatMap((readLength): Framing[] => [
    { readLength, before: size, after: 0, counted: 0 },
    { readLength, before: 0, after: size, counted: size },
    { readLength, before: 0, after: size, counted: 0 },
  ]),
);

/**
 * Null unless all of the bytes are such messages, with or without lengths. Almost any byte is valid alone, so
 * scalars do not count.
 */
export function messagePackIn(bytes: Uint8Array): readonly PackedMessage[] | null {
  if (!bytes.subarray(0, LENGTH_MAX + 1).some(beginsContainer)) return null;
  const values = messagesIn(bytes);
  if (values?.length === 1) return [{ value: values[0], data: bytes, tag: [] }];
  // The library does not say where a value ends.
  if (values !== null) return values.map((value) => ({ value, data: encode(value, options), tag: [] }));
  return inAnyFraming(bytes, plainFramings);
}

/**
 * The same for messages that each follow a tag of one or two bytes, or a length of a rare kind. That makes a
 * chance match more likely, so each message must also have a field with a name.
 */
export function taggedMessagePackIn(bytes: Uint8Array): readonly PackedMessage[] | null {
  if (!bytes.subarray(1, HEAD_MAX + 1).some(beginsContainer)) return null;
  const messages = inAnyFraming(bytes, taggedFramings) ?? afterTags(bytes);
  return messages?.every(({ value }) => [value].flat().some(hasNamedField)) === true ? messages : null;
}

/** The map or the array that the bytes hold. Undefined if they hold anything else. */
export function packedValueIn(bytes: Uint8Array): unknown {
  const values = beginsContainer(bytes[0] ?? 0) ? valuesIn(bytes) : null;
  return values?.length === 1 ? values[0] : undefined;
}

function inAnyFraming(bytes: Uint8Array, framings: readonly Framing[]): PackedMessage[] | null {
  for (const framing of framings) {
    const messages = framedIn(bytes, framing);
    if (messages !== null) return messages;
  }
  return null;
}

function framedIn(
  bytes: Uint8Array,
  { readLength, before, after, counted }: Framing,
): PackedMessage[] | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const messages: PackedMessage[] = [];
  for (let at = 0; at < bytes.length;) {
    if (at + before + LENGTH_MAX >= bytes.length) return null;
    const [prefix, length] = readLength(view, at + before);
    const start = at + before + prefix + after;
    const end = start + length - counted;
    const values = end <= bytes.length ? messagesIn(bytes.subarray(start, end)) : null;
    if (values?.length !== 1) return null;
    const tag = [...bytes.subarray(at, at + before), ...bytes.subarray(start - after, start)];
    messages.push({ value: values[0], data: bytes.subarray(at, end), tag });
    at = end;
  }
  return messages;
}

/** Without lengths: one message after its tag, or several whose tags are small numbers of MessagePack. */
function afterTags(bytes: Uint8Array): PackedMessage[] | null {
  for (const size of TAG_SIZES) {
    const values = messagesIn(bytes.subarray(size));
    if (values?.length === 1) return [{ value: values[0], data: bytes, tag: [...bytes.subarray(0, size)] }];
  }
  const values = beginsContainer(bytes[1] ?? 0) ? (valuesIn(bytes) ?? []) : [];
  const messages: PackedMessage[] = [];
  for (let at = 0; at < values.length; at += 2) {
    const [tag, value] = values.slice(at, at + 2);
    if (typeof tag !== 'number' || !isMessage(value)) return null;
    messages.push({ value, data: Uint8Array.from([tag, ...encode(value, options)]), tag: [tag] });
  }
  return messages.length === 0 ? null : messages;
}

function messagesIn(bytes: Uint8Array): unknown[] | null {
  // An exception costs more than all else that is done with a message.
  const values = beginsContainer(bytes[0] ?? 0) ? valuesIn(bytes) : null;
  return values?.every(isMessage) === true ? values : null;
}

function valuesIn(bytes: Uint8Array): unknown[] | null {
  try {
    return [...decodeMulti(bytes, options)];
  } catch {
    return null;
  }
}

function beginsContainer(byte: number): boolean {
  return (byte >= 0x80 && byte <= 0x9f) || (byte >= 0xdc && byte <= 0xdf);
}

function isMessage(value: unknown): boolean {
  return [value].flat().some(isMap);
}

function isMap(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

function hasNamedField(value: unknown): boolean {
  return isMap(value) && Object.keys(value).some((name) => /^[a-z_]\w*$/i.test(name));
}
