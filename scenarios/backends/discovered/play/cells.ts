/** Flattens responses and rows into single values. A value in both links a request with a column. */
import type { Json } from '../../../../core/observe-requests.ts';
import type { DataChange } from '../../../../properties/backends/atomic/outcome.ts';
import type { Place } from '../watch/observed.ts';

export type Plain = string | number | boolean | null;

export interface Leaf {
  readonly at: Place;
  readonly value: Plain;
}

export interface Cell {
  /** With its table, and without positions in lists: `carts.items._id`. */
  readonly column: string;
  readonly value: Plain;
  readonly isInsert: boolean;
}

const DEPTH_MAX = 8;
const ITEMS_MAX = 200;

export function leavesIn(data: Json | undefined, at: Place = []): readonly Leaf[] {
  if (data === undefined || at.length > DEPTH_MAX) return [];
  if (typeof data !== 'object' || data === null) return [{ at, value: data }];
  return Object.entries(data)
    .slice(0, ITEMS_MAX)
    .flatMap(([name, inner]) => leavesIn(inner, [...at, name]));
}

export function cellsOfRow(table: string, row: Json | undefined, isInsert = true): readonly Cell[] {
  return leavesIn(row).map(({ at, value }) => ({
    column: [table, ...at.filter((name) => !/^\d+$/.test(name))].join('.'),
    value,
    isInsert,
  }));
}

/** The values that these changes have added. */
export function newCells(changes: readonly DataChange[]): readonly Cell[] {
  return changes.flatMap(({ kind, name, before, after }) => {
    if (kind !== 'record') return [];
    const old = cellsOfRow(name, before);
    return cellsOfRow(name, after, before === undefined).filter(
      ({ column, value }) => !old.some((one) => one.column === column && one.value === value),
    );
  });
}

export function tableOf(column: string): string {
  return column.slice(0, column.indexOf('.'));
}

export function fieldOf(column: string): string {
  return column.slice(column.indexOf('.') + 1);
}

/** Programs change the case of addresses and codes, and take numbers as text. */
export function isSame(one: unknown, other: unknown): boolean {
  return one != null && other != null && String(one).toLowerCase() === String(other).toLowerCase();
}

/** Whether it is unlikely that two places have this value by chance. */
export function isDistinct(value: unknown): boolean {
  return /\d/.test(String(value)) ? String(value).length >= 5 : String(value).length >= 8;
}

/** Whether it may be a token. */
export function isOpaque(value: unknown): boolean {
  return (
    typeof value === 'string' && /^[\w.~+/=%|:-]{16,}$/.test(value) && !/^\d{4}-\d\d-|^\w+:\/|^\//.test(value)
  );
}

/** Nothing but its name tells a code or a key from a state. This only keeps values from the search. */
export function mayBeSecret(name: string): boolean {
  return /secret|pass(word|phrase|code|wd)|invit|(code|key|token|pin|otp)s?$/i.test(name);
}

/** A name without case and signs: `user_id` and `userId` are the same. */
export function plainName(name: string): string {
  return name.toLowerCase().replace(/[^\p{L}\d]/gu, '');
}
