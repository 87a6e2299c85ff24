/**
 * Copies any value of a user's code as data that JSON can hold, also one that `JSON.stringify` refuses or
 * shows as `{}`. Maps become objects, and sets and typed arrays become arrays. What JSON lacks becomes a
 * string.
 */
import { leftOut, valuesMax } from '../core/text/left-out.ts';
import { isPlain } from '../core/text/realms.ts';

const textMax = 10_000;
const depthMax = 32;

export interface PlainCopy {
  readonly value: unknown;
  /** How many values the copy has, at any depth. */
  readonly size: number;
  /** How many of them are not in a list or an object that the earlier copy has, too. */
  readonly newSize: number;
}

/**
 * A value that is too large loses its first parts, because a log or a table grows at its end.
 * @param earlier an earlier copy of the same value. What has not changed since is shared with it, which
 *   saves time and memory, and lets a reader skip those parts by their identity
 * @throws whatever a getter or a `toJSON` of the value throws
 */
export function plainCopy(value: unknown, earlier?: unknown): PlainCopy {
  const copier = new Copier();
  return { value: copier.copy(value, earlier) ?? null, size: copier.size, newSize: copier.newSize };
}

/** @throws as `plainCopy` does */
export function jsonText(value: unknown): string {
  return JSON.stringify(plainCopy(value).value);
}

type Fields = Readonly<Record<string, unknown>>;

class Copier {
  size = 0;
  newSize = 0;
  readonly #within: object[] = [];

  /** Undefined for what JSON leaves out, such as a function. */
  copy(value: unknown, earlier: unknown): unknown {
    const isFull = this.size >= valuesMax;
    const same = isFull ? 0 : sizeIfSame(value, earlier);
    this.size += Math.max(1, same);
    if (same > 0) return earlier;
    if (typeof value !== 'object' || value === null) return scalarOf(value);
    if (isFull) return leftOut;
    if (this.#within.length === depthMax) return '(nested too deeply)';
    if (this.#within.includes(value)) return '(circular)';
    this.#within.push(value);
    const copied = this.#copyParts(value, earlier);
    this.#within.pop();
    return copied;
  }

  #copyParts(value: object, earlier: unknown): unknown {
    if (Array.isArray(value)) return this.#copyList(value, earlier);
    if (value instanceof Set) return this.#copyList([...value], earlier);
    if (isTypedArray(value))
      return value.length > valuesMax ? `(too large: ${value.length} items)` : this.#copyList(value, earlier);
    if ('toJSON' in value && typeof value.toJSON === 'function') return this.copy(value.toJSON(), earlier);
    return this.#copyFields(value instanceof Map ? [...value] : Object.entries(value), earlier);
  }

  #copyList(items: ArrayLike<unknown>, earlier: unknown): unknown {
    const old: readonly unknown[] = Array.isArray(earlier) ? earlier : [];
    const copied = new Array<unknown>(items.length);
    let isSame = old === earlier && old.length === items.length;
    for (let i = items.length - 1; i >= 0; i -= 1) {
      copied[i] = this.copy(items[i], old[i]) ?? null;
      isSame &&= copied[i] === old[i];
    }
    if (isSame) return earlier;
    this.newSize += copied.length;
    return copied;
  }

  #copyFields(entries: readonly (readonly [unknown, unknown])[], earlier: unknown): unknown {
    const old = isPlainObject(earlier) ? earlier : {};
    const copied: [string, unknown][] = [];
    let isSame = old === earlier;
    for (const [key, part] of entries.toReversed()) {
      const name = typeof key === 'object' ? JSON.stringify(this.copy(key, undefined)) : String(key);
      const before = Object.hasOwn(old, name) ? old[name] : undefined;
      const now = this.copy(part, before);
      if (now !== undefined) copied.push([name, now]);
      isSame &&= now === before;
    }
    if (isSame && copied.length === Object.keys(old).length) return earlier;
    this.newSize += copied.length;
    return Object.fromEntries(copied.reverse());
  }
}

/**
 * The size of a value that equals its copy, and otherwise 0. Most of a state is unchanged after a step, so
 * this is where the time goes. It knows only arrays and plain objects, and allocates nothing.
 */
function sizeIfSame(value: unknown, copy: unknown): number {
  if (typeof copy !== 'object' || copy === null) return value === copy ? 1 : 0;
  let size = 1;
  if (Array.isArray(copy)) {
    if (!Array.isArray(value) || value.length !== copy.length) return 0;
    for (let i = copy.length - 1; i >= 0; i -= 1) {
      const part = sizeIfSame(value[i], copy[i]);
      if (part === 0) return 0;
      size += part;
    }
    return size;
  }
  if (!isPlainObject(value)) return 0;
  let unseen = 0;
  for (const name in copy) {
    const part = sizeIfSame(value[name], (copy as Fields)[name]);
    if (part === 0) return 0;
    size += part;
    unseen += 1;
  }
  for (const name in value) if (value[name] !== undefined) unseen -= 1;
  return unseen === 0 ? size : 0;
}

function scalarOf(value: unknown): unknown {
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
  if (typeof value === 'function' || typeof value === 'symbol') return undefined;
  const isLong = typeof value === 'string' && value.length > textMax;
  return isLong ? `${value.slice(0, textMax)}… (${value.length} characters)` : value;
}

function isPlainObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && isPlain(value);
}

function isTypedArray(value: object): value is ArrayLike<unknown> {
  return ArrayBuffer.isView(value) && 'length' in value;
}
