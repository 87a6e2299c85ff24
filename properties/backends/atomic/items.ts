/** The changes of a trial that count, in a form that can be compared. */
import { isRecord, jsonIn } from '../../../core/text/plain-data.ts';
import type { Json } from '../../../core/observe-requests.ts';
import { isIdempotencyHeader } from '../../../core/text/shapes.ts';
import { firstOfEach } from '../../map-entries.ts';
import { idempotencyKeyOf } from '../warnings/writes.ts';
import { changesOutside, shownArea } from './areas.ts';
import type { DataChange } from './outcome.ts';

export interface Field {
  /** `address.city`. Empty: the value has no fields. */
  readonly path: string;
  readonly before: Json | undefined;
  /** Undefined: the field was removed. */
  readonly after: Json | undefined;
}

export interface Item {
  readonly kind: DataChange['kind'];
  readonly area: string;
  readonly name: string;
  readonly key: Json | undefined;
  readonly action: 'added' | 'changed' | 'removed';
  /** Those that differ. A removed row without a key has all its fields. */
  readonly fields: readonly Field[];
  readonly isTemporary: boolean;
  readonly change: DataChange;
}

/** Whether `except` names a table, a key, an outside service, or a column as `table.column`. */
export type IsExcepted = (name: string) => boolean;

/** Locks and the windows of rate limiters are gone before anybody could miss them. */
const SHORT_LIVED_MS = 60_000;

export function isShortLived({ expiresInMs = Infinity }: DataChange): boolean {
  return expiresInMs <= SHORT_LIVED_MS;
}

export function itemsOf(changes: readonly DataChange[], isExcepted: IsExcepted): readonly Item[] {
  return withoutRepeats(changes).flatMap((change) => {
    const { kind, area, name, key, before, after, expiresInMs = Infinity } = change;
    const table = shownArea(area);
    if (isShortLived(change) || isExcepted(table) || isExcepted(name)) return [];
    if (kind === 'request' && (change.isRefused === true || !changesOutside(name, change.effect))) return [];
    const action = before === undefined ? 'added' : after === undefined ? 'removed' : 'changed';
    const isNamed = action === 'removed' && (key !== undefined || kind === 'key');
    const all = isNamed ? [] : action === 'removed' ? fieldsOf(undefined, before) : fieldsOf(before, after);
    const isLeftOut = ({ path }: Field): boolean =>
      [path, ...path.split('.', 1)].some((column) => isExcepted(`${table}.${column}`));
    const fields = all.filter((field) => !isLeftOut(field));
    if (action === 'changed' && fields.length === 0) return [];
    return [{ kind, area, name, key, action, fields, isTemporary: expiresInMs < Infinity, change }];
  });
}

/**
 * An outside service carries out one request for each idempotency key, and a second PUT or DELETE adds
 * nothing.
 */
function withoutRepeats(changes: readonly DataChange[]): readonly DataChange[] {
  return firstOfEach(changes, (change) => {
    const { kind, area, name, after, headers = {} } = change;
    if (kind !== 'request') return change;
    const text = JSON.stringify(after);
    const header = Object.entries(headers).find(([candidate]) => isIdempotencyHeader(candidate))?.[1];
    const key = header ?? idempotencyKeyOf({ text }) ?? (/^(PUT|DELETE) /.test(name) ? text : null);
    return key === null ? change : JSON.stringify([area, name, key]);
  });
}

function fieldsOf(before: Json | undefined, after: Json | undefined): Field[] {
  const old = leavesOf(before);
  const now = leavesOf(after);
  return [...new Set([...now.keys(), ...old.keys()])]
    .map((path) => ({ path, before: old.get(path), after: now.get(path) }))
    .filter((field) => JSON.stringify(field.before) !== JSON.stringify(field.after));
}

/** A list is one leaf. */
export function leavesOf(
  value: Json | undefined,
  path = '',
  leaves = new Map<string, Json>(),
): Map<string, Json> {
  const parsed = value === undefined ? undefined : opened(value);
  if (parsed === undefined) return leaves;
  if (!isRecord(parsed)) return leaves.set(path, parsed);
  for (const [name, inner] of Object.entries(parsed))
    leavesOf(inner, path === '' ? name : `${path}.${name}`, leaves);
  return leaves;
}

/** A text that holds JSON counts as that JSON. */
export function opened(value: Json): Json {
  if (typeof value !== 'string' || !/^[[{]/.test(value)) return value;
  return (jsonIn(value) as Json | undefined) ?? value;
}

/** Its texts and numbers, without the names of its fields. */
export function valuesIn(value: Json): string[] {
  const parsed = opened(value);
  if (parsed === null || typeof parsed === 'boolean') return [];
  return typeof parsed === 'object' ? Object.values(parsed).flatMap(valuesIn) : [String(parsed)];
}

/** Its numbers, booleans and nulls, as texts. */
export function literalsIn(value: Json | undefined): string[] {
  const parsed = value === undefined ? undefined : opened(value);
  if (parsed === undefined || typeof parsed === 'string') return [];
  return typeof parsed === 'object' && parsed !== null
    ? Object.values(parsed).flatMap(literalsIn)
    : [String(parsed)];
}

/** The values that a field has gained. A stream may hold thousands. */
export function newValuesOf({ before = null, after = null }: Field): readonly string[] {
  const old = new Set(valuesIn(before));
  return valuesIn(after).filter((value) => !old.has(value));
}

/** All names and values in it, as texts. */
export function textsIn(value: Json | undefined): string[] {
  const parsed = value === undefined ? undefined : opened(value);
  if (parsed === undefined) return [];
  if (Array.isArray(parsed)) return parsed.flatMap(textsIn);
  if (!isRecord(parsed)) return [String(parsed)];
  return Object.entries(parsed).flatMap(([name, inner]) => [name, ...textsIn(inner)]);
}
