/** Lua's `string`. */
import { general } from '../numbers.ts';
import { asNumber, asText, fail } from './operations.ts';
import type { Match } from './patterns.ts';
import { match } from './patterns.ts';
import type { LuaFunction, Value } from './values.ts';
import { first, Many, Table, typeOf } from './values.ts';

export function text(value: Value, place: number, name: string): string {
  if (typeof value === 'string') return value;
  if (typeof value === 'number') return asText(value);
  return fail(`bad argument #${place} to '${name}' (string expected, got ${got(value)})`);
}
export function number(value: Value, place: number, name: string): number {
  const known = asNumber(value);
  return known ?? fail(`bad argument #${place} to '${name}' (number expected, got ${got(value)})`);
}
const got = (value: Value): string => (value === undefined ? 'no value' : typeOf(value));

/** Indices start at 1; negative ones count from the end. @returns start (included) and end (excluded) */
function span(length: number, from: Value, to: Value, name: string): [number, number] {
  const [first, last] = [number(from ?? 1, 2, name), number(to ?? -1, 3, name)];
  const start = first < 0 ? Math.max(0, length + first) : Math.max(0, first - 1);
  return [start, Math.max(start, last < 0 ? length + last + 1 : Math.min(last, length))];
}

/** Characters without which a pattern is plain text. */
const special = /[\^$*+?.([%-]/;

function found(value: Value, pattern: Value, init: Value, plain: Value, name: string): Match | null {
  const [all, wanted] = [text(value, 1, name), text(pattern, 2, name)];
  const [from] = span(all.length, init, undefined, name);
  if (number(init ?? 1, 3, name) > all.length + 1) return null;
  if ((plain === undefined || plain === false) && special.test(wanted)) return match(all, wanted, from);
  const start = all.indexOf(wanted, from);
  return start < 0 ? null : { start, end: start + wanted.length, captures: [] };
}

function substitute(value: Value, pattern: Value, by: Value, most: Value): Value {
  const [all, wanted] = [text(value, 1, 'gsub'), text(pattern, 2, 'gsub')];
  const limit = most === undefined ? Infinity : number(most, 4, 'gsub');
  let [result, at, count] = ['', 0, 0];
  while (count < limit) {
    const next = match(all, wanted, at);
    if (next === null) break;
    count += 1;
    result += all.slice(at, next.start) + replacement(by, all.slice(next.start, next.end), next.captures);
    if (next.end > next.start) at = next.end;
    else {
      result += all.slice(next.start, next.start + 1);
      at = next.start + 1;
    }
    if (at > all.length || wanted.startsWith('^')) break;
  }
  return new Many([result + all.slice(at), count]);
}

function replacement(by: Value, whole: string, captures: Match['captures']): string {
  const key = captures[0] ?? whole;
  if (typeof by === 'string' || typeof by === 'number')
    return asText(by).replace(/%(.)/gs, (_, sign: string) => {
      if (sign === '0') return whole;
      return /\d/.test(sign) ? asText(sign === '1' ? key : captures[Number(sign) - 1]) : sign;
    });
  if (typeof by !== 'function' && !(by instanceof Table))
    return fail(`bad argument #3 to 'gsub' (string/function/table expected)`);
  const value =
    by instanceof Table
      ? by.get(key)
      : first((by as LuaFunction)(...(captures.length > 0 ? captures : [whole])));
  if (value === undefined || value === false) return whole;
  if (typeof value === 'string' || typeof value === 'number') return asText(value);
  return fail(`invalid replacement value (a ${typeOf(value)})`);
}

/** C's `printf`, as far as Lua supports it. */
function format(pattern: Value, ...args: Value[]): string {
  let place = 0;
  return text(pattern, 1, 'format').replace(
    /%([-+ #0]*)(\d*)(?:\.(\d*))?(.)/gs,
    (_, flags: string, width: string, precision: string | undefined, kind: string) => {
      if (kind === '%') return '%';
      const value = args[place];
      if (value === undefined && place < args.length)
        return fail(
          `bad argument #${place + 2} to 'format' (${kind === 's' ? 'string' : 'number'} expected, got nil)`,
        );
      place += 1;
      const digits = precision === undefined ? undefined : Number(precision);
      return padded(formatted(value, kind, digits, place + 1), flags, Number(width), kind);
    },
  );
}

function formatted(value: Value, kind: string, digits: number | undefined, place: number): string {
  if (kind === 's') return text(value, place, 'format').slice(0, digits);
  if (kind === 'q')
    return `"${text(value, place, 'format')
      .replace(/["\\\n]/g, '\\$&')
      .replace(/\r/g, '\\r')
      .replace(/\0/g, '\\000')}"`;
  const amount = number(value, place, 'format');
  if (kind === 'c') return String.fromCharCode(amount & 255);
  if ('diu'.includes(kind)) {
    const whole = BigInt(Math.trunc(amount))
      .toString()
      .replace('-', '')
      .padStart(digits ?? 0, '0');
    return amount <= -1 ? `-${whole}` : whole;
  }
  if ('xXo'.includes(kind)) {
    const whole = BigInt.asUintN(64, BigInt(Math.trunc(amount))).toString(kind === 'o' ? 8 : 16);
    return kind === 'X' ? whole.toUpperCase() : whole;
  }
  if (!Number.isFinite(amount)) return general(amount);
  if (kind === 'f') return amount.toFixed(digits ?? 6);
  if (kind === 'e' || kind === 'E') {
    const shown = amount.toExponential(digits ?? 6).replace(/e([+-])(\d)$/, 'e$10$2');
    return kind === 'E' ? shown.toUpperCase() : shown;
  }
  if (kind === 'g' || kind === 'G') return general(amount, digits === undefined ? 6 : Math.max(1, digits));
  return fail(`invalid option '%${kind}' to 'format'`);
}

function padded(shown: string, flags: string, width: number, kind: string): string {
  const signed = !'scq'.includes(kind) && !shown.startsWith('-') && /[+ ]/.test(flags);
  const full = signed ? (flags.includes('+') ? '+' : ' ') + shown : shown;
  if (flags.includes('-')) return full.padEnd(width);
  if (!flags.includes('0') || 'scq'.includes(kind)) return full.padStart(width);
  const sign = /^[-+ ]?/.exec(full)![0];
  return sign + full.slice(sign.length).padStart(width - sign.length, '0');
}

export const stringLibrary: { readonly [name: string]: LuaFunction } = {
  len: (value) => text(value, 1, 'len').length,
  sub: (value, from, to) => {
    const all = text(value, 1, 'sub');
    return all.slice(...span(all.length, from, to, 'sub'));
  },
  // In C, only ASCII letters have two cases.
  upper: (value) => text(value, 1, 'upper').replace(/[a-z]+/g, (letters) => letters.toUpperCase()),
  lower: (value) => text(value, 1, 'lower').replace(/[A-Z]+/g, (letters) => letters.toLowerCase()),
  rep: (value, count) => text(value, 1, 'rep').repeat(Math.max(0, number(count, 2, 'rep'))),
  reverse: (value) => [...text(value, 1, 'reverse')].reverse().join(''),
  byte: (value, from = 1, to = from) => {
    const all = text(value, 1, 'byte');
    return new Many([...all.slice(...span(all.length, from, to, 'byte'))].map((one) => one.charCodeAt(0)));
  },
  char: (...codes) => String.fromCharCode(...codes.map((code, i) => number(code, i + 1, 'char') & 255)),
  format,
  find: (value, pattern, init, plain) => {
    const place = found(value, pattern, init, plain, 'find');
    return place === null ? undefined : new Many([place.start + 1, place.end, ...place.captures]);
  },
  match: (value, pattern, init) => {
    const place = found(value, pattern, init, false, 'match');
    if (place === null) return undefined;
    return place.captures.length > 0
      ? new Many(place.captures)
      : text(value, 1, 'match').slice(place.start, place.end);
  },
  gmatch: (value, pattern) => {
    const [all, wanted] = [text(value, 1, 'gmatch'), text(pattern, 2, 'gmatch')];
    let at = 0;
    return () => {
      const next = at > all.length ? null : match(all, wanted, at);
      if (next === null) return undefined;
      at = next.end > next.start ? next.end : next.end + 1;
      return next.captures.length > 0 ? new Many(next.captures) : all.slice(next.start, next.end);
    };
  },
  gsub: substitute,
  // Redis does not load compiled code.
  dump: () => '\x1bLua',
};
