/**
 * Writes the package's type declarations. The compiler makes one file for each source. They are bundled into
 * one for each public entry and a few that entries share, so that a class is the same type through every
 * entry.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The output of tsconfig.build.json. It stays between builds, so that the compiler skips what has not
 * changed.
 */
const UNBUNDLED = 'dist-types';

/**
 * @param entries pairs of an entry and its source, without their extensions
 * @returns the files that it wrote, relative to `root`; null if the compiler found an error
 */
export async function writeDeclarations(root, entries) {
  const compiler = ['node_modules/typescript-native/bin/tsc', '-b', 'tsconfig.build.json'];
  if (spawnSync(process.execPath, compiler, { cwd: root, stdio: 'inherit' }).status !== 0) return null;
  const list = join(root, UNBUNDLED, 'bundled.json');
  const earlier = bundledBefore(root, list);
  if (earlier !== null) return earlier;
  const files = await bundle(root, entries);
  writeFileSync(list, JSON.stringify(files));
  return files;
}

/** Null unless the bundles are there, and newer than the compiler's last change. */
function bundledBefore(root, list) {
  if (!existsSync(list)) return null;
  if (statSync(list).mtimeMs < statSync(join(root, UNBUNDLED, '.tsbuildinfo')).mtimeMs) return null;
  const files = JSON.parse(readFileSync(list, 'utf8'));
  return files.every((file) => existsSync(join(root, file))) ? files : null;
}

/** The bundler finds the module that `declare module` augments only if its name ends in `.js`. */
const findAugmented = {
  name: 'find-augmented',
  transform: (code) => code.replace(/^(declare module '\..*)\.ts'/gm, "$1.js'"),
};

async function bundle(root, entries) {
  // Loading these takes longer than a build without changes.
  const [{ rollup }, { dts }] = await Promise.all([import('rollup'), import('rollup-plugin-dts')]);
  const bundled = await rollup({
    input: Object.fromEntries(
      entries.map(([entry, source]) => [entry, join(root, UNBUNDLED, `${source}.d.ts`)]),
    ),
    external: (id, importer) => importer !== undefined && !id.startsWith('.') && !id.startsWith(root),
    plugins: [findAugmented, dts()],
    onwarn(warning, warn) {
      // Types marked @internal are no exports, on purpose.
      if (!warning.message.includes('private shared type exports')) warn(warning);
    },
  });
  const { output } = await bundled.write({
    dir: join(root, 'dist'),
    entryFileNames: '[name].d.ts',
    chunkFileNames: 'types/[hash].d.ts',
    // Editors and errors show these names.
    minifyInternalExports: false,
  });
  return output.map(({ fileName }) => `dist/${fileName}`);
}
