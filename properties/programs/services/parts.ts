/**
 * Compares stored values part by part: a request that changes one field of a document undoes no change of
 * another field.
 */
import { isRecord, jsonIn } from '../../../core/text/plain-data.ts';

/** The parts of a document by path, `cart.count`. A value without parts has the path ''. */
type Parts = ReadonlyMap<string, string>;

/** A text that a recorded run has cut ends with this. */
const CUT = '…';
/** Dates with a time of day, and milliseconds since 1970. */
const TIME = /^"?(\d{4}-\d\d-\d\d[T ]\d\d:\d\d|[12]\d{12}"?$)/;

/** Null if the whole value is not known. `isWhole`: do not look for parts. */
export function partsOf(text: string | null, isWhole: boolean): Parts | null {
  if (text === null) return new Map();
  if (text.endsWith(CUT)) return null;
  const document = isWhole ? null : documentIn(text);
  if (document === null) return new Map([['', text]]);
  const parts = new Map<string, string>();
  const add = (path: string, value: unknown): void => {
    if (!isRecord(value)) parts.set(path, typeof value === 'string' ? value : JSON.stringify(value));
    else
      for (const [name, inner] of Object.entries(value)) add(path === '' ? name : `${path}.${name}`, inner);
  };
  add('', document);
  return parts;
}

/** Null: it is no object in JSON. */
export function documentIn(text: string): object | null {
  if (!text.startsWith('{')) return null;
  const value = jsonIn(text);
  return isRecord(value) ? value : null;
}

/** Whether two texts mean the same value: databases return `t` for `true`, and `5.00` for `5`. */
export function isSame(one: string | undefined, other: string | undefined): boolean {
  return one === other || (one !== undefined && other !== undefined && plain(one) === plain(other));
}

function plain(text: string): string {
  if (/^(t|true)$/i.test(text)) return 'true';
  if (/^(f|false)$/i.test(text)) return 'false';
  if (/^-?\d{1,15}(\.\d+)?$/.test(text)) return String(Number(text));
  if (!/^[[{]/.test(text)) return text.trimEnd();
  try {
    return JSON.stringify(inOrder(JSON.parse(text)));
  } catch {
    return text;
  }
}

/** Puts the fields of a value in the order of their names. */
function inOrder(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(inOrder);
  if (!isRecord(value)) return value;
  const fields = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(fields.map(([name, inner]) => [name, inOrder(inner)]));
}

/** The last one to write a time is right: `updated_at`, `last seen`. */
export function isTime(text: string | undefined): boolean {
  return text !== undefined && TIME.test(text);
}

/** A program takes the time a little before it writes. */
const CLOCK_APART_MS = 5_000;
const ISO_DATE = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d(?::?\d\d)?\b)?/;
/** As `toUTCString()` and `toString()` write a date. */
const WORDED_DATE = /\w{3},? (?:\d\d \w{3}|\w{3} \d\d) \d{4} \d\d:\d\d:\d\d GMT(?:[+-]\d{4})?/;
/** Seconds, milliseconds, microseconds or nanoseconds since 1970, with or without a fraction. */
const EPOCH_TIME = /\b[12]\d{9}(?:\d{3}){0,3}(?:\.\d+)?\b/;
const ANY_TIME = new RegExp(`${ISO_DATE.source}|${WORDED_DATE.source}|${EPOCH_TIME.source}`, 'g');

/**
 * Whether two writes have only replaced times, each by the clock's time at that write.
 * @param atMs the wall clocks at the two writes
 */
export function differInClocks(
  [read, ...written]: readonly [read: string, changed: string, written: string],
  atMs: readonly [number, number],
): boolean {
  const [one = [], other = []] = written.map((value) => value.match(ANY_TIME) ?? []);
  const isNow = (time: string, nowMs: number): boolean =>
    Math.abs(millisecondsOf(time) - nowMs) <= CLOCK_APART_MS;
  // Two items that were added to a list may differ only in their times, too.
  const mayHaveAdded = written[0].includes('[') && read.match(ANY_TIME)?.length !== one.length;
  const [first, second] = written.map((value) => value.replaceAll(ANY_TIME, '0'));
  return (
    isSame(first, second) &&
    !mayHaveAdded &&
    one.length === other.length &&
    one.every((time, i) => time === other[i] || (isNow(time, atMs[0]) && isNow(other[i] ?? '', atMs[1])))
  );
}

function millisecondsOf(time: string): number {
  // In each unit, the first ten digits are the seconds.
  if (EPOCH_TIME.test(time)) return Number(time.replace('.', '').padEnd(13, '0').slice(0, 13));
  if (WORDED_DATE.test(time)) return Date.parse(time);
  // With a space in place of the T, the engine also reads an offset without minutes.
  const hasZone = /:.*[Z+-]/.test(time);
  return Date.parse(`${time.replace('T', ' ')}${hasZone ? '' : 'Z'}`);
}
