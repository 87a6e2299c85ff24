/**
 * Lua values in JavaScript: nil is `undefined`, strings are bytes (one character each), and functions are
 * functions. Several results of a call are a `Many`; a single result is itself.
 */

export type Value = unknown;

export type LuaFunction = (...args: Value[]) => Value;

export class Many {
  readonly values: readonly Value[];
  constructor(values: readonly Value[]) {
    this.values = values;
  }
}
export const none = new Many([]);

export function first(result: Value): Value {
  return result instanceof Many ? result.values[0] : result;
}
export function spread(result: Value): readonly Value[] {
  return result instanceof Many ? result.values : [result];
}

/** The value that `error` throws, of any type. */
export class LuaError {
  readonly value: Value;
  constructor(value: Value) {
    this.value = value;
  }
}

/** Scripts cannot catch it. */
export class EndlessScript extends Error {}

export class Table {
  /** The values at the indices 1, 2, 3 … */
  readonly list: Value[] = [];
  readonly #rest = new Map<Value, Value>();
  metatable: Table | undefined;
  /** Scripts cannot change the libraries, so that none affects the next one. */
  isReadonly = false;

  static of(values: readonly Value[]): Table {
    const table = new Table();
    for (const [i, value] of values.entries()) table.set(i + 1, value);
    return table;
  }

  get length(): number {
    return this.list.length;
  }

  get(key: Value): Value {
    if (typeof key === 'number' && key >= 1 && key <= this.list.length && Number.isInteger(key))
      return this.list[key - 1];
    return this.#rest.get(key);
  }

  set(key: Value, value: Value): void {
    const { list } = this;
    if (typeof key === 'number' && key >= 1 && key <= list.length && Number.isInteger(key)) {
      list[key - 1] = value;
      while (list.length > 0 && list.at(-1) === undefined) list.pop();
    } else if (value === undefined) this.#rest.delete(key);
    else if (key === list.length + 1) {
      list.push(value);
      if (this.#rest.size > 0) this.#extend();
    } else this.#rest.set(key, value);
  }

  /** Moves values that continue the list into it. */
  #extend(): void {
    this.#rest.delete(this.list.length);
    for (let key = this.list.length + 1; this.#rest.has(key); key += 1) {
      this.list.push(this.#rest.get(key));
      this.#rest.delete(key);
    }
  }

  *entries(): IterableIterator<readonly [key: Value, value: Value]> {
    for (let i = 0; i < this.list.length; i += 1) if (this.list[i] !== undefined) yield [i + 1, this.list[i]];
    yield* this.#rest;
  }
}

export function typeOf(value: Value): string {
  if (value === undefined) return 'nil';
  if (value instanceof Table) return 'table';
  return value === null ? 'userdata' : typeof value;
}
