/** Finds the conditions of any statement, and the table of each column in them. */
import type { Condition } from '../definition.ts';
import type { Comparison } from './comparisons.ts';
import { comparisonsIn } from './comparisons.ts';
import type { Item } from './sql-tree.ts';
import { is, isGroup, identifierOf, namesAt, split, treeOf } from './sql-tree.ts';

/** A statement or a subquery. */
interface Scope {
  readonly outer: Scope | null;
  /** By their aliases. A subquery stands for its first table. */
  readonly tables: Map<string, string>;
  first?: string | undefined;
}

type Found = Comparison & { readonly scope: Scope };

const QUERY = ['select', 'insert', 'update', 'delete', 'with'];
const BEFORE_TABLES = ['from', 'join', 'update', 'into', 'using'];
const BEFORE_CONDITIONS = ['where', 'on', 'having'];
const COMBINING = ['union', 'intersect', 'except', ';'];
const CLAUSES = [
  ...BEFORE_TABLES,
  ...BEFORE_CONDITIONS,
  ...'select with set values default returning group order limit offset fetch for window do'.split(' '),
  ...'inner left right full cross natural'.split(' '),
];

export function conditionsOf(text: string, values: readonly string[]): readonly Condition[] {
  const reader = new Reader(values);
  reader.query(treeOf(text), null);
  return reader.found.flatMap(({ names, value, scope }) => {
    const alias = names.at(-2);
    const table = alias === undefined ? firstTableOf(scope) : tableOf(alias, scope);
    return table === undefined ? [] : [{ table, column: names.at(-1)!, value }];
  });
}

function firstTableOf(scope: Scope | null): string | undefined {
  return scope === null ? undefined : (scope.first ?? firstTableOf(scope.outer));
}

function tableOf(alias: string, scope: Scope | null): string {
  return scope === null ? alias : (scope.tables.get(alias) ?? tableOf(alias, scope.outer));
}

class Reader {
  readonly found: Found[] = [];
  readonly #values: readonly string[];

  constructor(values: readonly string[]) {
    this.#values = values;
  }

  /** @returns its first table */
  query(items: readonly Item[], outer: Scope | null): string | undefined {
    const tables = new Map<string, string>();
    const firsts = split(items, ...COMBINING).map((part) => {
      // The names after `WITH` hold in all parts.
      const scope: Scope = { outer: { outer, tables }, tables: new Map() };
      this.#clauses(part, '', scope);
      return scope.first;
    });
    return firsts[0];
  }

  /** @param start the word that these items follow */
  #clauses(items: readonly Item[], start: string, scope: Scope): void {
    for (const [word, clause] of clausesOf(items, start)) {
      // The columns of `INSERT … SELECT` are those of the tables that it reads.
      if (word === 'select') scope.first = undefined;
      if (BEFORE_CONDITIONS.includes(word)) this.#conditions(clause, scope);
      else if (BEFORE_TABLES.includes(word)) for (const one of split(clause, ',')) this.#table(one, scope);
      else if (word === 'with') for (const one of split(clause, ',')) this.#named(one, scope);
      else this.#subqueries(clause, scope);
    }
  }

  #named(items: readonly Item[], scope: Scope): void {
    const name = identifierOf(items.find((item) => !is(item, 'recursive')));
    const body = items.findLast(isQuery);
    const table = body === undefined ? undefined : this.query(body, scope.outer);
    if (name !== undefined && table !== undefined) scope.outer?.tables.set(name, table);
  }

  #table(given: readonly Item[], scope: Scope): void {
    const items = given.filter((item) => !is(item, 'only', 'lateral', 'as'));
    const [first] = items;
    if (isGroup(first) && !isQuery(first)) return this.#clauses(first, 'from', scope);
    const names = namesAt(items, 0);
    const name = names.at(-1);
    const table = isQuery(first) ? this.query(first, scope) : name && tableOf(name, scope.outer);
    if (table === undefined) return;
    scope.first ??= table;
    const alias = identifierOf(items[Math.max(1, 2 * names.length - 1)]);
    if (alias !== undefined) scope.tables.set(alias, table);
  }

  #conditions(items: readonly Item[], scope: Scope): void {
    for (const part of split(items, 'and', 'or', 'when', 'then')) {
      const one = is(part[0], 'not') ? part.slice(1) : part;
      for (const comparison of comparisonsIn(one, this.#values)) this.found.push({ ...comparison, scope });
      for (const item of one)
        if (isQuery(item)) this.query(item, scope);
        else if (isGroup(item)) this.#conditions(item, scope);
    }
  }

  #subqueries(items: readonly Item[], scope: Scope): void {
    for (const item of items)
      if (isQuery(item)) this.query(item, scope);
      else if (isGroup(item)) this.#subqueries(item, scope);
  }
}

function isQuery(item: Item | undefined): item is readonly Item[] & { readonly 0: Item } {
  return isGroup(item) && (is(item[0], ...QUERY) || (isQuery(item[0]) && is(item[1], ...COMBINING)));
}

function clausesOf(items: readonly Item[], start: string): readonly (readonly [string, readonly Item[]])[] {
  const clauses: [string, Item[]][] = [[start, []]];
  for (const [at, item] of items.entries()) {
    // `IS DISTINCT FROM`, `FOR UPDATE`, `t.order` and `left(name, 1)` begin no clause.
    const isPart =
      is(items[at - 1], 'distinct', 'for', 'key', 'do', '.') ||
      (is(item, 'left', 'right') && isGroup(items[at + 1]));
    if (!isPart && is(item, ...CLAUSES)) clauses.push([identifierOf(item)!, []]);
    else clauses.at(-1)![1].push(item);
  }
  return clauses;
}
