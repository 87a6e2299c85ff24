/** Writes an object or a list into a query, in one of the styles of OpenAPI. */
import type { Joined } from './http-calls.ts';

/** `a=1&b=2`, `name[a]=1`, JSON, or `name=1,2`. */
export type QueryStyle = 'exploded' | 'deep' | 'json' | { readonly separator: string };

export type Pair = readonly [name: string, value: unknown];

/** An object with one of these fields stands for a single value that is filled in later. */
const BLANKS = ['$known', '$fresh', '$from'];

export function inQuery(name: string, value: unknown, style: QueryStyle): Pair[] {
  const isObject = hasFields(value) && !Array.isArray(value);
  if (style === 'json') return [[name, Array.isArray(value) ? [value] : value]];
  if (style === 'deep') return inBrackets(name, value);
  if (style === 'exploded') return isObject ? Object.entries(value) : [[name, value]];
  const items: unknown = isObject ? Object.entries(value).flat() : value;
  return [[name, Array.isArray(items) ? ({ $joined: items, ...style } satisfies Joined) : value]];
}

function inBrackets(name: string, value: unknown): Pair[] {
  if (!hasFields(value)) return [[name, value]];
  return Object.entries(value).flatMap(([key, inner]) => inBrackets(`${name}[${key}]`, inner));
}

function hasFields(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !BLANKS.some((blank) => blank in value);
}
