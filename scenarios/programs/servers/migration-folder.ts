/** Reads a folder of migrations in SQL, as the tool that wrote it would apply them. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { byCodeUnit } from '../../../core/text/by-code-unit.ts';
import { jsonIn } from '../../../core/text/plain-data.ts';
import { withoutBom } from '../../../core/text/plain-text.ts';
import { readSource } from '../../../sim/platform/line-ends.ts';
import type { Schema } from '../../../sim/programs/servers/postgres/schema/load.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';

const JOURNAL = 'meta/_journal.json';
const journal = z.object({ entries: z.array(z.object({ tag: z.string() })) });
/** The comments of dbmate, goose, sql-migrate and node-pg-migrate that begin a part. */
const PART = /^--\s*(?:(?:migrate:|\+\w+ )(up|down)\b|(up|down)(?: migration\b|\s*$))/i;

export function readSchemaFile(file: string): Schema {
  return { text: withoutBom(readSource(file)), file: shownPath(file) };
}

/** Relative paths with `/`, without packages and hidden files. */
export function filesBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return filesBelow(path).map((below) => `${entry.name}/${below}`);
      return statSync(path, { throwIfNoEntry: false })?.isFile() === true ? [entry.name] : [];
    })
    .sort(byCodeUnit);
}

/** @param files as `filesBelow` lists them */
export function readMigrations(folder: string, files: readonly string[]): Schema[] {
  const read = (path: string): Schema => readSchemaFile(join(folder, path));
  if (files.includes(JOURNAL)) return listedIn(read(JOURNAL), files).map(read).map(withSemicolons);
  const ofPrisma = files.filter((path) => /^[^/]+\/migration\.sql$/.test(path));
  if (ofPrisma.length > 0) return ofPrisma.map(read).map(withSemicolons);
  return files
    .filter((path) => /\.(pg|p)?sql$/i.test(path) && !isDownFile(path, files))
    .sort((a, b) => byCodeUnit(sortKey(a), sortKey(b)))
    .map(read)
    .map(withoutDownPart);
}

/** Drizzle applies only the files that its journal lists, in that order. */
function listedIn({ text, file }: Schema, files: readonly string[]): string[] {
  const listed = journal.safeParse(jsonIn(text)).data?.entries.map(({ tag }) => `${tag}.sql`);
  if (listed === undefined)
    throw new ScenarioError(`postgres(): ${file} is not a valid journal of Drizzle.`, 'Correct that file.');
  const missing = listed.find((path) => !files.includes(path));
  if (missing === undefined) return listed;
  throw new ScenarioError(
    `postgres(): ${file} lists the migration ${missing}, which does not exist.`,
    'Add that file, or remove its entry.',
  );
}

/** For Drizzle, this comment ends a statement. */
function withSemicolons({ text, file }: Schema): Schema {
  return { text: text.replaceAll('--> statement-breakpoint', ';'), file };
}

function isDownFile(path: string, all: readonly string[]): boolean {
  if (/(^|[./])(down|undo|revert|rollbacks?)[./]|(^|\/)U\d[\d._]*__/i.test(path)) return true;
  // `add_drop_down.sql` undoes nothing, so this ending counts only beside its opposite.
  const plain = path.replace(/[_-](down|undo|revert|rollback)(?=\.\w+$)/i, '');
  const step = stepOf(path);
  const isOpposite = (other: string): boolean => /[_-](up|do)\.\w+$/i.test(other) && stepOf(other) === step;
  return plain !== path && (all.includes(plain) || all.some(isOpposite));
}

function stepOf(path: string): string | undefined {
  return /\d+/.exec(path)?.[0];
}

/** 2 comes before 10. Flyway puts `V1__` before `V1.1__`, and its repeatable migrations last. */
function sortKey(path: string): string {
  return path
    .replace(/(^|\/)R__/, '$1~')
    .replace('__', ' ')
    .replace(/\d+/g, (digits) => digits.padStart(20, '0'));
}

/** It leaves empty lines, so that an error names the right one. */
function withoutDownPart({ text, file }: Schema): Schema {
  let isDown = false;
  const lines = text.split('\n').map((line) => {
    const [, afterTool, plain] = PART.exec(line) ?? [];
    const part = afterTool ?? plain;
    if (part !== undefined) isDown = part.toLowerCase() === 'down';
    return isDown ? '' : line;
  });
  return { text: lines.join('\n'), file };
}
