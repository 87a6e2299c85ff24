/** Reads any statement as far as fixes need it: its parentheses, its queries, their tables and conditions. */
import { allOf } from '../../fixes.ts';
import { tokensIn, type Token } from '../sql.ts';

export interface Node {
  /** `group`: a pair of parentheses. */
  readonly kind: Token['kind'] | 'group';
  readonly text: string;
  /** The names before it: `public` and `users` of `public.users.email`. */
  readonly path: Nodes;
  readonly inner: Nodes;
}

export type Nodes = readonly Node[];

export interface Source {
  /** Its name, or the group of a subquery. */
  readonly table: Node;
  readonly alias: Node;
}

export interface Query {
  readonly results: Nodes;
  readonly sources: readonly Source[];
  /** A row matches if all conditions of one alternative hold. Those of joins are among them. */
  readonly alternatives: readonly (readonly Nodes[])[];
}

const AFTER_FROM = 'where group having window order limit offset fetch for union intersect except'.split(' ');
const JOIN_WORDS = 'inner left right full outer cross natural lateral only'.split(' ');
const OPERATORS = 'and or not is in like ilike between any all distinct from case when then else end'.split(
  ' ',
);
const VALUES = 'null true false current_date current_timestamp array'.split(' ');

/** Empty if the statement cannot be read. */
export function treeOf(text: string): Nodes {
  const outer: Node[][] = [];
  let nodes: Node[] = [];
  for (const token of tokensIn(text)) {
    const node: Node = { ...token, path: [], inner: [] };
    const owner = is(nodes.at(-1), '.') ? nodes.at(-2) : undefined;
    if (is(node, '(')) {
      outer.push(nodes);
      nodes = [];
    } else if (is(node, ')')) {
      const group: Node = { ...node, kind: 'group', inner: nodes };
      nodes = [...(outer.pop() ?? []), group];
    } else if (owner !== undefined) nodes.splice(-2, 2, { ...node, path: [...owner.path, owner] });
    else if (!is(node, ';')) nodes.push(node);
  }
  return nodes;
}

/** Whether it is one of these keywords or signs. */
export function is(node: Node | undefined, ...texts: readonly string[]): boolean {
  return (
    (node?.kind === 'word' || node?.kind === 'sign') && node.path.length === 0 && texts.includes(node.text)
  );
}

/** The statement itself, and the inside of all its parentheses. */
export function levelsOf(nodes: Nodes): readonly Nodes[] {
  return [nodes, ...nodes.flatMap(({ kind, inner }) => (kind === 'group' ? levelsOf(inner) : []))];
}

/** The nodes after a keyword, up to one of these others. */
export function clauseOf(nodes: Nodes, keyword: string, ends: readonly string[]): Nodes {
  const at = nodes.findIndex((node) => is(node, keyword));
  return at < 0 ? [] : split(nodes.slice(at + 1), ...ends)[0]!;
}

/** Null: this level selects from no table. */
export function queryOf(level: Nodes): Query | null {
  const nodes = clauseOf(level, 'select', []);
  const joined = split(clauseOf(nodes, 'from', AFTER_FROM), ',', 'join').map((part) =>
    split(
      part.filter((node) => !is(node, ...JOIN_WORDS)),
      'on',
      'using',
    ),
  );
  const sources = joined.flatMap(([named = []]) => {
    const [table] = named;
    return table === undefined ? [] : [{ table, alias: named.at(-1)! }];
  });
  if (sources.length === 0) return null;
  const conditions = [clauseOf(nodes, 'where', AFTER_FROM), ...joined.map(([, on = []]) => on)];
  return {
    results: split(nodes, 'from')[0]!,
    sources,
    alternatives: allOf(conditions.filter(({ length }) => length > 0).map(alternativesOf)),
  };
}

function alternativesOf(nodes: Nodes): Query['alternatives'] {
  const [first] = nodes;
  if (nodes.length === 1 && first?.kind === 'group' && !isSubquery(first)) return alternativesOf(first.inner);
  const either = split(nodes, 'or');
  if (either.length > 1) return either.flatMap(alternativesOf);
  const both = split(nodes, 'and');
  return both.length > 1 ? allOf(both.map(alternativesOf)) : [[nodes]];
}

/** The table that a statement inserts into or updates. @returns also the level that does so */
export function targetOf(tree: Nodes): { readonly table: Node; readonly level: Nodes } | null {
  for (const level of levelsOf(tree)) {
    const at = level.findIndex(
      (node, i) => is(node, 'into') || (is(node, 'update') && !is(level[i - 1], 'for', 'key')),
    );
    const table = at < 0 ? undefined : level.slice(at + 1).find((node) => !is(node, 'only'));
    if (table !== undefined) return { table, level };
  }
  return null;
}

/** The columns of an expression, without those of its subqueries. */
export function columnsIn(nodes: Nodes): Nodes {
  const isName = (node: Node | undefined): boolean =>
    (node?.kind === 'word' || node?.kind === 'name') && !is(node, ...OPERATORS, ...VALUES);
  return nodes.flatMap((node, i) => {
    if (node.kind === 'group') return isSubquery(node) ? [] : columnsIn(node.inner);
    const isType = is(node, 'as') || is(nodes[i - 1], '::') || isName(nodes[i - 1]);
    const isFunction = ['group', 'text'].includes(nodes[i + 1]?.kind ?? '');
    return isName(node) && !isType && !isFunction ? [node] : [];
  });
}

/** As SQL, with values in place of parameters. Columns lose the names of their tables. */
export function sqlOf(nodes: Nodes, values: readonly string[] = []): string {
  const columns = columnsIn(nodes);
  const textOf = (node: Node): string => {
    const { kind, text, path, inner } = node;
    if (kind === 'group') return `(${sqlOf(inner, values)})`;
    if (kind === 'text') return quoted(text);
    if (kind === 'parameter') return quoted(values[Number(text) - 1] ?? '');
    if (is(node, ...OPERATORS, 'null')) return text.toUpperCase();
    return [...(columns.includes(node) ? [] : path), node].map(quotedName).join('.');
  };
  const isApart = (before: Node | undefined, node: Node): boolean =>
    before !== undefined &&
    (is(before, ',', ...OPERATORS) || (before.kind !== 'sign' && !['sign', 'group'].includes(node.kind)));
  return nodes.map((node, i) => (isApart(nodes[i - 1], node) ? ' ' : '') + textOf(node)).join('');
}

export function quotedName({ kind, text }: Node): string {
  return kind === 'name' ? `"${text.replaceAll('"', '""')}"` : text;
}

function quoted(value: string): string {
  return `'${value.replaceAll("'", "''")}'`;
}

function isSubquery({ inner }: Node): boolean {
  return inner.some((node) => is(node, 'select'));
}

function split(nodes: Nodes, ...texts: readonly string[]): readonly Nodes[] {
  const parts: Node[][] = [[]];
  for (const node of nodes) {
    if (is(node, ...texts)) parts.push([]);
    else parts.at(-1)!.push(node);
  }
  return parts;
}
