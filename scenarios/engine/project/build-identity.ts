/**
 * Identifies the running code: version, commit, Node, and a digest of all built files that can influence a
 * trace hash. Equal digests with different hashes mean nondeterminism, so the digest also covers a user's
 * scenario and the files that it imports.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import type { Hash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readCached, writeCached } from '../../../sim/platform/cache-folder.ts';
import { withLf } from '../../../sim/platform/line-ends.ts';
import { findUp } from '../../../sim/platform/real-paths.ts';

/** Folders whose code takes part in a run. The last one holds the code that the files of a build share. */
const rooms = ['core', 'sim', 'properties', 'scenarios', 'chunks'];

export interface BuildIdentity {
  readonly version: string;
  /** Seven hex digits, or `unknown` outside a checkout. */
  readonly commit: string;
  /** Without the leading v. */
  readonly node: string;
}

let known: BuildIdentity | undefined;

/** Identity of the running code. Git is called only once. */
export function buildIdentity(): BuildIdentity {
  known ??= { version: packageVersion(), commit: currentCommit(), node: process.versions.node };
  return known;
}

/** The folder that contains `core`, `sim` …: `dist`, or the sources in tests. */
function root(): string {
  return fileURLToPath(new URL('../../..', import.meta.url));
}

/** Whether the current folder is outside Stormglass's own folder, such as a clone of its repository. */
export function isInOtherProject(): boolean {
  const own = [root(), join(root(), '..')].find((folder) => existsSync(join(folder, 'package.json')));
  const path = relative(own ?? root(), process.cwd());
  return path.startsWith('..') || isAbsolute(path);
}

/** From `package.json`; `unknown` if it is missing. */
export function packageVersion(): string {
  for (const folder of [root(), join(root(), '..')]) {
    const file = join(folder, 'package.json');
    if (existsSync(file)) return (JSON.parse(readFileSync(file, 'utf8')) as { version: string }).version;
  }
  return 'unknown';
}

/** The commit of the user's project, or that of the package if the project is not in Git. */
function currentCommit(): string {
  for (const cwd of [process.cwd(), root()]) {
    const git = spawnSync('git', ['rev-parse', '--short=7', 'HEAD'], {
      cwd,
      encoding: 'utf8',
      timeout: 60_000,
    });
    if (git.status === 0) return git.stdout.trim();
  }
  return 'unknown';
}

/**
 * SHA-256 over the built files. For a scenario in a file, also over that file and all files that it names by
 * relative path: imports, and programs that it runs. The lock file identifies the installed packages. 32 hex
 * digits.
 */
export function digestOfBuild(scenarioFile: string | null): string {
  built ??= digestOfBuiltFiles();
  const hash = createHash('sha256').update(built);
  if (scenarioFile !== null) {
    addScenario(hash, scenarioFile);
    const lock = findUp(dirname(scenarioFile), ...lockFiles);
    if (lock !== undefined) add(hash, 'packages', lock);
  }
  return hash.digest('hex').slice(0, 32);
}

/** The parts of that digest, so that a replay can say what has changed. */
export function digestsOfParts(scenarioFile: string | null): { stormglass: string; own: string } {
  // Without the lock file, which changes with each new Stormglass.
  const own = createHash('sha256');
  if (scenarioFile !== null) addScenario(own, scenarioFile);
  return { stormglass: digestOfBuild(null), own: own.digest('hex').slice(0, 32) };
}

function addScenario(hash: Hash, scenarioFile: string): void {
  const imported = importedFiles(scenarioFile);
  [...imported, ...imported.flatMap(schemaFilesOf)].forEach((file, i) => add(hash, `scenario/${i}`, file));
}

/** The option `schema` of a database may also name a folder of migrations, or a schema of Prisma. */
function schemaFilesOf(file: string): string[] {
  const options = readFileSync(file, 'utf8').matchAll(/\bschema:\s*(\[[^\]]*|['"`][^,}]*)/g);
  return [...options]
    .flatMap(([, paths = '']) => [...paths.matchAll(/['"`]([\w.][^'"`]*\w)\/?['"`]/g)])
    .map(([, path = '']) => resolve(dirname(file), path))
    .filter((path) => !path.endsWith('.sql') && existsSync(path))
    .flatMap((path) => (statSync(path).isDirectory() ? pathsIn(path) : path))
    .filter(
      (path) =>
        /(sql|\.prisma|_journal\.json)$/.test(path) && statSync(path, { throwIfNoEntry: false })?.isFile(),
    );
}

function pathsIn(folder: string): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names.map((name) => join(folder, name).replaceAll('\\', '/')).sort();
}

let built: string | undefined;

/** Reading the built files takes longer than many runs, so their digest is cached while none has changed. */
function digestOfBuiltFiles(): string {
  const names = rooms
    .filter((room) => existsSync(join(root(), room)))
    .flatMap((room) =>
      readdirSync(join(root(), room), { recursive: true, encoding: 'utf8' })
        .map((name) => `${room}/${name.replaceAll('\\', '/')}`)
        .filter((name) => /(?<!\.test|\.d)\.(js|ts)$/.test(name))
        .sort((a, b) => (a < b ? -1 : 1)),
    );
  const folder = root();
  const stamps = names.map((name) => {
    const { size, ino, ctimeMs } = statSync(join(folder, name));
    return `${name} ${size} ${ino} ${ctimeMs}`;
  });
  const cached = readCached('digest-of-build', stamps.join());
  if (cached !== undefined) return cached.toString();
  const hash = createHash('sha256');
  for (const name of names) add(hash, name, join(folder, name));
  const digest = hash.digest('hex');
  writeCached('digest-of-build', stamps.join(), () => Buffer.from(digest));
  return digest;
}

function add(hash: Hash, name: string, file: string): void {
  hash.update(`${name}\0`);
  // The line ends of a checkout are no change of its code.
  const bytes = readFileSync(file);
  hash.update(bytes.includes('\r') ? Buffer.from(withLf(bytes.toString('latin1')), 'latin1') : bytes);
  hash.update('\0');
}

const lockFiles = ['package-lock.json', 'pnpm-lock.yaml', 'yarn.lock', 'bun.lock'];

const quotedPaths = /['"`](\.{1,2}\/[^'"`\n]+|[\w./-]+\.(?:[cm]?[jt]s|sql))['"`]/g;

/**
 * Returns a file and, depth first, all files that it names by relative path. It reads the source and does not
 * run it. Any string may be a path, because services are run, not imported.
 */
export function importedFiles(file: string, seen = new Set<string>(), paths = quotedPaths): string[] {
  if (seen.has(file)) return [...seen];
  seen.add(file);
  const text = readFileSync(file, 'utf8');
  for (const match of text.matchAll(paths)) {
    const base = resolve(dirname(file), match[0].slice(1, -1));
    const found = [base, `${base}.ts`, `${base}.js`, base.replace(/\.js$/, '.ts')].find(
      (path) => /\.([cm]?[jt]s|sql)$/.test(path) && existsSync(path),
    );
    if (found !== undefined) importedFiles(found, seen, paths);
  }
  return [...seen];
}
