/** Copies what a program passes to `record()` as plain data. No value makes it throw or run for long. */
import { CIRCULAR, CUT, UNREADABLE } from '../../../core/text/note-words.ts';
import { isError, isMapOrSet } from '../../../core/text/realms.ts';

const DEPTH_MAX = 8;
/** Enough for the ids of all rows of a run. */
const VALUES_MAX = 200_000;

/** A value that is no object becomes the field `value`. */
export function plainFields(given: unknown): { readonly [name: string]: unknown } {
  const copy = plainCopy(given, [], { left: VALUES_MAX });
  if (copy === undefined || copy === null) return {};
  return typeof copy === 'object' && !Array.isArray(copy) ? { ...copy } : { value: copy };
}

export function plainText(given: unknown): string {
  try {
    return String(given);
  } catch {
    return UNREADABLE;
  }
}

interface Budget {
  left: number;
}

/** Undefined: JSON would leave it out. */
function plainCopy(value: unknown, parents: readonly object[], budget: Budget): unknown {
  budget.left -= 1;
  if (typeof value === 'bigint' || typeof value === 'symbol') return String(value);
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value);
  if (typeof value === 'function') return undefined;
  if (typeof value !== 'object' || value === null) return value;
  if (parents.includes(value)) return CIRCULAR;
  if (parents.length >= DEPTH_MAX) return CUT;
  try {
    return copyOfObject(value, (inner) => plainCopy(inner, [...parents, value], budget), budget);
  } catch {
    return UNREADABLE;
  }
}

function copyOfObject(value: object, copy: (inner: unknown) => unknown, budget: Budget): unknown {
  if (isError(value)) return `${value.name}: ${value.message}`;
  if (value instanceof ArrayBuffer) return Buffer.from(value).toString('hex');
  if (ArrayBuffer.isView(value))
    return Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('hex');
  const { toJSON } = value as { toJSON?: unknown };
  const json: unknown = typeof toJSON === 'function' ? toJSON.call(value) : value;
  if (json !== value) return copy(json);
  if (Array.isArray(value) || isMapOrSet(value)) {
    const items: unknown[] = [];
    for (const item of value as Iterable<unknown>) {
      if (budget.left <= 0) return CUT;
      items.push(copy(item) ?? null);
    }
    return items;
  }
  const fields: [string, unknown][] = [];
  for (const name of Object.keys(value)) {
    const field = budget.left <= 0 ? CUT : copy(fieldOf(value, name));
    if (field !== undefined) fields.push([name, field]);
  }
  return Object.fromEntries(fields);
}

function fieldOf(object: object, name: string): unknown {
  try {
    return (object as { [name: string]: unknown })[name];
  } catch {
    return UNREADABLE;
  }
}
