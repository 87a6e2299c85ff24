/** A PostgreSQL server as a service. */
import { resolve } from 'node:path';
import { shown } from '../../../core/text/bad-option.ts';
import { serverProgram } from '../../../sim/programs/servers/index.ts';
import { findPackage } from '../../../sim/programs/servers/postgres/package.ts';
import { isValidSetting, type Settings } from '../../../sim/programs/servers/postgres/settings.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { callerFolder } from '../../engine/input/caller-folder.ts';
import type { Service } from '../services/services.ts';
import { readSchema } from './postgres-schema.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

const postgresOptions = {
  /**
   * The path, or a list of paths, of SQL files, folders of SQL migrations, or a Prisma schema. Paths are
   * relative to the file that calls `postgres()`.
   */
  schema: optional<string | readonly string[]>(),
  /**
   * Settings of the server, as after `postgres -c`: `{ default_transaction_isolation: 'serializable' }`.
   * Those for the memory, files, logs and background processes of a real machine have no effect.
   */
  settings: optional<{ readonly [name: string]: string | number | boolean }>(),
};

/** How a PostgreSQL server starts. */
export interface PostgresOptions extends OptionsOf<typeof postgresOptions> {}

/**
 * A PostgreSQL server on port 5432, for unmodified clients:
 * `services({ db: postgres({ schema: './schema.sql' }), shop: './shop.ts' })`. Programs connect to the host
 * `db` with any user, password and database name. Requires the package `@electric-sql/pglite`.
 * @throws ScenarioError if the package or the schema is missing, or if a setting is invalid
 */
export function postgres(options: PostgresOptions = {}): Service {
  checkOptions('postgres()', options, postgresOptions);
  try {
    findPackage();
  } catch (error) {
    throw new ScenarioError((error as Error).message, 'Then run the command again.');
  }
  const folder = callerFolder(postgres);
  const schema = [options.schema ?? []].flat().flatMap((path) => readSchema(resolve(folder, path)));
  const env = {
    ...(options.schema !== undefined && { SCHEMA: JSON.stringify(schema) }),
    ...(options.settings !== undefined && { SETTINGS: JSON.stringify(checked(options.settings)) }),
  };
  return { run: serverProgram('postgres'), ...(Object.keys(env).length > 0 && { env }) };
}

function checked(settings: unknown): Settings {
  if (typeof settings !== 'object' || settings === null || Array.isArray(settings))
    throw new ScenarioError(
      `The settings of postgres() must be an object, not ${JSON.stringify(settings)}.`,
      "Write settings: { statement_timeout: '5s' }.",
    );
  const entries = Object.entries(settings).map(([given, value]): [string, string] => {
    // PostgreSQL reads names so (`ParseLongOption` in guc.c).
    const name = given.toLowerCase().replaceAll('-', '_');
    if (!['string', 'number', 'boolean'].includes(typeof value) || Number.isNaN(value))
      throw new ScenarioError(
        `The setting ${given} of postgres() is ${shown(value)}.`,
        'Give it a text, a number, true or false.',
      );
    if (name === 'config_file')
      throw new ScenarioError(
        `postgres() cannot read the config_file ${String(value)}.`,
        'Copy the settings of that file into the option settings.',
      );
    if (!isValidSetting(name, String(value)))
      throw new ScenarioError(
        `The setting ${given} of postgres() is ${value === '' ? 'empty' : JSON.stringify(value)}, and PostgreSQL does not start with that value.`,
        name === 'port'
          ? 'Give it a number from 1 to 65535, or leave it out.'
          : 'Give it a value, or leave it out.',
      );
    return [name, String(value)];
  });
  return Object.fromEntries(entries);
}
