/** Finds the user's Go, and runs its commands. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { isIn, slashed } from '../../../sim/platform/real-paths.ts';

/** The patches are tested with these. A newer Go is tried, and refused if they do not fit. */
export const GO_VERSIONS = '1.24, 1.25 or 1.26';
const OLDEST_MINOR = 24;
const INSTALL = `Install Go ${GO_VERSIONS} from https://go.dev/dl/, so that the command go is on the PATH.`;

export interface Ran {
  readonly hasFailed: boolean;
  readonly output: string;
  readonly errors: string;
}

export interface Toolchain {
  /** `go1.26.3` */
  readonly version: string;
  readonly root: string;
  readonly moduleCache: string;
  /** The project's `go.work`, or else its `go.mod`. Null: it has neither. */
  readonly moduleFile: string | null;
  /** The user's settings that change a build. */
  readonly settings: string;
  /** @param platform as in `js/wasm` */
  run(args: readonly string[], platform?: string): Ran;
}

const VARIABLES = [
  'GOVERSION',
  'GOROOT',
  'GOMODCACHE',
  'GOMOD',
  'GOWORK',
  'GOFLAGS',
  'GOEXPERIMENT',
] as const;
type Variables = { readonly [Name in (typeof VARIABLES)[number]]?: string };

/**
 * @param folder of the program's package. Its `go.mod` may ask for another version than the installed one
 * @param cache a folder of Stormglass
 * @throws CannotRun if Go is missing or too old
 */
export function findGo(folder: string, cache: string): Toolchain {
  const asked = runIn(folder, 'go', ['env', '-json', ...VARIABLES], {});
  if (asked.hasFailed)
    throw new CannotRun('UNSUPPORTED', `The command go env failed in ${folder}: ${asked.errors}.`, INSTALL);
  const given = JSON.parse(asked.output) as Variables;
  const { GOVERSION: version = '', GOROOT = '', GOMODCACHE: moduleCache = '', GOFLAGS = '' } = given;
  checkVersion(version);
  // Go downloads other versions of itself into the module cache, where it allows no overlay.
  const isDownloaded = isIn(slashed(GOROOT), slashed(moduleCache));
  const root = isDownloaded ? linkTo(GOROOT, cache) : GOROOT;
  const command = isDownloaded ? join(root, 'bin', 'go') : 'go';
  const env = {
    ...(isDownloaded && { GOROOT: root, GOTOOLCHAIN: 'local' }),
    // With this flag, Go would change go.mod and go.sum.
    GOFLAGS: GOFLAGS.replace('-mod=mod', '-mod=readonly'),
    CGO_ENABLED: '0',
    GOWASM: '',
  };
  return {
    version,
    root,
    moduleCache,
    moduleFile: [given.GOWORK, given.GOMOD].find((file) => /\.(work|mod)$/.test(file ?? '')) ?? null,
    settings: `${env.GOFLAGS} ${given.GOEXPERIMENT}`,
    run(args, platform = 'js/wasm') {
      const [GOOS, GOARCH] = platform.split('/');
      return runIn(folder, command, args, { ...env, GOOS, GOARCH });
    },
  };
}

function checkVersion(version: string): void {
  const minor = Number(/^go1\.(\d+)/.exec(version)?.[1]);
  if (minor >= OLDEST_MINOR) return;
  const found = version === '' ? 'older than 1.16' : version;
  throw new CannotRun(
    'UNSUPPORTED',
    `Stormglass cannot build with the installed Go, which is ${found}.`,
    INSTALL,
  );
}

/** The name of the link stands for its target, which may move. */
function linkTo(target: string, folder: string): string {
  const link = join(folder, `root-${createHash('sha1').update(target).digest('hex').slice(0, 8)}`);
  try {
    symlinkSync(target, link, 'junction');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
  return link;
}

function runIn(folder: string, command: string, args: readonly string[], env: NodeJS.ProcessEnv): Ran {
  const { status, signal, stdout, stderr, error } = spawnSync(command, args, {
    cwd: folder,
    env: { ...process.env, ...env },
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT')
    throw new CannotRun(
      'UNSUPPORTED',
      `The program in ${folder} is written in Go, but Go is not installed.`,
      INSTALL,
    );
  if (error !== undefined || signal !== null)
    throw new CannotRun(
      'CANNOT_RUN',
      `The command go ${args[0]} did not finish: ${error?.message ?? `it got ${signal}`}.`,
      'Run the command again.',
    );
  return { hasFailed: status !== 0, output: stdout, errors: stderr.trim() };
}
