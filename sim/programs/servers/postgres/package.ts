/**
 * Finds the user's installation of PGlite, and creates a data directory with `initdb`. That takes seconds, so
 * it is done once for each machine, in a separate process with a fixed clock and fixed random numbers.
 */
import type { SpawnSyncReturns } from 'node:child_process';
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { CannotRun } from '../../../cannot-run.ts';
import { once } from '../../../platform/once.ts';
import { findOptional } from '../../../platform/optional-package.ts';
import type { SavedFiles } from './pglite/files.ts';
import { entriesIn } from './pglite/tar.ts';

/** The only release series whose binary `pglite/functions.ts` knows. */
const SERIES = /^0\.6\./;
const INSTALL = 'npm install --save-dev @electric-sql/pglite@0.6';

export interface Package {
  readonly folder: string;
  readonly version: string;
  /** The CommonJS build, which can be loaded synchronously. */
  readonly main: string;
  /** The folders with archives of extensions. */
  readonly extensions: readonly string[];
}

interface Manifest {
  readonly version: string;
  readonly peerDependencies?: { readonly [name: string]: string };
}

/** @throws Error with the command to install it */
export function findPackage(): Package {
  return (found ??= search());
}

function search(): Package {
  const main = findOptional('@electric-sql/pglite');
  if (main === null) throw new Error(`postgres() needs PGlite, which is PostgreSQL for Node: ${INSTALL}`);
  const folder = dirname(dirname(main));
  const { version } = manifestOf(main);
  if (SERIES.test(version)) return { folder, version, main, extensions: [dirname(main), ...pgvector()] };
  throw new RangeError(`postgres() runs with @electric-sql/pglite 0.6, not ${version}: ${INSTALL}`);
}

/** The folder of its archive, if it is installed and was built for this series. */
function pgvector(): string[] {
  const main = findOptional('@electric-sql/pglite-pgvector');
  const wanted = main && manifestOf(main).peerDependencies?.['@electric-sql/pglite'];
  return main !== null && SERIES.test(wanted?.replace(/^\D+/, '') ?? '') ? [dirname(main)] : [];
}

function manifestOf(main: string): Manifest {
  return JSON.parse(readFileSync(join(dirname(main), '../package.json'), 'utf8')) as Manifest;
}

const script = `
  const { PGlite } = await import(process.argv[1]);
  const { writeFileSync } = await import('node:fs');
  let looks = 0;
  Date.now = () => 1_700_000_000_000 + Math.floor(++looks / 100);
  performance.now = () => ++looks / 100;
  const { createRequire } = await import('node:module');
  const crypto = createRequire(process.argv[1])('node:crypto');
  crypto.randomFillSync = (view) => view.fill(7);
  const db = await PGlite.create({ initDbStartParams: ['--wal-segsize=1', '--no-sync'] });
  await db.exec('VACUUM FREEZE');
  const dump = await db.dumpDataDir('none');
  const { gzipSync } = await import('node:zlib');
  writeFileSync(process.argv[2], gzipSync(await dump.arrayBuffer(), { level: 1 }));
  process.exit();
`;

/** Known from the first call on, because a thread's working directory is that of a program during events. */
let found: Package | null = null;
let prepared: string | null = null;

/**
 * Finds PGlite, and prepares a data directory unless there is one. Call it outside of events.
 * @throws CannotRun, or an Error with the command to install PGlite
 */
export function prepare(): void {
  const { main, version } = findPackage();
  if (prepared !== null) return;
  const modules = resolve('node_modules');
  const folder = join(existsSync(modules) ? join(modules, '.cache') : tmpdir(), 'stormglass');
  const file = join(folder, `postgres-${version}.tar.gz`);
  mkdirSync(folder, { recursive: true });
  once(file, () => initdb(main, file), isWhole);
  prepared = file;
}

/** The checksum of gzip shows damage. */
function isWhole(file: string): boolean {
  try {
    return gunzipSync(readFileSync(file)).length > 0;
  } catch {
    return false;
  }
}

/** The prepared data directory. */
export function dataDirectory(): SavedFiles {
  if (prepared === null)
    throw new Error('No data directory was prepared. Create the service with postgres().');
  return entriesIn(gunzipSync(readFileSync(prepared)));
}

/**
 * Makes the data directory in another process, as an archive.
 * @param main the file of PGlite.
 * @throws CannotRun
 */
export function initdb(main: string, file: string): void {
  // Threads of one process have the same process number.
  const own = `${file}.${randomUUID()}`;
  // The process ends before optimized code would pay.
  const args = [
    '--no-wasm-tier-up',
    '--no-wasm-dynamic-tiering',
    '--input-type=module',
    '--eval',
    script,
    pathToFileURL(main).href,
    own,
  ];
  // Without a time limit: on a busy machine it takes as long as it takes.
  const ended = spawnSync(process.execPath, args, {
    env: { ...process.env, TZ: 'UTC' },
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  if (ended.status === 0) {
    renameSync(own, file);
    return;
  }
  rmSync(own, { force: true });
  throw new CannotRun(
    'CANNOT_RUN',
    `PostgreSQL's data directory could not be prepared: ${reasonOf(ended)}.`,
    'See that the machine has free memory and room on its disk, and run the command again.',
  );
}

function reasonOf({ error, signal, status, stderr }: SpawnSyncReturns<string>): string {
  if (error !== undefined) return error.message;
  if (signal !== null) return `the process that runs initdb was ended by ${signal}`;
  // Node prints the code and the stack around the error.
  const text = /^\w*Error\b.*/m.exec(stderr)?.[0];
  return text ?? `the process that runs initdb ended with code ${status}`;
}
