/** Makes the SQL for a schema of Prisma, as `prisma db push` would, with Prisma's engine in WebAssembly. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { ownWork } from '../../../sim/heartbeat.ts';
import type { Schema } from '../../../sim/programs/servers/postgres/schema/load.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { cached } from '../schedule/cache.ts';
import { findSchemaEngine, providerIn, schemaEngineFor } from '../services/prisma-schema.ts';
import { readSchemaFile } from './migration-folder.ts';

/** The engine is asynchronous, and `postgres()` is not. It asks the database only for its version. */
const script = `
  import { readFileSync } from 'node:fs';
  import { pathToFileURL } from 'node:url';
  const base = process.argv[1] + '/schema_engine_bg';
  const glue = await import(pathToFileURL(base + '.js'));
  const compiled = new WebAssembly.Module(readFileSync(base + '.wasm'));
  const { exports } = new WebAssembly.Instance(compiled, { './schema_engine_bg.js': glue });
  glue.__wbg_set_wasm(exports);
  exports.__wbindgen_start();
  const answer = (value) => async () => ({ ok: true, value });
  const database = {
    provider: 'postgres',
    adapterName: '@prisma/adapter-pg',
    getConnectionInfo: () => ({ ok: true, value: { schemaName: 'public', supportsRelationJoins: true } }),
    queryRaw: answer({
      columnNames: ['exists', 'version', 'numeric_version'],
      columnTypes: [5, 7, 0],
      rows: [[true, 'PostgreSQL 17.0', 170000]],
    }),
  };
  for (const name of ['executeRaw', 'executeScript', 'startTransaction', 'dispose'])
    database[name] = answer(0);
  database.connect = database.connectToShadowDb = answer(database);
  const files = JSON.parse(Buffer.concat(await process.stdin.toArray()));
  try {
    const datamodels = files.map((file) => [file.path, file.content]);
    const engine = await glue.SchemaEngine.new({ datamodels }, () => {}, database);
    const filters = { externalTables: [], externalEnums: [] };
    const to = { tag: 'schemaDatamodel', files };
    console.log((await engine.diff({ from: { tag: 'empty' }, to, script: true, filters })).stdout);
  } catch (error) {
    console.error(error.message ?? error);
    process.exitCode = 1;
  }
`;

/** Without migrations, someone creates these extensions by hand. */
const EXTENSIONS = {
  citext: /" CITEXT\b/,
  'uuid-ossp': /\buuid_generate_v\d/,
  pg_trgm: /_trgm_ops\b/,
  vector: /" vector\b/,
};

/**
 * @param path the file or folder that the scenario names
 * @throws ScenarioError
 */
export function tablesOfPrisma(path: string, files: readonly string[]): Schema {
  const shown = shownPath(path);
  const sources = files.map(readSchemaFile).map(({ file, text }) => ({
    path: file,
    // Prisma 6 has renamed this preview feature.
    content: text.replace('"fullTextSearch"', '"fullTextSearchPostgres"'),
  }));
  const provider = providerIn(sources.map(({ content }) => content).join('\n'));
  if (provider !== 'postgresql')
    throw new ScenarioError(
      `postgres(): ${shown} has ${provider === undefined ? 'no datasource' : `the provider ${provider}`}.`,
      'Name a schema with the provider postgresql. If it has several files, name their folder.',
    );
  const engine = findSchemaEngine(path) ?? findSchemaEngine(process.cwd());
  if (engine === undefined)
    throw new ScenarioError(
      `postgres() needs a package to make the tables of ${shown}: npm install --save-dev --save-exact ${schemaEngineFor(path)}`,
      'Then run the command again.',
    );
  const key = [sources, readFileSync(join(engine, 'package.json'), 'utf8')];
  const sql = cached({ name: ['prisma', path], key, mayStore: true }, () => ({
    value: ownWork(() => runEngine(engine, JSON.stringify(sources), shown)),
    reads: [],
  }));
  const extensions = Object.entries(EXTENSIONS)
    .filter(([name, use]) => use.test(sql) && !sql.includes(`EXISTS "${name}"`))
    .map(([name]) => `CREATE EXTENSION IF NOT EXISTS "${name}"; `);
  return { text: extensions.join('') + sql, file: `the SQL for ${shown}` };
}

function runEngine(engine: string, input: string, shown: string): string {
  const args = ['--input-type=module', '--eval', script, engine];
  const options = { input, encoding: 'utf8', maxBuffer: Infinity, timeout: 300_000 } as const;
  const { status, stdout, stderr, error } = spawnSync(process.execPath, args, options);
  if (status === 0) return stdout;
  throw new ScenarioError(
    `postgres(): Prisma cannot make the tables of ${shown}: ${stripVTControlCharacters(stderr || String(error)).trim()}`,
    `If "npx prisma validate" accepts the schema, install ${schemaEngineFor(engine)}.`,
  );
}
