/** The store of a user's function. It collects the writes, so a command that throws changes nothing. */
import { shown } from '../../text/bad-option.ts';
import { byCodeUnit } from '../../text/by-code-unit.ts';
import { isRegisterValue } from '../registers/registers.ts';
import type { Stored, Writes } from '../registers/registers.ts';
import type { ReadStore, Store } from './definition.ts';
import { misuse, toJson } from './json.ts';

/** The keys of a group. They do not change while a function runs. */
export interface Keys {
  stored(key: string): Stored | undefined;
  /** The same for a timeline. It is no read on which the outcome depends. */
  peek?(key: string): Stored | undefined;
  /** The keys from `first` on, in order, for as long as they begin with `prefix`. */
  storedFrom(first: string, prefix: string): Iterable<readonly [key: string, value: Stored]>;
}

export function valueOf({ value, isJson }: Stored): unknown {
  return isJson ? JSON.parse(value as string) : value;
}

export function valuesOf(keys: Keys): Record<string, unknown> {
  return Object.fromEntries([...keys.storedFrom('', '')].map(([key, stored]) => [key, valueOf(stored)]));
}

/** Strings and integers are stored as `GroupClient.put` stores them, so both sides can read them. */
export function storedOf(key: string, value: unknown): Stored {
  // A snapshot does not keep the sign of a zero.
  if (isRegisterValue(value)) return { value: value === 0 ? 0 : value, isJson: false };
  return { value: toJson(value, () => `the value of ${JSON.stringify(key)}`), isJson: true };
}

/**
 * Its methods need no `this`, because users take them out: `transfer({ get, put }, args)`.
 * @param writes receives what a command writes; `null` for a function that may only read
 */
export function storeOf(keys: Keys, writes: Map<string, Stored | null> | null): Store {
  const writable = (method: string): Map<string, Stored | null> => {
    if (writes === null) throw misuse(`only a command may call store.${method}().`);
    return writes;
  };
  return {
    get(key) {
      const written = writes?.get(checked(key));
      const stored = written === undefined ? keys.stored(checked(key)) : written;
      return stored === undefined || stored === null ? undefined : valueOf(stored);
    },
    put(key, value) {
      writable('put').set(checked(key), storedOf(key, value));
    },
    delete(key) {
      writable('delete').set(checked(key), null);
    },
    list: (prefix = '', options = {}) => listed(keys, writes ?? new Map(), checked(prefix), options),
  };
}

function checked(key: unknown): string {
  if (typeof key === 'string') return key;
  throw misuse(`a key must be a string; got ${shown(key)}.`);
}

function listed(
  keys: Keys,
  writes: Writes,
  prefix: string,
  { after, limit = Infinity }: NonNullable<Parameters<ReadStore['list']>[1]>,
): ReturnType<ReadStore['list']> {
  if (!(limit >= 0)) throw misuse(`limit must be a number from 0; got ${shown(limit)}.`);
  const isLater = (key: string): boolean => after === undefined || key > after;
  const found: (readonly [string, Stored])[] = [];
  const first = after !== undefined && checked(after) > prefix ? after : prefix;
  for (const entry of keys.storedFrom(first, prefix)) {
    if (isLater(entry[0]) && !writes.has(entry[0])) found.push(entry);
    if (found.length >= limit) break;
  }
  for (const [key, stored] of writes)
    if (stored !== null && key.startsWith(prefix) && isLater(key)) found.push([key, stored]);
  if (writes.size > 0) found.sort(([a], [b]) => byCodeUnit(a, b));
  return found.slice(0, limit).map(([key, stored]) => ({ key, value: valueOf(stored) }));
}
