/** Reads one comparison of SQL, such as `lower(u.email) = lower($1)` or `state IN ('new', 'paid')`. */
import type { Item } from './sql-tree.ts';
import { is, isGroup, identifierOf, namesAt, split, unwrapped } from './sql-tree.ts';

type Items = readonly Item[];

export interface Comparison {
  /** The parts of the column's name, with its table if it has one. */
  readonly names: readonly string[];
  readonly value: string;
}

/** Each has its tokens. The signs of `@>` and `&&` are tokens of their own. */
const OPERATORS = ['=', 'in', 'like', 'ilike', 'is not distinct from', '@ >', '< @', '& &'].map((one) =>
  one.split(' '),
);
/** A value is still known after these functions. */
const KEEPS_VALUE = ['lower', 'upper', 'trim', 'btrim', 'unaccent', 'date'];
const NO_COLUMN = ['true', 'false', 'null', 'current_date', 'current_timestamp', 'current_user'];
const ARRAY_ITEM = /"((?:[^"\\]|\\.)*)"|[^{},\s][^{},]*/gs;

/** @param parameters the values of `$1`, `$2` … @returns nothing for any other expression */
export function comparisonsIn(items: Items, parameters: readonly string[]): readonly Comparison[] {
  for (const at of items.keys()) {
    const operator = OPERATORS.find((words) => words.every((word, i) => is(items[at + i], word)));
    if (operator === undefined) continue;
    const [left, right] = [items.slice(0, at), items.slice(at + operator.length)];
    return compared(left, operator.join(' '), right, parameters);
  }
  return [];
}

function compared(left: Items, operator: string, right: Items, parameters: readonly string[]): Comparison[] {
  const pairs = (column: Items, values: readonly string[]): Comparison[] => {
    const names = columnOf(column);
    return names === null ? [] : values.map((value) => ({ names, value }));
  };
  const [first, second] = right;
  if (operator === 'in')
    return isGroup(first) ? split(first, ',').flatMap((one) => compared(left, '=', one, parameters)) : [];
  if (/^[@<&]/.test(operator)) return pairs(left, listOf(right, parameters));
  const isAny = is(first, 'any', 'some') && isGroup(second);
  const values = isAny ? listOf(second, parameters) : valueOf(right, parameters);
  if (operator.endsWith('like')) return pairs(left, values.map(withoutWildcards).filter(Boolean));
  const columns = split(unwrapped(left), ',');
  const row = split(unwrapped(right), ',');
  if (columns.length > 1) return columns.flatMap((one, i) => pairs(one, valueOf(row[i] ?? [], parameters)));
  return [...pairs(left, values), ...pairs(isAny ? second : right, valueOf(left, parameters))];
}

function plain(given: Items): Items {
  const items = unwrapped(given);
  const [name, inner] = items;
  return items.length === 2 && is(name, ...KEEPS_VALUE) && isGroup(inner) ? plain(inner) : items;
}

function columnOf(given: Items): readonly string[] | null {
  const items = plain(given);
  const names = namesAt(items, 0);
  return items.length === 2 * names.length - 1 && !is(items[0], ...NO_COLUMN) ? names : null;
}

/** @returns one value, or none */
function valueOf(given: Items, parameters: readonly string[]): readonly string[] {
  const items = plain(given);
  const [first, second] = items;
  if (first === undefined) return [];
  const parts = is(first, 'concat') && isGroup(second) ? split(second, ',') : split(items, '|');
  if (parts.length > 1) {
    const values = parts.filter((part) => part.length > 0).map((part) => valueOf(part, parameters));
    return values.every((one) => one.length > 0) ? [values.join('')] : [];
  }
  if (is(first, '-')) return valueOf(items.slice(1), parameters).map((value) => `-${value}`);
  if (isGroup(first) || (items.length > 1 && !is(second, 'escape', 'collate'))) return [];
  if (first.kind === 'parameter') return parameters.slice(Number(first.text) - 1, Number(first.text));
  return first.kind === 'text' || first.kind === 'number' || is(first, 'true', 'false') ? [first.text] : [];
}

/** The items of `ARRAY[1, 2]` or of `'{1,2}'`. */
function listOf(given: Items, parameters: readonly string[]): readonly string[] {
  const items = unwrapped(given);
  const [first, second] = items;
  if (identifierOf(first) === 'array' && isGroup(second))
    return split(second, ',').flatMap((one) => valueOf(one, parameters));
  const [text = ''] = valueOf(items, parameters);
  // JSON has braces, too.
  if (!/^\{(?!"[^"]*"\s*:).*\}$/s.test(text)) return [];
  return [...text.matchAll(ARRAY_ITEM)].map(
    ([all, quoted]) => quoted?.replace(/\\(.)/gs, '$1') ?? all.trim(),
  );
}

function withoutWildcards(pattern: string): string {
  return pattern.replace(/^%+|(?<!\\)%+$/g, '').replace(/\\(.)/gs, '$1');
}
