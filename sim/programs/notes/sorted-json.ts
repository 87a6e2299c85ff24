/** The text in which reports show the command of a note. */
import { types } from 'node:util';
import { isMapOrSet } from '../../../core/text/realms.ts';

type Fields = Record<string, unknown>;

/** Deeper data takes the slow way, which also finds cycles. */
const DEPTH_MAX = 4;

/**
 * A leader has the command itself, and a follower a copy that went through JSON. Both get the same text.
 * @throws if the command has a cycle, or JSON has no text for it
 */
export function sortedJson(command: unknown): string {
  // A replica notes its whole log after each restart, and the copy costs more than all the rest of a note.
  const data: unknown = isJsonData(command)
    ? command
    : JSON.parse(JSON.stringify(command, (_, value: unknown) => jsonValue(value)));
  return JSON.stringify(withSortedKeys(data));
}

/** Whether a copy that went through JSON would have the same text. */
export function isJsonData(value: unknown, depth = DEPTH_MAX): boolean {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return true;
  if (value === null) return true;
  if (typeof value !== 'object' || depth === 0 || 'toJSON' in value) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== Array.prototype) return false;
  return Object.values(value).every((one) => isJsonData(one, depth - 1));
}

function jsonValue(value: unknown): unknown {
  if (typeof value === 'bigint') return String(value);
  if (typeof value !== 'object' || value === null) return value;
  if (types.isAnyArrayBuffer(value)) return Buffer.from(value).toJSON();
  if (ArrayBuffer.isView(value))
    return Buffer.from(value.buffer, value.byteOffset, value.byteLength).toJSON();
  return isMapOrSet(value) ? [...value] : value;
}

function withSortedKeys(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(withSortedKeys);
  // On other objects, an assignment to `__proto__` makes no field. Those without a prototype are slower.
  const sorted = (Object.hasOwn(value, '__proto__') ? Object.create(null) : {}) as Fields;
  for (const name of Object.keys(value).sort()) sorted[name] = withSortedKeys((value as Fields)[name]);
  return sorted;
}
