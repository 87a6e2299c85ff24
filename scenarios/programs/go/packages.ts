/** Asks Go for the packages of a program. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { Toolchain } from './toolchain.ts';

/** The fields are those of `go list`. */
export interface GoPackage {
  readonly ImportPath: string;
  readonly Dir?: string;
  readonly Name?: string;
  readonly Standard?: boolean;
  readonly GoFiles?: readonly string[];
  /** Those for other platforms, and those that need cgo. */
  readonly IgnoredGoFiles?: readonly string[];
  readonly EmbedFiles?: readonly string[];
  readonly Imports?: readonly string[];
  readonly Module?: GoModule;
}

export interface GoModule {
  readonly Path: string;
  readonly Version?: string;
  readonly Dir?: string;
  readonly GoMod?: string;
  readonly Replace?: GoModule;
}

/** By import path. A package follows those that it imports, so the program's own is the last one. */
export type Packages = ReadonlyMap<string, GoPackage>;

const FIELDS = 'ImportPath,Dir,Name,Standard,GoFiles,IgnoredGoFiles,EmbedFiles,Imports,Module';
const ERROR_LINES_MAX = 3;

/**
 * All but those of the standard library.
 * @param args the flags and the package, as for `go build`
 * @throws CannotRun
 */
export function listPackages(go: Toolchain, args: readonly string[], platform: string): Packages {
  const { hasFailed, output, errors } = go.run(['list', '-e', '-deps', `-json=${FIELDS}`, ...args], platform);
  if (hasFailed) throw doesNotBuild(errors);
  // Go prints one object after another.
  const all = JSON.parse(`[${output.replaceAll('\n}\n{', '\n},{')}]`) as GoPackage[];
  return new Map(all.filter(({ Standard }) => Standard !== true).map((one) => [one.ImportPath, one]));
}

/** The mistake is in the project, and a plain `go build` reports it, too. */
export function doesNotBuild(errors: string): CannotRun {
  return new CannotRun(
    'BAD_START',
    `Go cannot build the program: ${firstLines(errors)}.`,
    'Correct that. If the program has several files, name its folder, as in go run . for the current one.',
  );
}

/** The first errors of Go, as one line. */
export function firstLines(errors: string): string {
  const lines = errors.split(/\n(?!\t)/).filter((line) => !/^(#|go: downloading) /.test(line));
  return lines.slice(0, ERROR_LINES_MAX).join('; ').replaceAll('\n\t', ' ');
}

/** Whether the user edits its files, unlike those of a downloaded or vendored module. */
export function isOwn({ ImportPath, Module }: GoPackage): boolean {
  return !ImportPath.includes('/vendor/') && (Module?.Replace ?? Module)?.Version === undefined;
}

export function usesCgo({ Dir = '', IgnoredGoFiles = [] }: GoPackage): boolean {
  const files = IgnoredGoFiles.filter((name) => !name.endsWith('_test.go')).map((name) => join(Dir, name));
  return files.some((file) => existsSync(file) && /^(import |\t)"C"/m.test(readFileSync(file, 'utf8')));
}

/** The packages through which the program imports one, from the program's own down to that one. */
export function importChain(packages: Packages, path: string): readonly string[] {
  const importer = [...packages.values()].findLast(({ Imports }) => Imports?.includes(path) === true);
  return importer === undefined ? [path] : [...importChain(packages, importer.ImportPath), path];
}
