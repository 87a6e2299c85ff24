/**
 * Compiles the sources for tests, each file once. Node then loads them itself. Vitest would load every module
 * through its own process, again for each test file with a process of its own, which takes longer than most
 * of these tests.
 */
import { build } from 'esbuild';
import type { Plugin as Compiler } from 'esbuild';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vitest/config';
import { keepUrl } from './import-meta.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const folders = ['core', 'sim', 'properties', 'reports', 'scenarios', 'dev'];
const outputs = join(root, 'dist-test');

const isSource = (file: string): boolean =>
  /^(?!dev\/build\/).*(?<!\.test|\.test-support|\.d)\.ts$/.test(file) &&
  folders.includes(file.split('/')[0]!);
const outputOf = (file: string): string => join(outputs, file.replace(/ts$/, 'js'));

/** Keeps files apart, and tells each the URL of its source, because code finds files relative to that. */
const oneByOne: Compiler = {
  name: 'one-by-one',
  setup({ onLoad, onResolve }) {
    // Files in JavaScript need no compiler, and stay where they are.
    onResolve({ filter: /^\..*\.mjs$/ }, ({ path, importer, resolveDir }) => ({
      path: relative(dirname(outputOf(relative(root, importer))), resolve(resolveDir, path)),
      external: true,
    }));
    onResolve({ filter: /^\./ }, ({ path, kind }) =>
      kind === 'entry-point' ? undefined : { path: path.replace(/ts$/, 'js'), external: true },
    );
    onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      // Relative, so that the folder of the repository may be moved.
      const source = relative(dirname(outputOf(relative(root, path))), path);
      const url = `new URL(${JSON.stringify(source)}, import.meta.url).href`;
      return { contents: await keepUrl(readFileSync(path, 'utf8'), relative(root, path), url), loader: 'ts' };
    });
  },
};

function isOld(file: string): boolean {
  const output = outputOf(file);
  return !existsSync(output) || statSync(output).mtimeMs < statSync(join(root, file)).mtimeMs;
}

/** All projects of Vitest share one compilation. */
let compiled: Promise<void> | undefined;

async function compile(): Promise<void> {
  const files = folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)),
  );
  await build({
    entryPoints: files.filter((file) => isSource(file) && isOld(file)),
    absWorkingDir: root,
    outdir: outputs,
    outbase: '.',
    plugins: [oneByOne],
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: 'node26.10',
    sourcemap: true,
    sourcesContent: false,
    logLevel: 'warning',
  });
}

/** Gives tests the compiled sources. In watch mode Vitest loads the sources itself, to notice changes. */
export function compiledSources(): Plugin {
  let isWatching = false;
  return {
    name: 'compiled-sources',
    enforce: 'pre',
    async configureVitest({ vitest }) {
      isWatching = vitest.config.watch;
      if (!isWatching) await (compiled ??= compile());
    },
    resolveId(id, importer) {
      if (isWatching || importer === undefined || !(id.startsWith('.') || isAbsolute(id))) return;
      const file = relative(root, resolve(dirname(importer), id));
      return isSource(file) ? outputOf(file) : undefined;
    },
  };
}
