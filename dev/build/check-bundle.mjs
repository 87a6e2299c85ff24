/**
 * Builds a script for `check`, which `scenarios/cli/check/quick-start.ts` loads with V8's code cache. A
 * module in a script still runs only when a command imports it.
 */
import { tokenizer, tokTypes } from 'acorn';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { licenceNotice } from './copied-packages.mjs';

/** The packages that the command always loads. They are many small files, so the script has a copy. */
const copied = ['yargs', 'zod', 'd3-array', 'dotenv'];

const copyPackages = (root) => ({
  name: 'copy-packages',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^[^./]/, namespace: 'file' }, ({ path, importer, kind }) => {
      if (kind === 'entry-point' || /^[A-Za-z]:[\\/]/.test(path)) return undefined;
      const isCopied = /[\\/]node_modules[\\/]/.test(importer) || copied.includes(path.split('/')[0]);
      return isCopied ? undefined : { path, external: true };
    });
    // This package takes long to load Unicode's tables, which a text in ASCII does not need.
    onResolve({ filter: /^string-width$/, namespace: 'file' }, ({ resolveDir }) => ({
      path: relative(root, resolveDir),
      namespace: 'width',
    }));
    onLoad({ filter: /./, namespace: 'width' }, ({ path }) => ({
      contents: `export default (text, options) =>
        /^[ -~]*$/.test(text) ? text.length : require('string-width').default(text, options);`,
      resolveDir: join(root, path),
    }));
    // yargs finds its messages relative to this module.
    onLoad({ filter: /yargs[\\/]lib[\\/]platform-shims[\\/]esm\.mjs$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replaceAll('import.meta.url', 'urlOfYargsShim()'),
    }));
  },
});

/** Leaves out the modules of the other commands. */
const leaveOut = {
  name: 'leave-out',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^\./ }, ({ path, importer, kind }) => {
      const isCommand = kind === 'dynamic-import' && /cli[\\/]command-line\.ts$/.test(importer);
      return isCommand && basename(path) !== 'check.ts' ? { path, namespace: 'left-out' } : undefined;
    });
    onLoad({ filter: /./, namespace: 'left-out' }, ({ path }) => ({
      contents: `throw new Error(${JSON.stringify(`invariant broken: ${path} is not in the bundle`)});`,
    }));
  },
};

const opening = `(function (require, importModule, bundleUrl) { 'use strict';
const module = {};
const urlOfYargsShim = () => new URL('lib/platform-shims/esm.mjs', require('node:url').pathToFileURL(require.resolve('yargs/package.json')));`;

/**
 * @param bundle and `plugins` as for the other files of the package
 * @returns esbuild's metafile
 */
export async function buildCheck(root, bundle, plugins) {
  const { outputFiles, metafile } = await bundle(['scenarios/cli/command-line'], {
    packages: 'bundle',
    format: 'cjs',
    sourcemap: false,
    write: false,
    minifyWhitespace: true,
    legalComments: 'none',
    define: { 'import.meta.url': 'bundleUrl' },
    plugins: [leaveOut, copyPackages(root), ...plugins],
  });
  const code = inAscii(`${opening}\n${withImportModule(outputFiles[0].text)}\nreturn module.exports; })`);
  const hash = createHash('sha256').update(code).digest('hex');
  writeFileSync(join(root, 'dist/scenarios/cli/check.bundle'), `// ${hash}\n${licenceNotice}\n${code}\n`);
  return metafile;
}

/** A script from the code cache cannot use `import()`, so it gets a function for that. */
function withImportModule(code) {
  let [result, end, last] = ['', 0, null];
  for (const token of tokenizer(code, { ecmaVersion: 'latest' })) {
    if (token.type === tokTypes.parenL && last?.type === tokTypes._import && code[last.start - 1] !== '.') {
      result += `${code.slice(end, last.start)}importModule`;
      end = last.end;
    }
    last = token;
  }
  return result + code.slice(end);
}

/**
 * One byte for each character is faster to read. esbuild leaves others in comments and regular expressions.
 */
function inAscii(code) {
  return code.replace(/[^\0-\x7f]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
