/** A PostgreSQL server as a service. */
import { CannotRun } from '../../../sim/cannot-run.ts';
import { readSource } from '../../../sim/platform/line-ends.ts';
import { serverProgram } from '../../../sim/servers/index.ts';
import { prepare } from '../../../sim/servers/postgres/package.ts';
import { checkNames } from '../../engine/author/check-names.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { fileOfCaller } from '../services/caller-folder.ts';
import type { Service } from '../services/services.ts';

/** How a PostgreSQL server starts. */
export interface PostgresOptions {
  /** Files with SQL for a new database, in their order, relative to the file that calls `postgres()`. */
  readonly schema?: string | readonly string[];
}

/**
 * A PostgreSQL server on port 5432, for unmodified clients:
 * `services({ db: postgres({ schema: './schema.sql' }), shop: './shop.ts' })`. Programs connect to the host
 * `db` with any user, password and database name. Requires the package `@electric-sql/pglite`.
 * @throws ScenarioError if the package or the schema is missing; CannotRun if PostgreSQL cannot be prepared
 */
export function postgres(options: PostgresOptions = {}): Service {
  checkNames('options of postgres()', options, { schema: true });
  try {
    prepare();
  } catch (error) {
    if (error instanceof CannotRun) throw error;
    throw new ScenarioError((error as Error).message, 'Then run the command again.');
  }
  const run = serverProgram('postgres');
  if (options.schema === undefined) return { run };
  const files = [options.schema].flat().map((path) => fileOfCaller(postgres, path));
  const schema = files.map((file) => ({
    text: readSource(file).replace(/^\uFEFF/, ''),
    file: shownPath(file),
  }));
  return { run, env: { SCHEMA: JSON.stringify(schema) } };
}
