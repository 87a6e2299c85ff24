/** Compares what two set-ups leave in the databases. */
import { basename, dirname } from 'node:path';
import { nameOfTable } from '../../../core/text/shapes.ts';
import { groupBy } from '../../../properties/map-entries.ts';
import type { SchemaLine } from '../../../sim/store.ts';

export type SchemaChange =
  /** Any operation may notice it. */
  | { readonly why: string }
  /** `isNew`: no old code can use it. */
  | { readonly tables: readonly { readonly name: string; readonly isNew: boolean }[] };

/** A further migration shifts the clock and the random numbers of all that follows it. */
const GENERATED =
  /\d{4}-\d\d-\d\d[T ][\d:.+Z-]+|\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b|\b[\da-f]{24}\b|\b\d{13}\b/g;

/** @param files the changed files of the set-up */
export function compareSchemas(
  before: readonly SchemaLine[],
  after: readonly SchemaLine[],
  files: readonly string[],
): SchemaChange {
  const removed = missingIn(after, before);
  const differing = [...removed, ...missingIn(before, after)];
  if (differing.some((line) => line.place === '' && (line.kind === 'setting' || removed.includes(line))))
    return { why: 'it changes a function, a type, a setting or a key, which any operation may use' };
  const byTable = groupBy(
    differing.filter(({ place }) => place !== ''),
    tableOf,
  );
  const reshaped = [...byTable].flatMap(([name, lines]) =>
    lines.some(({ kind }) => kind !== 'row') ? name : [],
  );
  // A program may read rows while it starts, and keep them.
  const refilled = [...byTable].find(
    ([name, lines]) => !reshaped.includes(name) && !listsMigrations(lines, files),
  );
  if (refilled !== undefined) return { why: `it changes the rows of ${refilled[0]}` };
  const all = [...before, ...after];
  const definitions = differing.filter(({ kind, place }) => kind !== 'row' && place !== '');
  // A new foreign key also changes what a deletion from the other table does.
  const named = all.map(tableOf).filter((name) => definitions.some((line) => mentions(line, name)));
  const changed = new Set([...reshaped, ...named]);
  // A set also visits what is added meanwhile, so a view of a view follows.
  for (const name of changed)
    for (const line of all) if (line.kind === 'code' && mentions(line, name)) changed.add(tableOf(line));
  if (changed.has('')) return { why: 'a function of the database uses a table that it changes' };
  const old = new Set(before.map(tableOf));
  return { tables: [...changed].map((name) => ({ name, isNew: !old.has(name) })) };
}

function tableOf({ place }: SchemaLine): string {
  return nameOfTable(place);
}

/** The lines of `others` that `lines` lacks, or has less often. */
function missingIn(lines: readonly SchemaLine[], others: readonly SchemaLine[]): readonly SchemaLine[] {
  const keyOf = ({ place, kind, text }: SchemaLine): string =>
    `${place} ${kind} ${kind === 'row' ? text.replace(GENERATED, '') : text}`;
  const left = groupBy(lines, keyOf);
  return others.filter((line) => left.get(keyOf(line))?.pop() === undefined);
}

function mentions({ text }: SchemaLine, table: string): boolean {
  return (
    table !== '' && ` ${text.toLowerCase().replace(/\W+/g, ' ')} `.includes(` ${table.replace(/\W+/g, ' ')} `)
  );
}

/** A tool for migrations notes each one by its file, its folder, or the number in their names. */
function listsMigrations(rows: readonly SchemaLine[], files: readonly string[]): boolean {
  const names = files.flatMap((file) => {
    const own = basename(file).replace(/\.\w+$/, '');
    return [own, ...(`${basename(dirname(file))} ${own}`.match(/\d{3,}/g) ?? [])].filter(
      ({ length }) => length > 2,
    );
  });
  return rows.every(({ text }) => names.some((name) => text.includes(name)));
}
