/** The simulation uses private parts of Prisma, so this test installs its releases. */
import { execFileSync, execSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { longTestMs } from '../../build/time-limits.ts';
import { runHosts, type Run, type RunOptions } from '../../../sim/programs/harness.test-support.ts';
import { crash } from '../../../sim/faults/nemesis/crashes.ts';
import { database } from '../../../sim/programs/servers/postgres/testing/database.test-support.ts';
import { readSchema } from '../../../scenarios/programs/servers/postgres-schema.ts';
import { schemaEngineFor } from '../../../scenarios/programs/services/prisma-schema.ts';

const models = readFileSync(join(import.meta.dirname, 'models.prisma'), 'utf8');
const usual = 'provider = "prisma-client-js"';
const generators = {
  default: { settings: usual, module: '@prisma/client' },
  output: { settings: `${usual}\noutput = "./made"`, module: './made/index.js' },
  binary: { settings: `${usual}\noutput = "./made"\nengineType = "binary"`, module: './made/index.js' },
  typescript: {
    settings: 'provider = "prisma-client"\noutput = "./made"\nmoduleFormat = "esm"',
    module: './made/client.ts',
  },
};

/** A later run finds the packages again. */
function install(name: string, packages: readonly string[]): string {
  const folder = join(tmpdir(), 'stormglass-prisma', name);
  const own = join(folder, 'node_modules/stormglass');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{}');
  if (!existsSync(own))
    execSync(`npm install --ignore-scripts --no-audit --no-fund ${packages.join(' ')}`, { cwd: folder });
  rmSync(own, { force: true });
  symlinkSync(resolve('.'), own);
  return folder;
}

function generate(version: string, kind: keyof typeof generators): string {
  const root = install(version, [
    `prisma@${version}`,
    `@prisma/client@${version}`,
    schemaEngineFor(tmpdir(), version),
  ]);
  const folder = join(root, kind);
  const { settings, module } = generators[kind];
  cpSync(import.meta.dirname, folder, { recursive: true });
  writeFileSync(join(folder, 'db.mjs'), `export { Prisma, PrismaClient } from '${module}';`);
  writeFileSync(
    join(folder, 'schema.prisma'),
    `generator client {\n${settings}\npreviewFeatures = ["metrics"]\n}
    datasource db {\nprovider = "postgresql"\nurl = env("DATABASE_URL")\n}\n${models}`,
  );
  // With a file in the place of each native engine, Prisma downloads none.
  const engine = join(folder, 'no-engine');
  writeFileSync(engine, '#!/bin/sh\necho query-engine 0\n', { mode: 0o755 });
  const engines = ['QUERY_ENGINE_LIBRARY', 'QUERY_ENGINE_BINARY', 'SCHEMA_ENGINE_BINARY'];
  const env = {
    ...process.env,
    CHECKPOINT_DISABLE: '1',
    ...Object.fromEntries(engines.map((name) => [`PRISMA_${name}`, engine])),
  };
  execFileSync(process.execPath, [join(root, 'node_modules/prisma/build/index.js'), 'generate'], {
    cwd: folder,
    env,
  });
  return folder;
}

describe.each([
  ['5.10.2', 'default'],
  ['5.22.0', 'binary'],
  ['6.8.2', 'output'],
  ['6.19.3', 'typescript'],
] as const)('Prisma %s, %s', (version, kind) => {
  let folder: string;
  beforeAll(() => {
    folder = generate(version, kind);
  });
  const run = (file: string, options?: RunOptions): Promise<Run> => {
    const db = database(readSchema(join(folder, 'schema.prisma')).map(({ text }) => text));
    const env = { DATABASE_URL: 'postgresql://app@db/store?schema=store' };
    return runHosts(folder, { db, api: { file, env } }, options);
  };

  test('queries, transactions and a full pool give their results and codes, deterministically', async () => {
    const first = await run('queries.mjs');
    expect(first).toMatchObject({ linesByHost: { api: ['done'] }, exits: [{ host: 'api', code: 0 }] });
    expect((await run('queries.mjs')).hash).toBe(first.hash);
  });

  test('an outage gives the codes of the native engine, and the client recovers', async () => {
    const faults = [{ fault: crash, hosts: ['db'], atMs: 2000, forMs: 2000 }];
    expect((await run('outage.mjs', { faults })).linesByHost['api']).toEqual([
      'PrismaClientKnownRequestError P1017',
      'PrismaClientKnownRequestError P1017',
      'PrismaClientKnownRequestError P1001',
      'PrismaClientInitializationError P1001',
      '0 0',
    ]);
  });

  test("a race is found at the user's line, and nothing else", () => {
    const words = 'run --scenario scenario.mjs --until-covered --workers 1 --no-shrink'.split(' ');
    const options = {
      cwd: folder,
      encoding: 'utf8',
      env: { ...process.env, NO_COLOR: '1' },
      timeout: longTestMs,
    } as const;
    const { stdout, stderr } = spawnSync(
      process.execPath,
      [resolve('dist/scenarios/cli/main.js'), ...words],
      options,
    );
    expect(stdout + stderr).toContain('between api.mjs:10 and api.mjs:11');
    expect(stdout).toContain('Failed: 1 finding');
  });
});

test('a folder of Prisma 7 gives its tables, also after a change', () => {
  const folder = install('7', [schemaEngineFor(tmpdir(), '7')]);
  const sqlFor = (text: string): string | undefined => {
    writeFileSync(join(folder, 'models.prisma'), text);
    return readSchema(folder)[0]?.text;
  };
  writeFileSync(join(folder, 'schema.prisma'), 'datasource db {\nprovider = "postgresql"\n}');
  expect(sqlFor(models)).toContain('"Shelf_shortName_key"');
  expect(sqlFor(models.replace('shortName', 'title'))).toContain('"Shelf_title_key"');
  expect(() => sqlFor('model A {\nid Nothing @id\n}')).toThrow(/"Nothing"[^]*models.prisma:2/);
});
