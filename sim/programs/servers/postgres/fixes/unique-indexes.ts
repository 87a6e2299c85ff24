/** Turns the conditions of a read into the unique indexes that enforce them. */
import type { UniqueIndex } from '../../../../store.ts';
import { ruleOf, type IsConstant, type Statement } from '../../fixes.ts';
import type { Node, Nodes, Query, Source } from './tree.ts';
import { clauseOf, columnsIn, is, levelsOf, quotedName, queryOf, sqlOf, targetOf, treeOf } from './tree.ts';

/** What one condition adds to an index. Without both, it adds nothing. */
interface Part {
  readonly key?: string | undefined;
  /** A condition of a partial index. It takes the place of the key, unless the index has no other one. */
  readonly filter?: string;
}

interface Comparison {
  /** The side with the columns of the table. */
  readonly left: Nodes;
  /** `=`, `not in`, `is not`. Empty: the condition has none of these. */
  readonly operator: string;
  readonly right: Nodes;
}

interface Context {
  readonly read: Statement;
  readonly isConstant: IsConstant;
  /** The columns by which an update finds its own row. */
  readonly ownRow: readonly string[];
  isOwn(column: Node): boolean;
}

const OPERATORS = ['=', '<>', '!=', 'is', 'not', 'in', 'like', 'ilike', 'distinct', 'from'];
const EQUAL = ['=', 'in', 'like', 'ilike', 'is not distinct from'];
const UNEQUAL = ['<>', '!=', 'not in', 'is distinct from'];
const ERROR = { code: '23505', text: 'duplicate key value' };

export function uniqueIndexes(
  read: Statement,
  write: Statement,
  isConstant: IsConstant,
): readonly UniqueIndex[] {
  const target = targetOf(treeOf(write.text));
  if (target === null) return [];
  const { table, level } = target;
  const isInsert = level.some((node) => is(node, 'into'));
  const namesIn = (nodes: Nodes): readonly string[] => columnsIn(nodes).map(({ text }) => text);
  const changed = namesIn(clauseOf(level, 'set', ['from', 'where', 'returning']));
  const ownRow = isInsert ? [] : namesIn(clauseOf(level, 'where', ['returning']));
  const named = levelsOf(level).flatMap(namesIn);
  const indexesOf = ({ sources, alternatives }: Query, source: Source): readonly UniqueIndex[] => {
    const isOwn = ({ path, text }: Node): boolean =>
      path.length > 0
        ? path.at(-1)?.text === source.alias.text
        : sources.length === 1 || named.includes(text);
    const isChanged = (column: Node): boolean =>
      isOwn(column) && changed.includes(column.text) && !ownRow.includes(column.text);
    return alternatives
      .filter((conditions) => isInsert || conditions.flatMap(columnsIn).some(isChanged))
      .flatMap((conditions) => indexOf(table, conditions, { read, isConstant, ownRow, isOwn }) ?? []);
  };
  return levelsOf(treeOf(read.text))
    .flatMap((one) => queryOf(one) ?? [])
    .flatMap((query) =>
      query.sources.flatMap((source) => (source.table.text === table.text ? indexesOf(query, source) : [])),
    );
}

export function isCount(read: Statement): boolean {
  return levelsOf(treeOf(read.text)).some((level) =>
    level.some((node, i) => is(node, 'count') && level[i + 1]?.kind === 'group'),
  );
}

/** Null: no index says the same as these conditions. */
function indexOf(table: Node, conditions: readonly Nodes[], context: Context): UniqueIndex | null {
  const all = conditions.map((condition) => comparisonOf(condition, context));
  const found = all.map((one) => partOf(one, all, context));
  const parts = found.filter((part) => part !== null);
  if (parts.length < found.length) return null;
  const plain = parts.filter(({ filter }) => filter === undefined).flatMap(({ key }) => key ?? []);
  const keys = [...new Set(plain.length > 0 ? plain : parts.flatMap(({ key }) => key ?? []))];
  if (keys.length === 0 || keys.some((key) => /^"?id"?$/.test(key))) return null;
  const filters = [...new Set(parts.flatMap(({ filter }) => filter ?? []))];
  const rest = ` (${keys.join(', ')})${filters.length === 0 ? '' : ` WHERE ${filters.join(' AND ')}`}`;
  return {
    place: table.text,
    label: table.text + unquoted(rest),
    rule: ruleOf(table.text, keys.map(inWords), filters.map(unquoted)),
    columns: keys.flatMap((key) => columnsIn(treeOf(key)).slice(0, 1)).map(({ text }) => text),
    equalFields: keys.flatMap((key) => fieldOfKey(key) ?? []),
    filterColumns: filters.flatMap((filter) => columnsIn(treeOf(filter))).map(({ text }) => text),
    statement: `CREATE UNIQUE INDEX ON ${[...table.path, table].map(quotedName).join('.')}${rest};`,
    error: ERROR,
  };
}

function unquoted(sql: string): string {
  return sql.replaceAll('"', '');
}

/** Null: the key computes something, so rows with different values may have the same key. */
function fieldOfKey(key: string): string | null {
  const plain = unquoted(key)
    .replace(/\b(lower|upper)\(|[()]| collate \S+|::\w+/g, '')
    .replace(/ ?->>? ?'(\w+)'/g, '.$1');
  return /^[\w.]+$/.test(plain) && !/\b(?!lower|upper)\w+\(/.test(key) ? plain : null;
}

function inWords(key: string): string {
  return unquoted(key).replace(/^(?:lower|upper)\((\w+)\)$/, '$1 (in any case of letters)');
}

function comparisonOf(condition: Nodes, { isOwn }: Context): Comparison {
  const from = condition.findIndex((node, i) => i > 0 && is(node, ...OPERATORS));
  if (from < 0) return { left: condition, operator: '', right: [] };
  const to = condition.findIndex((node, i) => i > from && !is(node, ...OPERATORS));
  // A collation on either side holds for the whole comparison.
  const end = is(condition.at(-2), 'collate') ? -2 : condition.length;
  const [left, right] = [condition.slice(0, from), condition.slice(to, end)];
  const collation = condition.slice(end);
  const operator = sqlOf(condition.slice(from, to)).toLowerCase();
  const isTurned = !columnsIn(left).some(isOwn) && columnsIn(right).length > 0;
  const [own, other] = isTurned ? [right, left] : [left, right];
  return { left: [...own, ...collation], operator, right: other };
}

/** Null: an index cannot have this condition, and would refuse too much without it. A range is one. */
function partOf(comparison: Comparison, all: readonly Comparison[], context: Context): Part | null {
  const { left, operator, right } = comparison;
  const { read, ownRow, isOwn } = context;
  if (left.some((node) => is(node, 'exists'))) return null;
  const column = columnsIn(left).find(isOwn);
  if (column === undefined) return {};
  const sql = sqlOf(left, read.values);
  if (operator === '')
    return left.every((node) => node === column || is(node, 'not')) ? { filter: sql } : null;
  if (operator === 'is' || operator === 'is not')
    return { filter: `${sql} ${operator.toUpperCase()} ${sqlOf(right)}` };
  const isEqual = EQUAL.includes(operator);
  if (!isEqual && !UNEQUAL.includes(operator)) return null;
  // An update leaves its own row out of its check, and so does an index.
  if (!isEqual && (column.text === 'id' || ownRow.includes(column.text))) return {};
  const key = isEqual ? keyOf(comparison, sql) : undefined;
  const [other] = columnsIn(right);
  if (other !== undefined) return isOwn(other) ? null : isChosen(other, all) ? { key } : {};
  const constants = constantsIn(right, context);
  if (constants === null) return isEqual ? { key } : null;
  const list = constants.join(', ');
  const [one, many] = isEqual ? ['=', 'IN'] : ['<>', 'NOT IN'];
  if (is(right[0], 'any', 'all')) return { key, filter: `${sql} ${one} ${sqlOf(right, read.values)}` };
  return { key, filter: constants.length === 1 ? `${sql} ${one} ${list}` : `${sql} ${many} (${list})` };
}

function keyOf({ left, operator }: Comparison, sql: string): string {
  if (operator === 'ilike') return `lower(${sql})`;
  const isCall = left.length === 2 && left[1]?.kind === 'group';
  return left.length === 1 || isCall ? sql : `(${sql})`;
}

/** Whether the read asks for certain rows of a joined table. Otherwise the join only adds columns. */
function isChosen(joined: Node, all: readonly Comparison[]): boolean {
  const isOfSameTable = ({ path }: Node): boolean => path.at(-1)?.text === joined.path.at(-1)?.text;
  return all.some(
    ({ left, operator, right }) =>
      EQUAL.includes(operator) && columnsIn(right).length === 0 && columnsIn(left).some(isOfSameTable),
  );
}

/** The values as SQL. Null: they may differ from request to request. */
function constantsIn(nodes: Nodes, { read, isConstant }: Context): readonly string[] | null {
  const leaves = levelsOf(nodes)
    .flat()
    .filter((node) => ['text', 'number', 'parameter'].includes(node.kind) || is(node, 'true', 'false'));
  const isFixed = ({ kind, text }: Node): boolean =>
    kind === 'parameter'
      ? isConstant(read.values[Number(text) - 1] ?? '')
      : read.values.length > 0 || isConstant(text);
  return leaves.length > 0 && leaves.every(isFixed) ? leaves.map((one) => sqlOf([one], read.values)) : null;
}
