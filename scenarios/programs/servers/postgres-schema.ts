/** Turns a path in the option `schema` of `postgres()` into SQL. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { realPath } from '../../../sim/platform/real-paths.ts';
import type { Schema } from '../../../sim/programs/servers/postgres/schema/load.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { filesBelow, readMigrations, readSchemaFile } from './migration-folder.ts';
import { tablesOfPrisma } from './prisma-tables.ts';

const isOfPrisma = (file: string): boolean => file.endsWith('.prisma');

/** @throws ScenarioError if the path has no schema */
export function readSchema(given: string): Schema[] {
  const stats = statSync(given, { throwIfNoEntry: false });
  if (stats === undefined)
    throw new ScenarioError(
      `postgres(): there is no file ${given}.`,
      'Write its path relative to the file that calls postgres().',
    );
  const path = realPath(given);
  if (!stats.isDirectory()) return [isOfPrisma(path) ? tablesOfPrisma(path, [path]) : readSchemaFile(path)];
  const files = filesBelow(path);
  const ofPrisma = files.filter(isOfPrisma).map((file) => join(path, file));
  // Some keep a copy of the schema beside each migration.
  if (ofPrisma.length > 0 && !files.includes('migration_lock.toml')) return [tablesOfPrisma(path, ofPrisma)];
  const migrations = readMigrations(path, files);
  if (migrations.length > 0) return migrations;
  throw new ScenarioError(
    `postgres(): the folder ${shownPath(path)} has no migrations in SQL.`,
    'If your migrations are code, run them in the option setup of services().',
  );
}
