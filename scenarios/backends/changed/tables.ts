/** For `run --changed`: compares the databases after the old and the new set-up, to find changed tables. */
import { basename, dirname } from 'node:path';
import { nameOfTable } from '../../../core/text/shapes.ts';
import { leavesOf, valuesIn } from '../../../properties/backends/atomic/items.ts';
import type { SchemaLine } from '../../../sim/store.ts';
import type { ChangedFile } from './git.ts';

export type SchemaChange =
  /** Any operation may notice it. */
  | { readonly why: string }
  /** `isNew`: no old code can use it. */
  | { readonly tables: readonly { readonly name: string; readonly isNew: boolean }[] };

const RANDOM_ID = /\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b|\b[\da-f]{24}\b/g;
/** The seconds of a timestamp, or the last digits of one in milliseconds. */
const SECONDS = /(?<=\d{4}-\d\d-\d\d[T ]\d\d:\d\d):[\d.]+|(?<=\b17\d{6})\d{5}\b/g;

/** @param files the changed files of the set-up */
export function compareSchemas(
  old: readonly SchemaLine[],
  current: readonly SchemaLine[],
  files: readonly ChangedFile[],
): SchemaChange {
  const texts = files.map((file) => `${file.before} ${file.after}`).join(' ');
  const before = old.map((line) => withoutChance(line, texts));
  const after = current.map((line) => withoutChance(line, texts));
  const removed = missingIn(after, before);
  const differing = [...removed, ...missingIn(before, after)];
  if (differing.some((line) => line.place === '' && (line.kind === 'setting' || removed.includes(line))))
    return { why: 'it changes a function, a type, a setting or a key, which any operation may use' };
  const byTable = Map.groupBy(
    differing.filter(({ place }) => place !== ''),
    tableOf,
  );
  const reshaped = [...byTable].flatMap(([name, lines]) =>
    lines.some(({ kind }) => kind !== 'row') ? name : [],
  );
  const rowsIn = (lines: readonly SchemaLine[], name: string): readonly SchemaLine[] =>
    lines.filter((line) => line.kind === 'row' && tableOf(line) === name);
  const isNew = (name: string): boolean => before.every((line) => tableOf(line) !== name);
  // A program may read rows while it starts, and keep them.
  const refilled = [...byTable].find(([name, lines]) =>
    reshaped.includes(name)
      ? !isNew(name) && !haveSameCells(rowsIn(before, name), rowsIn(after, name))
      : !listsMigrations(lines, files),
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
  return { tables: [...changed].map((name) => ({ name, isNew: isNew(name) })) };
}

function tableOf({ place }: SchemaLine): string {
  return nameOfTable(place);
}

/** A further migration shifts the clock and the random numbers of all that follows it. */
function withoutChance(line: SchemaLine, written: string): SchemaLine {
  if (line.kind !== 'row') return line;
  const text = line.text.replace(RANDOM_ID, (id) => (written.includes(id) ? id : '0')).replace(SECONDS, '');
  return { ...line, text };
}

/** The lines of `others` that `lines` lacks, or has less often. */
function missingIn(lines: readonly SchemaLine[], others: readonly SchemaLine[]): readonly SchemaLine[] {
  const keyOf = ({ place, kind, text }: SchemaLine): string => `${place} ${kind} ${text}`;
  const left = Map.groupBy(lines, keyOf);
  return others.filter((line) => left.get(keyOf(line))?.pop() === undefined);
}

/** In the columns that both versions of a table have. */
function haveSameCells(before: readonly SchemaLine[], after: readonly SchemaLine[]): boolean {
  const [old = [], current = []] = [before, after].map((rows) => rows.map(({ text }) => leavesOf(text)));
  const shared = [...(old[0]?.keys() ?? [])].filter((column) => current[0]?.has(column));
  const [some, others] = [old, current].map((rows) =>
    String(rows.map((row) => JSON.stringify(shared.map((column) => row.get(column)))).sort()),
  );
  return some === others;
}

function mentions({ text }: SchemaLine, table: string): boolean {
  return (
    table !== '' && ` ${text.toLowerCase().replace(/\W+/g, ' ')} `.includes(` ${table.replace(/\W+/g, ' ')} `)
  );
}

/** A tool for migrations notes each one by its file, its folder, or the time in their names. */
function listsMigrations(rows: readonly SchemaLine[], files: readonly ChangedFile[]): boolean {
  const names = files.flatMap(({ file }) => [
    basename(file),
    basename(file).replace(/\.\w+$/, ''),
    basename(dirname(file)),
  ]);
  const numbered = names.filter((name) => /\d/.test(name)).map((name) => name.replace(SECONDS, ''));
  const times = numbered.flatMap((name) => name.match(/\d{8,}/g) ?? []);
  const namesOne = (cell: string): boolean =>
    numbered.includes(cell) || times.some((time) => cell.includes(time));
  return rows.every(({ text }) => valuesIn(text).some(namesOne));
}
