/**
 * Decides whether two commands are only two forms of one. A replica may hold a command as it was made, as it
 * came out of a message, or as it was read from a log on disk. So `{ value: undefined }` comes back as
 * `{ value: null }` from MessagePack, and as `{}` from JSON.
 *
 * No single text can stand for all forms: `1n` may come back as `1` or as `"1"`, and yet those two differ.
 */
import type { CommandFacts } from '../../../core/observe-notes.ts';
import { BYTES, FORMS, OPAQUE } from '../../../core/text/exact-command.ts';
import { isObject, isRecord, jsonIn } from '../../../core/text/plain-data.ts';
import type { WatchContext } from '../../property.ts';

/** The first place in which two commands differ, such as `args.0.value`, and what each has there as JSON. */
export interface Difference {
  readonly path: string;
  readonly values: readonly [string, string];
}

/** Null if the two are forms of one command. */
export type DifferenceOf = (one: CommandFacts, other: CommandFacts) => Difference | null;

type IsSame = (a: unknown, b: unknown, parentOfA?: object, parentOfB?: object) => boolean;

/** Whether an encoding may have turned the value `given` into `decoded`, which is a field of `parent`. */
type MayBecome = (given: unknown, decoded: unknown, parent: object) => boolean;

const utf8 = new TextEncoder();

/** Whether a round trip through JSON, MessagePack or Socket.IO can explain all that differs between them. */
export function isSameCommand(one: CommandFacts, other: CommandFacts): boolean {
  return compare(one, other, () => false) === null;
}

/** These also allow for what Protocol Buffers do to a command, if the run's messages may be in those. */
export function comparisonsIn({ programs }: WatchContext): Record<'inNotes' | 'inMessages', DifferenceOf> {
  const uses = (encoding: 'gRPC' | 'unknown'): boolean => programs?.usesEncoding?.(encoding) === true;
  const inMessages: MayBecome = (given, decoded) => given === null && uses('unknown') && isDefault(decoded);
  // Stormglass decodes all messages of gRPC alike, but a leader notes a command before it is encoded.
  const inNotes: MayBecome = (...values) => (uses('gRPC') ? protobufMayMake : inMessages)(...values);
  return {
    inNotes: (one, other) => compare(one, other, inNotes),
    inMessages: (one, other) => compare(one, other, inMessages),
  };
}

function compare(one: CommandFacts, other: CommandFacts, mayBecome: MayBecome): Difference | null {
  const first = one.exact ?? one.command ?? 'null';
  const second = other.exact ?? other.command ?? 'null';
  if (first === second) return null;
  const [a, b] = [first, second].map(jsonIn);
  if (a === undefined || b === undefined) return { path: '', values: [first, second] };
  const isSame = equality(mayBecome);
  return isSame(a, b) ? null : differenceIn(a, b, isSame, []);
}

/** Goes down into the first field or item that differs, for as long as both values have such parts. */
function differenceIn(one: unknown, other: unknown, isSame: IsSame, path: readonly string[]): Difference {
  const [a, b] = [one, other].map((value) => formsOf(value)?.[0] ?? value);
  if (hasParts(a) && hasParts(b) && Array.isArray(a) === Array.isArray(b)) {
    const name = Object.keys({ ...a, ...b }).find((key) => !isSame(fieldOf(a, key), fieldOf(b, key), a, b));
    if (name !== undefined) return differenceIn(fieldOf(a, name), fieldOf(b, name), isSame, [...path, name]);
  }
  return { path: path.join('.'), values: [JSON.stringify(a, untagged), JSON.stringify(b, untagged)] };
}

function hasParts(value: unknown): value is { readonly [name: string]: unknown } {
  return isObject(value) && !isBytes(value) && !isOpaque(value);
}

function untagged(_name: string, given: unknown): unknown {
  const value = formsOf(given)?.[0] ?? given;
  const bytes = bytesIn(value);
  if (bytes !== null) return `bytes ${hexOf(bytes)}`;
  return isRecord(value) && OPAQUE in value ? value[OPAQUE] : value;
}

function equality(mayBecome: MayBecome): IsSame {
  const isSame: IsSame = (a, b, parentOfA = {}, parentOfB = {}) => {
    if (a === b || isOpaque(a) !== isOpaque(b)) return true;
    const formsOfA = formsOf(a);
    const formsOfB = formsOf(b);
    // Two Maps with different content must not meet in `{}`.
    if (formsOfA !== null && formsOfB !== null) return isSame(formsOfA[0], formsOfB[0]);
    if (formsOfA !== null) return formsOfA.some((form) => isSame(form, b));
    if (formsOfB !== null) return formsOfB.some((form) => isSame(a, form));
    if (mayBecome(a, b, parentOfB) || mayBecome(b, a, parentOfA)) return true;
    if (isBytes(a)) return isFormOfBytes(b, a);
    if (isBytes(b)) return isFormOfBytes(a, b);
    if (Array.isArray(a) && Array.isArray(b))
      return a.length === b.length && a.every((item, at) => isSame(item, b[at]));
    if (isRecord(a) && isRecord(b))
      return Object.keys({ ...a, ...b }).every((name) => isSame(fieldOf(a, name), fieldOf(b, name), a, b));
    return typeof a === 'string' && typeof b === 'string' && (a === afterUtf8(b) || b === afterUtf8(a));
  };
  return isSame;
}

function fieldOf(record: { readonly [name: string]: unknown }, name: string): unknown {
  return Object.hasOwn(record, name) ? record[name] : null;
}

/** UTF-8 cannot hold half of a surrogate pair, which remains if a program cuts a text within an emoji. */
function afterUtf8(text: string): string {
  return text.replace(/\p{Surrogate}/gu, '\uFFFD');
}

function isOpaque(value: unknown): boolean {
  return isRecord(value) && OPAQUE in value;
}

/** Null for a value with only one form. */
function formsOf(value: unknown): readonly unknown[] | null {
  if (!isRecord(value)) return null;
  if (FORMS in value) return value[FORMS] as readonly unknown[];
  // The package `long` holds the 64-bit integers of Protocol Buffers in these three fields.
  const { low, high, unsigned } = value;
  const isLong = isInt32(low) && isInt32(high) && typeof unsigned === 'boolean';
  if (!isLong || Object.keys(value).length !== 3) return null;
  const number = (BigInt(unsigned ? high >>> 0 : high) << 32n) + BigInt(low >>> 0);
  return [`${number}`, Number(number)];
}

function isInt32(value: unknown): value is number {
  return typeof value === 'number' && (value | 0) === value;
}

function isBytes(value: unknown): boolean {
  return bytesIn(value) !== null;
}

/** Null unless the value is certainly bytes. A text or a list of numbers may be just what it seems. */
function bytesIn(value: unknown): readonly number[] | null {
  if (!isRecord(value)) return null;
  const { [BYTES]: base64, type, data } = value;
  if (typeof base64 === 'string') return codesOf(atob(base64));
  const isBuffer = type === 'Buffer' && Object.keys(value).length === 2 && Array.isArray(data);
  return isBuffer && data.every(isByte) ? data : null;
}

function isByte(value: unknown): value is number {
  return typeof value === 'number' && (value & 0xff) === value;
}

function codesOf(text: string): number[] {
  return Array.from(text, (character) => character.charCodeAt(0));
}

function hexOf(bytes: readonly number[]): string {
  return bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

function isFormOfBytes(value: unknown, ofBytes: unknown): boolean {
  const bytes = bytesIn(ofBytes) ?? [];
  const hasThem = (list: ArrayLike<unknown>): boolean =>
    list.length === bytes.length && bytes.every((byte, at) => list[at] === byte);
  const certain = bytesIn(value);
  if (certain !== null) return hasThem(certain);
  // JSON writes a typed array as `{ "0": 7, "1": 9 }`.
  if (isRecord(value)) return areElementsOf({ ...value, length: Object.keys(value).length }, bytes);
  if (Array.isArray(value)) return hasThem(value);
  if (typeof value !== 'string') return false;
  const latin1 = bytes.map((byte) => String.fromCharCode(byte)).join('');
  const base64 = btoa(latin1);
  const base64Url = base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return [latin1, hexOf(bytes), base64, base64Url].includes(value) || hasThem(utf8.encode(value));
}

const typedArrays = [
  Uint8Array,
  Int8Array,
  Uint16Array,
  Int16Array,
  Uint32Array,
  Int32Array,
  Float32Array,
  Float64Array,
];

/** MessagePack sends a typed array of any kind as its bytes. */
function areElementsOf(list: ArrayLike<unknown>, bytes: readonly number[]): boolean {
  const { buffer } = Uint8Array.from(bytes);
  return typedArrays
    .filter(({ BYTES_PER_ELEMENT }) => BYTES_PER_ELEMENT * list.length === bytes.length)
    .some((Typed) =>
      [...new Typed(buffer)].every((item, at) => list[at] === (Number.isFinite(item) ? item : null)),
    );
}

/** The conversions are those of https://github.com/protobufjs/protobuf.js, in `toObject`. */
function protobufMayMake(given: unknown, decoded: unknown, parent: object): boolean {
  const isNameInEnum = typeof decoded === 'string' && /^[A-Z][A-Z\d_]*$/.test(decoded);
  if (typeof given === 'number')
    return decoded === `${given}` || isNameInEnum || (given % 1 !== 0 && decoded === Math.fround(given));
  // A `oneof` gets a field of its own, which names the field that is set.
  const isOneOf = typeof decoded === 'string' && Object.hasOwn(parent, decoded);
  return given === null && (isDefault(decoded) || isNameInEnum || isOneOf);
}

function isDefault(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return !value || value === '0';
  return (bytesIn(value) ?? Object.keys(value)).length === 0;
}
