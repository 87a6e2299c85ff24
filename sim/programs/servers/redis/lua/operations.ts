/**
 * Lua's operators. Compiled scripts call them with the line number and the name of the operand, for error
 * messages.
 */
import { general } from '../numbers.ts';
import type { LuaFunction, Value } from './values.ts';
import { EndlessScript, first, LuaError, Many, none, spread, Table, typeOf } from './values.ts';

/** The line of the last call, for errors of functions, and the number of steps in loops. */
export const running = { line: 0, steps: 0 };

/** A real script would run until somebody kills it. Here nobody else can act meanwhile. */
const STEPS_MAX = 100_000_000;

/** Some calls have no line, such as `pcall(error, 'x')`. */
export function fail(message: string, line = running.line): never {
  running.line = line;
  throw new LuaError(line === 0 ? message : `user_script:${line}: ${message}`);
}

export function asNumber(value: Value): number | undefined {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string') return undefined;
  const text = value.trim();
  return /^[+-]?(0x[\da-f]+|(\d+\.?\d*|\.\d+)(e[+-]?\d+)?)$/i.test(text) ? numberOf(text) : undefined;
}
/** JavaScript accepts no sign before hexadecimal digits. */
function numberOf(text: string): number {
  const digits = text.replace(/^[+-]/, '');
  return text.startsWith('-') ? -Number(digits) : Number(digits);
}

export function asText(value: Value): string {
  if (typeof value === 'string') return value;
  if (typeof value === 'number') return general(value, 14);
  if (value === undefined) return 'nil';
  if (value === null) return 'userdata: (nil)';
  const own = metamethod(value, '__tostring');
  if (own !== undefined) return first(own(value)) as string;
  return typeof value === 'boolean' ? String(value) : `${typeOf(value)}: 0x1`;
}

/** The function with which a table replaces an operator. */
export function metamethod(value: Value, name: string): LuaFunction | undefined {
  const own = value instanceof Table ? value.metatable?.get(name) : undefined;
  return typeof own === 'function' ? (own as LuaFunction) : undefined;
}

function arithmetic(
  a: Value,
  b: Value,
  line: number,
  compute: (a: number, b: number) => number,
  name: string,
): number {
  const [x, y] = [asNumber(a), asNumber(b)];
  const own = metamethod(a, name) ?? metamethod(b, name);
  if (own !== undefined) return first(own(a, b)) as number;
  if (x === undefined || y === undefined)
    return fail(`attempt to perform arithmetic on a ${typeOf(x === undefined ? a : b)} value`, line);
  return compute(x, y);
}

function compared(a: Value, b: Value, line: number): never {
  const [x, y] = [typeOf(a), typeOf(b)];
  return fail(x === y ? `attempt to compare two ${x} values` : `attempt to compare ${x} with ${y}`, line);
}

const remainder = (a: number, b: number): number => a - Math.floor(a / b) * b;

export const operations = {
  step: (): void => {
    running.steps += 1;
    if (running.steps > STEPS_MAX)
      throw new EndlessScript(
        `the script did not end within ${STEPS_MAX} steps of its loops. This server, which is simulated, ends it`,
      );
  },
  Many,
  none,
  first,
  spread,
  truthy: (value: Value): boolean => value !== undefined && value !== false,
  add: (a: Value, b: Value, line: number): number =>
    typeof a === 'number' && typeof b === 'number' ? a + b : arithmetic(a, b, line, (x, y) => x + y, '__add'),
  subtract: (a: Value, b: Value, line: number): number =>
    typeof a === 'number' && typeof b === 'number' ? a - b : arithmetic(a, b, line, (x, y) => x - y, '__sub'),
  multiply: (a: Value, b: Value, line: number): number =>
    typeof a === 'number' && typeof b === 'number' ? a * b : arithmetic(a, b, line, (x, y) => x * y, '__mul'),
  divide: (a: Value, b: Value, line: number): number => arithmetic(a, b, line, (x, y) => x / y, '__div'),
  modulo: (a: Value, b: Value, line: number): number => arithmetic(a, b, line, remainder, '__mod'),
  power: (a: Value, b: Value, line: number): number => arithmetic(a, b, line, Math.pow, '__pow'),
  negate: (a: Value, line: number): number =>
    typeof a === 'number' ? -a : arithmetic(a, a, line, (x) => -x, '__unm'),
  concat(a: Value, b: Value, line: number, what: string): string {
    if (typeof a === 'string' && typeof b === 'string') return a + b;
    const own = metamethod(a, '__concat') ?? metamethod(b, '__concat');
    if (own !== undefined) return first(own(a, b)) as string;
    const wrong = typeof a === 'string' || typeof a === 'number' ? b : a;
    if (typeof wrong !== 'string' && typeof wrong !== 'number')
      return fail(
        `attempt to concatenate ${what === '' ? '' : `${what} (`}a ${typeOf(wrong)} value${what === '' ? '' : ')'}`,
        line,
      );
    return asText(a) + asText(b);
  },
  length(value: Value, line: number): number {
    if (typeof value === 'string' || value instanceof Table) return value.length;
    return fail(`attempt to get length of a ${typeOf(value)} value`, line);
  },
  less(a: Value, b: Value, line: number): boolean {
    if ((typeof a === 'number' && typeof b === 'number') || (typeof a === 'string' && typeof b === 'string'))
      return a < b;
    const own = metamethod(a, '__lt');
    return own === undefined ? compared(a, b, line) : operations.truthy(first(own(a, b)));
  },
  atMost(a: Value, b: Value, line: number): boolean {
    if ((typeof a === 'number' && typeof b === 'number') || (typeof a === 'string' && typeof b === 'string'))
      return a <= b;
    const own = metamethod(a, '__le');
    return own === undefined ? compared(a, b, line) : operations.truthy(first(own(a, b)));
  },
  index(table: Value, key: Value, line: number, what: string): Value {
    if (table instanceof Table) {
      const value = table.get(key);
      return value === undefined && table.metatable !== undefined ? inherited(table, key) : value;
    }
    if (typeof table === 'string') return (strings.methods as Table).get(key);
    return fail(`attempt to index ${named(what, table)}`, line);
  },
  setIndex(table: Value, key: Value, value: Value, line: number, what: string): void {
    if (!(table instanceof Table)) return fail(`attempt to index ${named(what, table)}`, line);
    if (table.isReadonly) return operations.readOnly(line);
    const own = table.metatable === undefined ? undefined : table.metatable.get('__newindex');
    if (own !== undefined && table.get(key) === undefined) {
      if (typeof own === 'function') (own as LuaFunction)(table, key, value);
      else operations.setIndex(own, key, value, line, '');
      return;
    }
    if (key === undefined) return fail('table index is nil', line);
    if (Number.isNaN(key)) return fail('table index is NaN', line);
    table.set(key, value);
  },
  callee(value: Value, line: number, what: string): LuaFunction {
    if (typeof value === 'function') {
      running.line = line;
      return value as LuaFunction;
    }
    const own = value instanceof Table ? value.metatable?.get('__call') : undefined;
    if (typeof own === 'function') return (...args) => (own as LuaFunction)(value, ...args);
    return fail(`attempt to call ${named(what, value)}`, line);
  },
  limit(value: Value, line: number, what: string): number {
    return asNumber(value) ?? fail(`'for' ${what} must be a number`, line);
  },
  table(list: readonly Value[], pairs: readonly Value[]): Table {
    const table = Table.of(list);
    for (let i = 0; i < pairs.length; i += 2) table.set(pairs[i], pairs[i + 1]);
    return table;
  },
  noGlobal: (name: string, line: number): never =>
    fail(`Script attempted to access nonexistent global variable '${name}'`, line),
  readOnly: (line: number): never => fail('Attempt to modify a readonly table', line),
};

/** The library `string`, whose functions are also methods of texts, and the metatable that says so. */
export const strings: { methods?: Table; metatable?: Table } = {};

function named(what: string, value: Value): string {
  return what === '' ? `a ${typeOf(value)} value` : `${what} (a ${typeOf(value)} value)`;
}

function inherited(table: Table, key: Value): Value {
  const parent = table.metatable!.get('__index');
  if (typeof parent === 'function') return first((parent as LuaFunction)(table, key));
  return parent instanceof Table ? operations.index(parent, key, running.line, '') : undefined;
}
