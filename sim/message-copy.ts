/**
 * Copies the messages of a user's protocol, as a real network does. If hosts shared a message's memory, a
 * later change at one would reach the other without being sent.
 */
import type { Codec } from '../core/ports.ts';
import { isDate, isMapOrSet, isPlain } from '../core/text/realms.ts';
import { isByteCodec } from './streams/message-codec.ts';

export type CopyMessage = (message: unknown) => unknown;

/** From this depth on, each object is copied only once. That ends cycles, and costs flat messages nothing. */
const REMEMBERS_FROM = 4;

/** A copy throws an error with the code `NOT_DATA` for what no network can carry, such as a function. */
export function copierOf(codec: Codec): CopyMessage {
  // Only the protocol's own codec knows its classes.
  const byCodec = isByteCodec(codec) ? (message: unknown) => codec.decode(codec.encode(message)) : null;
  return (message) => {
    const copier = new Copier(byCodec === null ? cloned : (value) => value);
    const copy = copier.copy(message, 0);
    return copier.hasMetOthers && byCodec !== null ? byCodec(message) : copy;
  };
}

/** It copies data by hand, because `structuredClone` takes longer than the rest of a delivery. */
class Copier {
  hasMetOthers = false;
  readonly #copyOther: (value: unknown) => unknown;
  #copies: Map<object, object> | null = null;

  /** @param copyOther for an object of a class, or a function */
  constructor(copyOther: (value: unknown) => unknown) {
    this.#copyOther = copyOther;
  }

  copy(value: unknown, depth: number): unknown {
    if (typeof value !== 'object' || value === null)
      return typeof value === 'function' ? this.#other(value) : value;
    const known = this.#copies?.get(value);
    if (known !== undefined) return known;
    const next = depth + 1;
    if (Array.isArray(value)) {
      const items = this.#remembered<unknown[]>(value, value.slice(), depth);
      for (let i = 0; i < items.length; i += 1) items[i] = this.copy(items[i], next);
      return items;
    }
    if (isPlain(value)) {
      const fields = this.#remembered<Record<string, unknown>>(value, { ...value }, depth);
      for (const name in fields) fields[name] = this.copy(fields[name], next);
      return Object.getPrototypeOf(value) === null ? Object.setPrototypeOf(fields, null) : fields;
    }
    // A `Buffer` stays one, and its own `slice` would not copy.
    if (value instanceof Uint8Array) return Uint8Array.prototype.slice.call(value);
    if (!isMapOrSet(value)) return isDate(value) ? cloned(value) : this.#other(value);
    if ('get' in value) {
      const map = this.#remembered(value, new Map<unknown, unknown>(), depth);
      for (const [key, item] of value) map.set(this.copy(key, next), this.copy(item, next));
      return map;
    }
    const set = this.#remembered(value, new Set<unknown>(), depth);
    for (const item of value) set.add(this.copy(item, next));
    return set;
  }

  #remembered<T extends object>(value: object, copy: T, depth: number): T {
    if (depth >= REMEMBERS_FROM) (this.#copies ??= new Map()).set(value, copy);
    return copy;
  }

  #other(value: unknown): unknown {
    this.hasMetOthers = true;
    return this.#copyOther(value);
  }
}

function cloned(value: unknown): unknown {
  try {
    return structuredClone(value);
  } catch (cause) {
    const text = `NOT_DATA: a message is not plain data, so no network could carry it: ${(cause as Error).message} Send only its data.`;
    throw Object.assign(new Error(text, { cause }), { code: 'NOT_DATA' });
  }
}
