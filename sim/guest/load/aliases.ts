/**
 * Path aliases of TypeScript, such as `@app/*`. tsx, Nest and bundlers follow them, so programs that these
 * start rely on them.
 */
import type { TsConfigResult } from 'get-tsconfig';
import { createPathsMatcher, getTsconfig } from 'get-tsconfig';
import { dirname, join, resolve } from 'node:path';
import { packageOf } from '../checkout/packages.ts';

interface Aliases {
  readonly config: TsConfigResult;
  readonly match: (specifier: string) => string[];
}

/** By folder. */
const known = new Map<string, Aliases | null>();
const parsedFiles = new Map<string, unknown>();

/** The paths, without their endings, at which the nearest `tsconfig.json` looks for an import. */
export function aliasedPaths(parent: string, specifier: string): readonly string[] {
  return aliasesFor(parent, specifier)?.match(specifier) ?? [];
}

/** Says where an alias of the nearest `tsconfig.json` leads; null: none covers this import. */
export function formatAlias(parent: string, specifier: string): string | null {
  const aliases = aliasesFor(parent, specifier);
  const [first] = aliases?.match(specifier) ?? [];
  if (aliases === null || first === undefined) return null;
  const { path, config } = aliases.config;
  // `baseUrl` alone also applies to the names of packages.
  const isByBase = first === join(resolve(dirname(path), config.compilerOptions?.baseUrl ?? '.'), specifier);
  return isByBase ? null : `${path} looks for ${specifier} at ${first}, where there is no such file.`;
}

/** The `tsconfig.json` whose aliases apply in this folder; null: none has any. */
export function aliasFileFor(folder: string): string | null {
  return aliasesOf(folder)?.config.path ?? null;
}

const setting = new Map<string, boolean>();

/**
 * Whether TypeScript's fields are assigned in the constructor, as it did before classes of JavaScript had
 * fields. Then one without a value does not exist.
 */
export function assignsFields(file: string): boolean {
  const folder = dirname(file);
  let assigns = setting.get(folder);
  if (assigns === undefined) setting.set(folder, (assigns = findAssigns(folder)));
  return assigns;
}

function findAssigns(folder: string): boolean {
  try {
    const { useDefineForClassFields, target = 'esnext' } =
      getTsconfig(folder, 'tsconfig.json', parsedFiles)?.config.compilerOptions ?? {};
    const hasFields = target.toLowerCase() === 'esnext' || Number(target.slice('es'.length)) >= 2022;
    return !(useDefineForClassFields ?? hasFields);
  } catch {
    return false;
  }
}

const requiring = new Map<string, boolean>();

/** Whether the project's compiler turns the imports of this file into calls of `require`. */
export function compilesToRequire(file: string): boolean {
  if (!/\.tsx?$/.test(file) || packageOf(file)?.manifest.type === 'module') return false;
  const folder = dirname(file);
  let requires = requiring.get(folder);
  if (requires === undefined)
    requiring.set(folder, (requires = /^(commonjs|node)/i.test(moduleOption(folder))));
  return requires;
}

const lacking = new Map<string, boolean>();

/** Whether the project compiles this file to CommonJS without `esModuleInterop`. */
export function lacksInterop(file: string): boolean {
  if (!compilesToRequire(file)) return false;
  const folder = dirname(file);
  if (!lacking.has(folder)) {
    const { module = '', esModuleInterop = /^node/i.test(module) } =
      getTsconfig(folder, 'tsconfig.json', parsedFiles)?.config.compilerOptions ?? {};
    lacking.set(folder, !esModuleInterop);
  }
  return lacking.get(folder)!;
}

function moduleOption(folder: string): string {
  try {
    return getTsconfig(folder, 'tsconfig.json', parsedFiles)?.config.compilerOptions?.module ?? '';
  } catch {
    return '';
  }
}

function aliasesFor(parent: string, specifier: string): Aliases | null {
  // Packages are compiled, and need no such file.
  if (/^[./#]/.test(specifier) || parent.includes('/node_modules/')) return null;
  return aliasesOf(dirname(parent));
}

function aliasesOf(folder: string): Aliases | null {
  let aliases = known.get(folder);
  if (aliases === undefined) known.set(folder, (aliases = aliasesIn(folder)));
  return aliases;
}

function aliasesIn(folder: string): Aliases | null {
  try {
    const config = getTsconfig(folder, 'tsconfig.json', parsedFiles);
    const paths = config === null ? null : createPathsMatcher(config);
    if (paths === null) return null;
    // Declarations give a package types, and do not replace its code.
    const match = (specifier: string): string[] =>
      paths(specifier).filter((path) => !/\.d\.[mc]?ts$/.test(path));
    return { config: config!, match };
  } catch {
    // The configuration extends a file that is not there. Node does not need it, and neither does a program
    // without aliases.
    return null;
  }
}
