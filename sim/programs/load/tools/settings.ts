/** The settings of the tool that compiles a project's TypeScript, as the files of this folder read them. */
import type { TsConfigJson, TsConfigResult } from 'get-tsconfig';
import { dirname, resolve } from 'node:path';

export type Options = TsConfigJson.CompilerOptions;

/** The tool, and what its command line or its variables say. All paths are real. */
export interface Tool {
  /** `tsc` also stands for a build by an unknown tool, and `tsx` for all tools that behave as it does. */
  readonly name: 'tsc' | 'ts-node' | 'tsx' | 'babel' | 'swc' | 'node';
  /** The file that replaces the nearest `tsconfig.json`. Null: the tool reads none. */
  readonly project?: string | null;
  /** The file that replaces `.swcrc` or `babel.config.js`. */
  readonly configFile?: string;
  /** From `--compiler-options`, which ts-node prefers to its section of `tsconfig.json`. */
  readonly optionsOfFlag?: Options;
  /** From `TS_NODE_COMPILER_OPTIONS`, to which ts-node prefers its section. */
  readonly optionsOfVariable?: Options;
  /** Selects a part of `env` in Babel's files. */
  readonly envName?: string;
  /** The modules of `--require` and `--import`, if the command runs this very program. */
  readonly preloads?: readonly Unfollowed[];
  /** The package builds with this tool but has no `start` script, so it may still run under ts-node. */
  readonly isOnlyBuild?: boolean;
}

/** A tool's configuration, in the terms of the TypeScript compiler that the loader uses. */
export interface ToolSettings {
  /** They replace those of `tsconfig.json`. */
  readonly options: Options;
  /** Whether the tool turns imports into calls of `require`, whatever `module` says. */
  readonly emitsRequire: boolean;
  /** The tool's own aliases of imports, as a `tsconfig.json` would have them. */
  readonly aliases?: TsConfigResult | undefined;
  readonly unfollowed: readonly Unfollowed[];
}

/** An option that changes what a program does, and that the loader cannot follow. */
export interface Unfollowed {
  /** Such as `the plugin "macros"`. */
  readonly option: string;
  readonly file: string;
  /** The package that the option names. An error from its code may mean that it has missed its plugin. */
  readonly packageName?: string;
  /** The option can explain an error only if the file that threw it matches this. */
  readonly clue?: RegExp;
  /** The option is a module that would run before the program. */
  readonly preload?: { readonly flag: string; readonly path: string };
}

/** The loader resolves aliases and keeps line numbers itself. */
const NOT_NEEDED = /^(tsconfig-paths|source-map-support)\b/;

/**
 * The loader does not run such a module unasked, because it often belongs to the real environment:
 * `dotenv/config` would set the addresses of real servers, and a tracer would connect to its collector.
 */
export function unfollowedPreload(flag: string, name: string, file: string): readonly Unfollowed[] {
  const preload = { flag: `${flag} ${name}`, path: resolve(dirname(file), name) };
  return NOT_NEEDED.test(name) ? [] : [{ option: `the preloaded module "${name}"`, file, preload }];
}

export function unfollowedPlugin(kind: string, name: string, file: string): Unfollowed {
  const [packageName = name] = /^(@[^/]+\/)?[^/]+/.exec(name) ?? [];
  return { option: `the ${kind} "${name}"`, file, packageName };
}

/** Babel and SWC have the same options for JSX. Without a `runtime`, that of `tsconfig.json` stays. */
export function jsxOptionsOf({
  runtime,
  pragma,
  pragmaFrag,
  importSource,
}: Record<string, unknown>): Options {
  return {
    ...(runtime === 'automatic' && { jsx: 'react-jsx' }),
    ...(runtime === 'classic' && { jsx: 'react' }),
    ...(typeof pragma === 'string' && runtime !== 'automatic' && { jsx: 'react', jsxFactory: pragma }),
    ...(typeof pragmaFrag === 'string' && { jsxFragmentFactory: pragmaFrag }),
    ...(typeof importSource === 'string' && { jsxImportSource: importSource }),
  };
}

/** Babel and SWC also have the same options for imports of CommonJS. */
export function interopOf(
  { noInterop, importInterop }: Record<string, unknown>,
  file: string,
): Omit<ToolSettings, 'aliases'> {
  if (noInterop === true || importInterop === 'none')
    return { options: { module: 'commonjs', esModuleInterop: false }, emitsRequire: true, unfollowed: [] };
  if (importInterop !== 'node') return { options: {}, emitsRequire: true, unfollowed: [] };
  // Node's rule is that of an ES module, but only for files that `tsconfig.json` leaves as modules.
  const unfollowed = [
    { option: 'the option importInterop: "node"', file, clue: /\bimport\b[^]*\.default\b/ },
  ];
  return { options: {}, emitsRequire: false, unfollowed };
}
