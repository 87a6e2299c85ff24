/**
 * Path aliases of TypeScript, such as `@app/*`. tsx, Nest and bundlers follow them, so programs that these
 * start rely on them.
 */
import type { TsConfigResult } from 'get-tsconfig';
import { createPathsMatcher } from 'get-tsconfig';
import { dirname, join, resolve } from 'node:path';
import { configIn } from '../tools/find-tsconfig.ts';
import { isTypeScript, settingsOf } from './tsconfig.ts';

interface Aliases {
  readonly config: TsConfigResult;
  readonly match: (specifier: string) => string[];
}

const known = new WeakMap<TsConfigResult, Aliases | null>();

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

/** Two files of one folder find the same modules if this is the same for them. */
export function aliasKeyOf(parent: string): string {
  const config = configOfTool(parent);
  return config === undefined ? '' : `${config.path} ${JSON.stringify(config.config.compilerOptions?.paths)}`;
}

/** The project's tool may have aliases of its own, or be given another file than the nearest. */
function configOfTool(parent: string): TsConfigResult | undefined {
  return isTypeScript(parent) && !parent.includes('/node_modules/') ? settingsOf(parent).aliases : undefined;
}

function aliasesFor(parent: string, specifier: string): Aliases | null {
  // Packages are compiled, and need no such file.
  if (/^[./#]/.test(specifier) || parent.includes('/node_modules/')) return null;
  return aliasesOf(configOfTool(parent) ?? configIn(dirname(parent)));
}

function aliasesOf(config: TsConfigResult | null): Aliases | null {
  if (config === null) return null;
  let aliases = known.get(config);
  if (aliases === undefined) known.set(config, (aliases = aliasesIn(config)));
  return aliases;
}

function aliasesIn(config: TsConfigResult): Aliases | null {
  try {
    const paths = createPathsMatcher(config);
    if (paths === null) return null;
    const { baseUrl } = config.config.compilerOptions ?? {};
    // tsconfig-paths tries `baseUrl` also after an alias that leads nowhere.
    const bases = baseUrl === undefined ? [] : [resolve(dirname(config.path), baseUrl)];
    // Declarations give a package types, and do not replace its code.
    const match = (specifier: string): string[] =>
      [...paths(specifier), ...bases.map((base) => join(base, specifier))].filter(
        (path) => !/\.d\.[mc]?ts$/.test(path),
      );
    return { config, match };
  } catch {
    // The aliases are not valid. A program that uses none still runs.
    return null;
  }
}
