/**
 * Finds the objects of a JSON value that have a term, and flattens each with its envelope. So
 * `{ type: 'vote', body: { Term: 3, last: { index: 7 } } }` has the fields `type`, `term` and `lastindex`.
 */
import { isUtf8 } from 'node:buffer';
import { isObject } from '../../../core/text/plain-data.ts';
import { parsed } from './decoded.ts';

/** By name, in lower case and without punctuation. */
export type Fields = ReadonlyMap<string, unknown>;

export interface Flattened {
  readonly fields: Fields;
  /** The keys and texts on the way to the object, such as the name of an event. They may name its type. */
  readonly labels: readonly string[];
}

export const termName = /^(current|candidate|leader|new)?term(number|num|no|id)?$/;
export const entriesName = /^((log|new)?entr(y|ies)(list)?|logs?|suffix)$/;
/** An envelope may say with such a field that the call has arrived, which is no answer of Raft. */
export const successName =
  /^(is)?(success(ful)?|succeeded|ok|accept(ed)?|ack|result|status|appended|agreed?)$/;
/** The fields within such an object describe an entry, not the message. */
const entryName = /^(last|prev|snapshot|meta)/;
const DEPTH_MAX = 5;

const flatNames = new Map<string, string>();
const NAMES_MAX = 10_000;

export function flat(name: string): string {
  const known = flatNames.get(name);
  if (known !== undefined) return known;
  const result = name.toLowerCase().replace(/[^a-z\d]/g, '');
  if (flatNames.size < NAMES_MAX) flatNames.set(name, result);
  return result;
}

/** A batch has several. Without any term, the value counts as one message, because a reply may lack it. */
export function messagesIn(json: unknown): Flattened[] {
  const found = withTerm(json, { fields: new Map(), labels: [] }, DEPTH_MAX);
  if (found.length > 0) return found;
  const fields = new Map<string, unknown>();
  if (typeof json === 'boolean') fields.set('granted', json);
  addFields(fields, json, DEPTH_MAX);
  return [{ fields, labels: [] }];
}

function withTerm(given: unknown, envelope: Flattened, depth: number): Flattened[] {
  const value = unwrapped(given);
  if (depth === 0 || !isObject(value)) return [];
  if (Array.isArray(value)) {
    const labels = [...envelope.labels, ...value.filter((one) => typeof one === 'string')];
    return value.flatMap((one) => withTerm(one, { ...envelope, labels }, depth - 1));
  }
  const keys = Object.keys(value);
  const fields = new Map<string, unknown>();
  if (keys.some((key) => whole(value[key]) !== null && termName.test(flat(key)))) {
    addFields(fields, value, depth);
    // An envelope's id pairs a reply with its request, while an inner one may be that of the replica.
    for (const [name, one] of envelope.fields) if (name === 'id' || !fields.has(name)) fields.set(name, one);
    return [{ fields, labels: envelope.labels }];
  }
  for (const [name, one] of envelope.fields) fields.set(name, one);
  const inner: [name: string, value: unknown][] = [];
  for (const key of keys) {
    const name = flat(key);
    const one = unwrapped(value[key]);
    if (isObject(one)) inner.push([name, one]);
    else if (!successName.test(name)) fields.set(name, one);
  }
  const found: Flattened[] = [];
  for (const [name, one] of inner)
    if (!entriesName.test(name))
      found.push(...withTerm(one, { fields, labels: [...envelope.labels, name] }, depth - 1));
  return found;
}

/** An outer field wins over an inner one of the same name. */
function addFields(fields: Map<string, unknown>, value: unknown, depth: number, prefix = ''): void {
  if (depth === 0 || !isObject(value) || Array.isArray(value)) return;
  const inner: [name: string, value: unknown][] = [];
  for (const key of Object.keys(value)) {
    const name = prefix + flat(key);
    const one = unwrapped(value[key]);
    if (!fields.has(name)) fields.set(name, one);
    if (isObject(one) && !entriesName.test(name)) inner.push([name, one]);
  }
  for (const [name, one] of inner) addFields(fields, one, depth - 1, entryName.test(name) ? name : '');
}

/** JSON is often sent as a text within JSON, or as a Buffer. */
export function unwrapped(given: unknown): unknown {
  const value = bytesAsText(given);
  return typeof value === 'string' && (value[0] === '{' || value[0] === '[')
    ? (parsed(value) ?? value)
    : value;
}

/** Other values stay as they are. */
export function bytesAsText(value: unknown): unknown {
  if (!(value instanceof Uint8Array)) return value;
  return Buffer.from(value).toString(isUtf8(value) ? 'utf8' : 'base64');
}

/** Numbers of 64 bits and the values of a query come as texts, or as bigints. */
export function whole(value: unknown): number | null {
  const isOther = typeof value === 'bigint' || (typeof value === 'string' && /^-?\d+$/.test(value));
  const number = isOther ? Number(value) : value;
  return Number.isSafeInteger(number) ? (number as number) : null;
}
