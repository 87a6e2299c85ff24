/** SORT: returns the items of a list or a set in another order, or values of other keys for them. */
import type { Client } from './client.ts';
import { Options } from './command.ts';
import { Hash, Members } from './data/hash.ts';
import { Sequence } from './data/sequence.ts';
import { SortedSet } from './data/sorted-set.ts';
import { errors, RedisError } from './errors.ts';
import type { Keyspace, List } from './keyspace.ts';
import type { Reply } from './reply.ts';

const notADouble = new RedisError("ERR One or more scores can't be converted into double");

type Limit = readonly [from: number, count: number] | null;

/** @param mayStore false for SORT_RO */
export function sort({ db, isScript }: Client, words: readonly string[], mayStore: boolean): Reply {
  const options = new Options(words, 2);
  let by: string | null = null;
  let limit: Limit = null;
  let [descending, asTexts] = [false, false];
  const gets: string[] = [];
  let target: string | null = null;
  while (options.left > 0) {
    const name = options.name();
    if (name === 'BY') by = options.text();
    else if (name === 'LIMIT') limit = [options.integer(), options.integer()];
    else if (name === 'GET') gets.push(options.text());
    else if (name === 'ASC' || name === 'DESC') descending = name === 'DESC';
    else if (name === 'ALPHA') asTexts = true;
    else if (name === 'STORE' && mayStore) target = options.text();
    else throw errors.syntax;
  }
  const value = db.get(words[1]!);
  if (
    value !== undefined &&
    !(value instanceof Sequence || value instanceof Members || value instanceof SortedSet)
  )
    throw errors.wrongType;
  // A pattern without a star means: as they are. Only a set has no order of its own, which it needs if others
  // can see it.
  const isAsIs = by !== null && !by.includes('*');
  const byName = isAsIs && value instanceof Members && (target !== null || isScript);
  let items: readonly string[];
  if (isAsIs && value !== undefined && !(value instanceof Members))
    items = asStored(value, descending, limit);
  else {
    const all = value === undefined ? [] : [...(value instanceof SortedSet ? value.scores.keys() : value)];
    if (!isAsIs || byName) sortBy(db, all, byName ? null : by, asTexts || byName, descending);
    items = all.slice(...spanOf(limit, all.length));
  }
  const found =
    gets.length === 0 ? items : items.flatMap((item) => gets.map((pattern) => lookUp(db, pattern, item)));
  if (target === null) return found;
  return db.store(target, Sequence.of(found.map((item) => item ?? '')), 'sortstore');
}

/** Start (included) and end (excluded). */
function spanOf(limit: Limit, length: number): [from: number, to: number] {
  if (limit === null) return [0, length];
  const from = Math.min(length, Math.max(0, limit[0]));
  return [from, limit[1] < 0 ? length : Math.min(length, from + limit[1])];
}

function asStored(value: List | SortedSet, reverse: boolean, limit: Limit): readonly string[] {
  const { length } = value instanceof SortedSet ? value.order : value;
  const [from, to] = spanOf(limit, length);
  const [start, end] = reverse ? [length - to, length - from] : [from, to];
  const items =
    value instanceof SortedSet
      ? value.order.slice(start, end).map(([member]) => member)
      : value.slice(start, end);
  return reverse ? items.reverse() : items;
}

function sortBy(
  db: Keyspace,
  items: string[],
  by: string | null,
  asTexts: boolean,
  descending: boolean,
): void {
  const weights = new Map(items.map((item) => [item, by === null ? item : lookUp(db, by, item)]));
  const sign = descending ? -1 : 1;
  const compare = asTexts ? compareTexts : compareNumbers;
  if (!asTexts && [...weights.values()].some((weight) => Number.isNaN(Number(weight)))) throw notADouble;
  items.sort(
    (a, b) => sign * (compare(weights.get(a) ?? null, weights.get(b) ?? null) || compareTexts(a, b)),
  );
}

function compareTexts(a: string | null, b: string | null): number {
  return (a ?? '') < (b ?? '') ? -1 : a === b ? 0 : 1;
}

function compareNumbers(a: string | null, b: string | null): number {
  return Number(a) - Number(b);
}

/** The value of another key for an item: `weight_*`, `user_*->name`, or `#` for the item itself. */
function lookUp(db: Keyspace, pattern: string, item: string): string | null {
  if (pattern === '#') return item;
  if (!pattern.includes('*')) return null;
  const [, before, after, field] = /^(.*?)\*(.*?)(?:->(.+))?$/s.exec(pattern)!;
  const value = db.get(`${before}${item}${after}`);
  if (field !== undefined) return value instanceof Hash ? (value.get(field) ?? null) : null;
  return typeof value === 'string' ? value : null;
}
