/** Runs the command line on a copy of the built package, whose worker thread has an instrumented core. */
import { build, type Plugin } from 'esbuild';
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { FileCounts, Instrumented } from './sources.ts';

const copy = 'coverage/package';
const countsFolder = 'coverage/counts';

/** What one worker thread has counted, by the version of each file. */
export type Counts = Readonly<Record<string, FileCounts>>;

async function buildCopy(core: readonly Instrumented[]): Promise<void> {
  rmSync(copy, { recursive: true, force: true });
  for (const name of ['dist', 'package.json']) cpSync(name, `${copy}/${name}`, { recursive: true });
  const codes = new Map(core.map(({ file, code }) => [file, code]));
  // The name is in pieces, because our own build replaces it in any text.
  const ownUrl = ['import', 'meta', 'url'].join('.');
  const instrumented: Plugin = {
    name: 'instrumented',
    setup(bundler) {
      bundler.onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const file = relative('.', path).replaceAll('\\', '/');
        const code = codes.get(file) ?? readFileSync(path, 'utf8');
        // As in the real build, each module keeps the URL that it would have without bundling.
        const url = pathToFileURL(resolve(copy, 'dist', file.replace(/ts$/, 'js'))).href;
        const contents = `const moduleUrl = ${JSON.stringify(url)};${code.replaceAll(ownUrl, 'moduleUrl')}`;
        return { contents, loader: 'ts' };
      });
    },
  };
  await build({
    entryPoints: { main: 'dev/coverage/counting-worker.ts' },
    outdir: `${copy}/dist/scenarios/worker`,
    bundle: true,
    splitting: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: 'node26.10',
    plugins: [instrumented],
    logLevel: 'error',
  });
}

export function forgetCounts(): void {
  rmSync(countsFolder, { recursive: true, force: true });
}

/**
 * Runs `stormglass run` with these arguments, and stores its counts beside the earlier ones.
 * @returns its exit code; `null` if a signal ended it
 */
export async function measure(
  core: readonly Instrumented[],
  args: readonly string[],
): Promise<number | null> {
  await buildCopy(core);
  mkdirSync(countsFolder, { recursive: true });
  const env = { ...process.env, COVERAGE_COUNTS: resolve(countsFolder, String(Date.now())) };
  const command = [`${copy}/dist/scenarios/cli/main.js`, 'run', ...args];
  return spawnSync(process.execPath, command, { env, stdio: 'inherit' }).status;
}

export function storedCounts(): readonly Counts[] {
  return (existsSync(countsFolder) ? readdirSync(countsFolder) : [])
    .filter((name) => name.endsWith('.json'))
    .map((name) => JSON.parse(readFileSync(`${countsFolder}/${name}`, 'utf8')) as Counts);
}

/** Adds up the counts of a file. Those of another version of it are left out. */
export function sumOf({ version, counters }: Instrumented, stored: readonly Counts[]): FileCounts {
  const own = stored.flatMap((counts) => counts[version] ?? []);
  const total = (of: (counts: FileCounts) => number | undefined): number =>
    own.reduce((sum, counts) => sum + (of(counts) ?? 0), 0);
  const totals = (kind: 's' | 'f'): Record<string, number> =>
    Object.fromEntries(Object.keys(counters[kind]).map((id) => [id, total((counts) => counts[kind][id])]));
  const branches = Object.entries(counters.b).map(
    ([id, arms]) => [id, arms.map((_, arm) => total(({ b }) => b[id]?.[arm]))] as const,
  );
  return { s: totals('s'), f: totals('f'), b: Object.fromEntries(branches) };
}
