/** Chooses the index for a query. A plan finds at least all that match; the filter does the rest. */
import { BSONRegExp, MaxKey, MinKey } from 'bson';
import { MongoError } from '../errors.ts';
import { firstName } from '../language/fields.ts';
import { compileFilter } from '../language/index.ts';
import { isNumeric, numberOf } from '../values/numbers.ts';
import type { Collator } from '../values/order.ts';
import { compare } from '../values/order.ts';
import type { Doc, Value } from '../values/value.ts';
import { docOf, isArray, isDoc } from '../values/value.ts';
import type { Collection } from './collection.ts';
import type { Key } from './index-keys.ts';
import { rootOf } from './index-keys.ts';
import { plainContext } from './plain-context.ts';
import type { KeyRange, SortedIndex } from './sorted-index.ts';

export interface Query {
  readonly filter: Doc;
  readonly sort?: Doc | undefined;
  readonly hint?: Value | undefined;
  readonly collator: Collator | null;
}

export interface Plan {
  /** Null, and no branches: all documents, in the order of their insertion. */
  readonly index: SortedIndex | null;
  readonly ranges: readonly KeyRange[];
  readonly isBackwards: boolean;
  /** Whether it finds them in the order that the query asks for. */
  readonly isSorted: boolean;
  /** Whether each range has that order. The real server merges them, so ties come in the same order. */
  readonly ordersTies: boolean;
  /** For `$or`: it finds what these find, one after the other. */
  readonly branches?: readonly Plan[];
}

/** A filter puts these bounds on one path. */
export interface Bounds {
  /** The field equals one of these values. */
  points?: readonly Value[];
  low?: Value;
  high?: Value;
}

const RANGES_MAX = 10_000;

/** @throws MongoError if the hint names no index */
export function planOf(collection: Collection, query: Query): Plan {
  const indexes = collection.indexes.filter(({ spec }) => spec.get('hidden') !== true);
  const { hint, sort } = query;
  const natural = numberOf((isDoc(hint) ? hint.get('$natural') : undefined) ?? sort?.get('$natural'));
  const isSorted = sort === undefined || sort.has('$natural');
  const scan = { index: null, ranges: [], isBackwards: natural === -1, isSorted, ordersTies: isSorted };
  if (natural !== undefined) return scan;
  const bounds = boundsOf(query.filter);
  const withNull = boundsOf(query.filter, (value) => value === null || isExact(value));
  const isHinted = hint !== undefined && !(isDoc(hint) && hint.size === 0);
  const plans = (isHinted ? [hinted(indexes, hint)] : indexes).flatMap((index) => {
    // A sparse index lacks the documents without the field, and an array may match null without that key.
    const plan = planWith(index, index.isSparse || index.isMultikey ? bounds : withNull, query);
    const isComplete = (plan.score >= 1 || !index.isSparse) && covers(index, bounds, query);
    return !index.isInert && (isHinted || (plan.score > 0 && isComplete)) ? [plan] : [];
  });
  const best = plans.sort((a, b) => b.score - a.score)[0] ?? { ...scan, ...branchesOf(collection, query) };
  // The real server tries the plans, and one that needs no sort often wins.
  return { ...best, ordersTies: [best, ...plans].some(({ ordersTies }) => ordersTies) };
}

/** Null unless each branch of an `$or` has an index. */
function branchesOf(collection: Collection, query: Query): Pick<Plan, 'branches' | 'ordersTies'> | null {
  const { filter, sort, collator } = query;
  const filters = filter.get('$or') as readonly Doc[] | undefined;
  const branches = filters?.map((one) => planOf(collection, { filter: one, sort, collator }));
  if (!branches?.every(({ index }) => index !== null)) return null;
  return { branches, ordersTies: branches.every(({ ordersTies }) => ordersTies) };
}

/** By path. By default, it leaves out values that match more than their equals: null, arrays and patterns. */
export function boundsOf(
  filter: Doc,
  isPoint = isExact,
  found = new Map<string, Bounds>(),
): ReadonlyMap<string, Bounds> {
  for (const [path, condition] of filter) {
    if (path === '$and' && isArray(condition))
      for (const one of condition) boundsOf(one as Doc, isPoint, found);
    if (path.startsWith('$')) continue;
    const hasOperators = isDoc(condition) && [...condition.keys()][0]?.startsWith('$') === true;
    const bounds = found.get(path) ?? {};
    found.set(path, bounds);
    for (const [operator, value] of hasOperators ? condition : [['$eq', condition] as const]) {
      if (operator === '$in' && isArray(value) && value.every(isPoint)) bounds.points ??= value;
      if (operator === '$eq' && isPoint(value)) bounds.points = [value];
      if (!isExact(value)) continue;
      if (operator === '$gt' || operator === '$gte') bounds.low = value;
      if (operator === '$lt' || operator === '$lte') bounds.high = value;
    }
  }
  return found;
}

function isExact(value: Value): boolean {
  return (
    value !== null && !isArray(value) && ![BSONRegExp, MinKey, MaxKey].some((kind) => value instanceof kind)
  );
}

function hinted(indexes: readonly SortedIndex[], hint: Value): SortedIndex {
  const index = indexes.find(({ name, spec }) => name === hint || compare(spec.get('key')!, hint) === 0);
  if (index !== undefined) return index;
  throw new MongoError(
    'BadValue',
    'planner returned error :: caused by :: hint provided does not correspond to an existing index',
  );
}

/** A partial index has all that a query can find, if each of its conditions follows from an equality. */
function covers(index: SortedIndex, bounds: ReadonlyMap<string, Bounds>, query: Query): boolean {
  const conditions = (index.spec.get('partialFilterExpression') as Doc | undefined) ?? [];
  return [...conditions].every(([path, condition]) => {
    const meets = compileFilter(docOf({ value: condition }), plainContext(index.collator));
    // Equal numbers may be of different types.
    const asksType = isDoc(condition) && condition.has('$type');
    const implies = (value: Value): boolean =>
      !differs(index, query, value) && !(asksType && isNumeric(value)) && meets(docOf({ value })) !== null;
    return bounds.get(path)?.points?.every(implies) ?? false;
  });
}

/** Whether the index and the query may compare this value in different ways. */
function differs({ collator }: SortedIndex, query: Query, value: Value): boolean {
  return collator?.id !== query.collator?.id && (typeof value === 'string' || isDoc(value));
}

function planWith(
  index: SortedIndex,
  all: ReadonlyMap<string, Bounds>,
  query: Query,
): Plan & { score: number } {
  const hasOwnOrder = index.collator?.id !== query.collator?.id;
  const boundsAt = (field: number): Bounds => {
    const path = index.paths[field] ?? '';
    const bounds = all.get(path) ?? {};
    // A key comes from one element of an array, but two conditions may be met by two elements.
    const sharesArray =
      index.isMultikey && index.paths.slice(0, field).some((other) => rootOf(other) === rootOf(path));
    const values = Object.values(bounds).flat() as Value[];
    return sharesArray || values.some((one) => differs(index, query, one)) ? {} : bounds;
  };
  let [prefixes, fixed]: [Key[], number] = [[[]], 0];
  for (let { points } = boundsAt(0); points !== undefined; { points } = boundsAt((fixed += 1))) {
    if (fixed > 0 && prefixes.length * points.length > RANGES_MAX) break;
    prefixes = prefixes.flatMap((prefix) => points!.map((point) => [...prefix, point]));
  }
  prefixes.sort((a, b) => index.compare(a, b));
  const { low, high: upper } = boundsAt(fixed);
  // Two elements of an array may each meet one bound.
  const high = index.isMultikey && low !== undefined ? undefined : upper;
  const [first, last] = (index.directions[fixed] === -1 ? [high, low] : [low, high]).map((one) =>
    one === undefined ? [] : [one],
  );
  const ranges = prefixes
    .filter((prefix, i) => i === 0 || index.compare(prefixes[i - 1]!, prefix) !== 0)
    .map((prefix) => ({ first: [...prefix, ...first!], last: [...prefix, ...last!] }));
  const inRange = query.sort === undefined || hasOwnOrder ? 0 : directionFor(index, fixed, query.sort);
  const direction = !index.isMultikey && ranges.length === 1 ? inRange : 0;
  const isLookup = index.isUnique && fixed === index.paths.length;
  const score = (isLookup ? 100 : 2 * fixed) + Number((low ?? high) !== undefined) + Math.abs(direction) / 2;
  return {
    index,
    ranges,
    isBackwards: direction < 0,
    isSorted: query.sort === undefined || direction !== 0,
    ordersTies: query.sort === undefined || inRange !== 0,
    score,
  };
}

/** @returns 1 or -1 if the keys with the same fixed fields have that order, or its reverse; else 0 */
function directionFor({ paths, directions }: SortedIndex, fixed: number, sort: Doc): number {
  const signFrom = (first: number, fields: readonly (readonly [string, Value])[]): number[] =>
    fields.map(([path, order], i) =>
      paths[first + i] === path ? (numberOf(order) ?? 0) * directions[first + i]! : 0,
    );
  const free = [...sort].filter(([path]) => !paths.slice(0, fixed).includes(path));
  const signs = free.length > 0 ? signFrom(fixed, free) : signFrom(paths.indexOf(firstName(sort)), [...sort]);
  return signs.every((sign) => sign === signs[0]) ? (signs[0] ?? 0) : 0;
}

/** The ids of the documents, as they are when each is asked for. */
export function* idsOf({ docs }: Collection, plan: Plan): Generator<number> {
  if (plan.index === null && plan.branches === undefined)
    return yield* plan.isBackwards ? [...docs.ids()].reverse() : docs.ids();
  // Otherwise a document that moves ahead in the index comes again, as on the real server.
  const seen = plan.index?.isMultikey === false ? null : new Set<number>();
  for (const { index, ranges, isBackwards } of plan.branches ?? [plan])
    for (const range of ranges)
      for (const id of index!.scan(range, isBackwards)) {
        if (seen?.has(id)) continue;
        seen?.add(id);
        yield id;
      }
}
