/** Lua's global functions, `table` and `math`. */
import { asNumber, asText, fail, operations, strings } from './operations.ts';
import { number, text } from './string-library.ts';
import type { LuaFunction, Value } from './values.ts';
import { first, LuaError, Many, none, spread, Table, typeOf } from './values.ts';

interface Library {
  readonly [name: string]: Value;
}

function table(value: Value, place: number, name: string): Table {
  if (value instanceof Table) return value;
  return fail(
    `bad argument #${place} to '${name}' (table expected, got ${value === undefined ? 'no value' : typeOf(value)})`,
  );
}

/** A table that the script may change. */
function ownTable(value: Value, place: number, name: string): Table {
  const own = table(value, place, name);
  if (own.isReadonly) throw new LuaError('Attempt to modify a readonly table');
  return own;
}

function next(value: Value, key: Value): Value {
  let isNext = key === undefined;
  for (const entry of table(value, 1, 'next').entries()) {
    if (isNext) return new Many(entry);
    isNext = entry[0] === key;
  }
  return undefined;
}

function toNumber(value: Value, base: Value): Value {
  if (base === undefined || base === 10) return asNumber(value);
  const digits = text(value, 1, 'tonumber').trim().toLowerCase();
  const known = '0123456789abcdefghijklmnopqrstuvwxyz'.slice(0, number(base, 2, 'tonumber'));
  if (digits === '' || [...digits].some((digit) => !known.includes(digit))) return undefined;
  return Number.parseInt(digits, number(base, 2, 'tonumber'));
}

/** Scripts cannot catch internal errors of the server. */
function caught(work: () => Value, handle: (value: Value) => Value): Value {
  try {
    return new Many([true, ...spread(work())]);
  } catch (error) {
    if (error instanceof LuaError) return new Many([false, ...spread(handle(error.value))]);
    if (error instanceof RangeError) return new Many([false, 'stack overflow']);
    throw error;
  }
}

export const baseLibrary: Library = {
  type: (value: Value) => typeOf(value),
  tostring: asText,
  tonumber: toNumber,
  ipairs: (value: Value) => {
    const all = table(value, 1, 'ipairs');
    const step = (_: Value, i: Value): Value => {
      const item = all.get((i as number) + 1);
      return item === undefined ? undefined : new Many([(i as number) + 1, item]);
    };
    return new Many([step, all, 0]);
  },
  pairs: (value: Value) => {
    const entries = table(value, 1, 'pairs').entries();
    return new Many([
      () => {
        const entry = entries.next();
        return entry.done === true ? undefined : new Many(entry.value);
      },
      value,
    ]);
  },
  next,
  select: (which: Value, ...values: Value[]) => {
    if (which === '#') return values.length;
    const place = number(which, 1, 'select');
    if (place === 0) fail(`bad argument #1 to 'select' (index out of range)`);
    return new Many(values.slice(place < 0 ? place : place - 1));
  },
  unpack: (value: Value, from: Value = 1, to: Value = table(value, 1, 'unpack').length) => {
    const values: Value[] = [];
    for (let i = number(from, 2, 'unpack'); i <= number(to, 3, 'unpack'); i += 1)
      values.push((value as Table).get(i));
    return new Many(values);
  },
  error: (value: Value, level: Value = 1) => {
    if ((typeof value === 'string' || typeof value === 'number') && level !== 0) return fail(asText(value));
    throw new LuaError(value);
  },
  assert: (...values: Value[]) => {
    if (operations.truthy(values[0])) return new Many(values);
    return fail(values[1] === undefined ? 'assertion failed!' : text(values[1], 2, 'assert'));
  },
  pcall: (work: Value, ...args: Value[]) =>
    caught(
      () => operations.callee(work, 0, '')(...args),
      // Redis returns only the message of an error answer.
      (value) => {
        const message = value instanceof Table ? value.get('err') : undefined;
        return typeof message === 'string' ? message : value;
      },
    ),
  xpcall: (work: Value, handler: Value) =>
    caught(() => operations.callee(work, 0, '')(), handler as LuaFunction),
  rawget: (value: Value, key: Value) => table(value, 1, 'rawget').get(key),
  rawset: (value: Value, key: Value, item: Value) => {
    ownTable(value, 1, 'rawset').set(key, item);
    return value;
  },
  rawequal: (a: Value, b: Value) => a === b,
  setmetatable: (value: Value, own: Value) => {
    ownTable(value, 1, 'setmetatable').metatable = own as Table | undefined;
    return value;
  },
  getmetatable: (value: Value) => {
    if (typeof value === 'string') return strings.metatable;
    return value instanceof Table ? (value.metatable?.get('__metatable') ?? value.metatable) : undefined;
  },
  collectgarbage: (what: Value) => (what === 'count' ? 100 : 0),
  gcinfo: () => 100,
  _VERSION: 'Lua 5.1',
};

export const tableLibrary: Library = {
  insert: (...args: Value[]) => {
    const list = ownTable(args[0], 1, 'insert');
    if (args.length === 2) {
      list.set(list.length + 1, args[1]);
      return none;
    }
    if (args.length !== 3) fail(`wrong number of arguments to 'insert'`);
    const place = number(args[1], 2, 'insert');
    for (let i = list.length; i >= place; i -= 1) list.set(i + 1, list.get(i));
    list.set(place, args[2]);
    return none;
  },
  remove: (value: Value, at: Value) => {
    const list = ownTable(value, 1, 'remove');
    const place = at === undefined ? list.length : number(at, 2, 'remove');
    if (place < 1 || place > list.length) return undefined;
    const [removed] = list.list.splice(place - 1, 1);
    return removed;
  },
  concat: (
    value: Value,
    separator: Value = '',
    from: Value = 1,
    to: Value = table(value, 1, 'concat').length,
  ) => {
    const parts: string[] = [];
    for (let i = from as number; i <= (to as number); i += 1) {
      const part = (value as Table).get(i);
      if (typeof part !== 'string' && typeof part !== 'number')
        return fail(`invalid value (${typeOf(part)}) at index ${i} in table for 'concat'`);
      parts.push(asText(part));
    }
    return parts.join(text(separator, 2, 'concat'));
  },
  sort: (value: Value, isLess: Value) => {
    const less =
      isLess === undefined
        ? (a: Value, b: Value) => operations.less(a, b, 0)
        : (a: Value, b: Value) => operations.truthy(first((isLess as LuaFunction)(a, b)));
    ownTable(value, 1, 'sort').list.sort((a, b) => (less(a, b) ? -1 : less(b, a) ? 1 : 0));
    return none;
  },
  getn: (value: Value) => table(value, 1, 'getn').length,
  maxn: (value: Value) =>
    Math.max(
      0,
      ...[...table(value, 1, 'maxn').entries()].map(([key]) => (typeof key === 'number' ? key : 0)),
    ),
};

const ofOne =
  (name: string, compute: (value: number) => number): LuaFunction =>
  (value) =>
    compute(number(value, 1, name));
const ofTwo =
  (name: string, compute: (a: number, b: number) => number): LuaFunction =>
  (a, b) =>
    compute(number(a, 1, name), number(b, 2, name));

export const mathLibrary: Library = {
  ...Object.fromEntries(
    (['abs', 'ceil', 'floor', 'sqrt', 'exp', 'sin', 'cos', 'tan', 'log10'] as const).map((name) => [
      name,
      ofOne(name, Math[name]),
    ]),
  ),
  log: ofOne('log', Math.log),
  max: (...values: Value[]) => Math.max(...values.map((value, i) => number(value, i + 1, 'max'))),
  min: (...values: Value[]) => Math.min(...values.map((value, i) => number(value, i + 1, 'min'))),
  pow: ofTwo('pow', Math.pow),
  fmod: ofTwo('fmod', (a, b) => a % b),
  mod: ofTwo('mod', (a, b) => a % b),
  modf: (value: Value) => {
    const whole = Math.trunc(number(value, 1, 'modf'));
    return new Many([whole, (value as number) - whole]);
  },
  huge: Infinity,
  pi: Math.PI,
};
