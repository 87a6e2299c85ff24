/**
 * Finds the mutants of the core with Stryker's instrumenter, and builds the catalogue with some of them.
 * Stryker puts each mutant beside the original code, behind a switch, and counts how often a run gets there.
 * All of this happens in memory, so no source file is ever changed.
 */
import { Instrumenter, type InstrumenterOptions } from '@stryker-mutator/instrumenter';
import { build, type Plugin } from 'esbuild';
import { globSync, readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Mutant, Position } from './mutant.ts';
import { withStatementsInBlocks } from './statements.ts';

/** Relative to the package folder, which `npm run` makes the current one. */
export const mutatedFolders = ['core/raft', 'core/replica', 'core/machine', 'core/client'];

/** `describe.ts` only formats a replica's state for people, and `invariants.ts` only checks it. */
export function mutatedFiles(): readonly string[] {
  return mutatedFolders
    .flatMap((folder) => globSync(`${folder}/**/*.ts`))
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !/\.test(-support)?\.ts$|\/(describe|invariants)\.ts$/.test(file))
    .sort();
}

const options: InstrumenterOptions = {
  plugins: null,
  legacyDecorators: false,
  // These make empty objects, empty strings and the like, which the type checker nearly always refuses.
  excludedMutations: ['ArrayDeclaration', 'ObjectLiteral', 'OptionalChaining', 'StringLiteral'],
  ignorers: [
    {
      shouldIgnore: (path) =>
        /^[\w.#]+\.(observe|emit)(\?\.)?\(/.test(isCall(path) ? String(path) : '')
          ? 'An observation is what the checkers see of the core, and no part of its behaviour.'
          : undefined,
    },
    {
      shouldIgnore: (path) => (isSelfCheck(path) ? 'A check of invariants changes no behaviour.' : undefined),
    },
  ],
};

function isCall(path: unknown): boolean {
  return (path as { readonly type: string }).type.endsWith('CallExpression');
}

function isSelfCheck(path: unknown): boolean {
  const { type, node } = path as { readonly type: string; readonly node: { key?: { name?: string } } };
  return type === 'ClassMethod' && node.key?.name?.startsWith('check') === true;
}

const silent = new Proxy({}, { get: () => () => false }) as ConstructorParameters<typeof Instrumenter>[0];

function textBetween(source: string, start: Position, end: Position): string {
  const lines = source.split('\n').slice(start.line, end.line + 1);
  return lines
    .map((line, i) => line.slice(i === 0 ? start.column : 0, i === lines.length - 1 ? end.column : undefined))
    .join('\n');
}

/** @param only mutants whose places are instrumented; all places of the files if it is left out */
async function instrument(files: readonly string[], only?: readonly Mutant[]) {
  const sources = new Map(files.map((file) => [file, withStatementsInBlocks(readFileSync(file, 'utf8'))]));
  const input = [...sources].map(([name, content]) => ({
    name,
    content,
    mutate: only?.filter(({ file }) => file === name) ?? true,
  }));
  const result = await new Instrumenter(silent).instrument(input, options);
  const found = result.mutants
    .filter(({ status }) => status !== 'Ignored')
    .map(({ id, fileName: file, location: { start, end }, replacement }) => {
      const original = textBetween(sources.get(file) ?? '', start, end);
      return { id, mutant: { file, start, end, original, replacement } };
    });
  return { found, texts: new Map(result.files.map(({ name, content }) => [name, content])) };
}

/** All mutants of these files, in a fixed order. */
export async function mutantsOf(files: readonly string[]): Promise<readonly Mutant[]> {
  const { found } = await instrument(files);
  return found.map(({ mutant }) => mutant);
}

/** The script of a thread that runs the catalogue. */
export interface Bundle {
  readonly code: string;
  /** The switch of each mutant, in the order in which the mutants were given. */
  readonly switches: readonly string[];
}

/** The plugin gives a bundle the core with these mutants, all switched off. */
async function coreWith(mutants: readonly Mutant[]): Promise<{ switches: string[]; instrumented: Plugin }> {
  const { found, texts } = await instrument([...new Set(mutants.map(({ file }) => file))], mutants);
  const ids = new Map(found.map(({ id, mutant }) => [JSON.stringify(mutant), id]));
  const switches = mutants.map((mutant) => {
    const id = ids.get(JSON.stringify(mutant));
    if (id === undefined) throw new Error(`${mutant.file} has changed since its mutants were drawn.`);
    return id;
  });
  const instrumented: Plugin = {
    name: 'instrumented',
    setup(bundler) {
      bundler.onLoad({ filter: /[\\/]core[\\/].*\.ts$/ }, ({ path }) => {
        const contents = texts.get(relative('.', path).replaceAll('\\', '/'));
        return contents === undefined ? undefined : { contents, loader: 'ts' };
      });
    },
  };
  return { switches, instrumented };
}

/** The program of the public client's scenarios, with this mutant switched on. */
export async function clientProgramWith(mutant: Mutant): Promise<string> {
  const { switches, instrumented } = await coreWith([mutant]);
  const { outputFiles } = await build({
    entryPoints: ['scenarios/programs/public-client/program/main.ts'],
    bundle: true,
    write: false,
    platform: 'node',
    format: 'esm',
    banner: { js: `globalThis.__stryker__ = { activeMutant: '${switches[0]}' };` },
    plugins: [instrumented],
    logLevel: 'error',
  });
  return outputFiles.map(({ text }) => text).join('');
}

/** Bundles `hunt.ts` with a core that has these mutants, all switched off. */
export async function bundleWith(mutants: readonly Mutant[]): Promise<Bundle> {
  const { switches, instrumented } = await coreWith(mutants);
  const entry = 'dev/mutants/hunt.ts';
  const { outputFiles } = await build({
    entryPoints: [entry],
    bundle: true,
    write: false,
    packages: 'external',
    platform: 'node',
    format: 'cjs',
    target: 'node26.10',
    banner: { js: "'use strict';" },
    // CommonJS has no URL of a module. The name is in pieces, because our own build replaces it in any text.
    define: { [['import', 'meta', 'url'].join('.')]: JSON.stringify(pathToFileURL(resolve(entry)).href) },
    plugins: [instrumented],
    logLevel: 'error',
  });
  return { code: outputFiles.map(({ text }) => text).join(''), switches };
}
