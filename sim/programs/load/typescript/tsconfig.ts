/**
 * Decides with which options a TypeScript file is compiled: those of its `tsconfig.json`, as changed by the
 * tool that the project itself would use (`../tools/`).
 */
import type { TsConfigResult } from 'get-tsconfig';
import { dirname } from 'node:path';
import { recorded } from '../../../platform/real-reads.ts';
import { readSourceText } from '../../../platform/source-map.ts';
import { packageOf } from '../../checkout/packages.ts';
import { babelFilesFor } from '../tools/babel-files.ts';
import { babelSettings } from '../tools/babel.ts';
import { listIn, objectIn } from '../tools/config-file.ts';
import { configFor } from '../tools/find-tsconfig.ts';
import { currentTool } from '../tools/program-tool.ts';
import {
  unfollowedPlugin,
  type Options,
  type Tool,
  type ToolSettings,
  type Unfollowed,
} from '../tools/settings.ts';
import { swcFileFor, swcSettings } from '../tools/swc.ts';
import { tsNodeSettings } from '../tools/ts-node.ts';

/** Here `options` are complete, and `aliases` is undefined if those of the nearest `tsconfig.json` apply. */
export interface FileSettings extends ToolSettings {
  readonly config: TsConfigResult | null;
  /** Whether all imports run before the file's other code, also in CommonJS. `tsc` leaves them in place. */
  readonly hoistsImports: boolean;
  /** Whether a script or a variable names the tool. Otherwise it is inferred from files and dependencies. */
  readonly isToolNamed: boolean;
}

/** The files in which a tool may find its options for one source. */
interface ConfigFiles {
  readonly config: TsConfigResult | null;
  readonly swc: string | undefined;
  readonly babel: readonly string[];
}

/** Without a `tsconfig.json`, decorators are those that NestJS and TypeORM need. */
const WITHOUT_CONFIG: Options = {
  experimentalDecorators: true,
  emitDecoratorMetadata: true,
  esModuleInterop: true,
  alwaysStrict: true,
};

/** Node reads no `tsconfig.json`. It removes the types, and leaves all else as it is written. */
const OF_NODE: Options = { module: 'esnext', useDefineForClassFields: true, verbatimModuleSyntax: true };

/** Without one of these packages, a configuration of Babel or SWC may be only for Jest. */
const PACKAGES = {
  swc: ['@swc/cli', '@swc/register'],
  babel: ['@babel/cli', '@babel/node', '@babel/register'],
};

const byFile = new Map<string, FileSettings>();

export function isTypeScript(file: string): boolean {
  return /\.[mc]?tsx?$/.test(file);
}

/** The key for what a thread keeps about a file, because two programs may compile it with different tools. */
export function keyOf(file: string): string {
  const key = isTypeScript(file) ? currentTool().key : '';
  return key === '' ? file : `${file}\n${key}`;
}

export function settingsOf(file: string): FileSettings {
  const key = keyOf(file);
  let settings = byFile.get(key);
  if (settings === undefined) {
    settings = recorded(() => findSettings(file, currentTool().tool));
    byFile.set(key, settings);
  }
  return settings;
}

/** All settings on which the compiled code of a file depends, as the key of a cache. */
export function settingsText(file: string): string {
  const { options, hoistsImports, aliases } = settingsOf(file);
  return JSON.stringify([options, hoistsImports, aliases]);
}

export function optionsOf(file: string): Options {
  return settingsOf(file).options;
}

function findSettings(file: string, tool: Tool | null): FileSettings {
  const config = configFor(file, tool);
  const files = { config, swc: swcFileFor(file, tool), babel: babelFilesFor(file, tool) };
  const name = toolNameFor(file, tool, files);
  const ofTool = settingsOfTool(name, file, tool, files);
  const ofOther =
    name === 'babel' || name === 'swc' || tool !== null ? undefined : unusedSettings(file, files);
  const isToolNamed = name === tool?.name;
  const hoistsImports = ofTool.emitsRequire && name !== 'ts-node' && (isToolNamed || name !== 'tsx');
  const written = config?.config.compilerOptions ?? {};
  const base =
    config === null
      ? WITHOUT_CONFIG
      : {
          ...decoratorsIn(files, dirname(config.path)),
          ...(ofOther?.options.experimentalDecorators === true && { experimentalDecorators: true }),
          ...(name === 'ts-node' ? withoutDerived(written) : written),
        };
  const options = withDefaults(
    { ...base, ...ofTool.options },
    config === null ? undefined : versionFor(file),
  );
  const hasAliases = written.paths !== undefined || written.baseUrl !== undefined;
  const isGiven = config !== null && config.path === tool?.project;
  return {
    config,
    options: hoistsImports && needsCommonJs(file, options) ? { ...options, module: 'commonjs' } : options,
    emitsRequire: ofTool.emitsRequire,
    hoistsImports,
    isToolNamed,
    aliases: hasAliases ? (isGiven ? config : undefined) : (ofTool.aliases ?? ofOther?.aliases),
    unfollowed: [
      ...(tool?.preloads ?? []),
      ...ofTool.unfollowed,
      ...(config === null ? [] : transformersIn(options, config.path)),
    ],
  };
}

/** A configuration of SWC or Babel that may be only for the tests. Only its decorators and aliases count. */
function unusedSettings(file: string, { swc, babel }: ConfigFiles): ToolSettings {
  return swc === undefined ? babelSettings(babel, file, undefined) : swcSettings(swc, file);
}

/** Whether a file that would stay an ES module has `import`, but exports only by `module.exports`. */
function needsCommonJs(file: string, { module = 'esnext' }: Options): boolean {
  if (!mayBeCommonJs(file) || /^(commonjs|node)/i.test(module)) return false;
  const text = readSourceText(file) ?? '';
  return (
    /^\s*import\b/m.test(text) &&
    /(^|;)\s*module\.exports\s*=/m.test(text) &&
    !/(^|;)\s*export\s+(?!type\b|interface\b)/m.test(text)
  );
}

/** `get-tsconfig` derives these from `target` and `module`, which ts-node may replace. */
function withoutDerived(options: Options): Options {
  const derived = /^(useDefineForClassFields|esModuleInterop|moduleDetection)$/;
  return Object.fromEntries(Object.entries(options).filter(([name]) => !derived.test(name)));
}

/** If no command shows the tool, its configuration does, or else the package's dependencies. */
function toolNameFor(file: string, tool: Tool | null, { config, swc, babel }: ConfigFiles): Tool['name'] {
  const hasSection = config !== null && 'ts-node' in config.config;
  if (tool !== null) return tool.isOnlyBuild === true && hasSection ? 'ts-node' : tool.name;
  if (hasSection) return 'ts-node';
  const { dependencies, devDependencies } = objectIn(packageOf(file)?.manifest);
  const installed = { ...objectIn(dependencies), ...objectIn(devDependencies) };
  if (swc !== undefined && PACKAGES.swc.some((name) => name in installed)) return 'swc';
  if (babel.length > 0 && PACKAGES.babel.some((name) => name in installed)) return 'babel';
  const [only, other] = (['ts-node', 'tsx'] as const).filter((name) => name in installed);
  return only !== undefined && other === undefined ? only : 'tsc';
}

function settingsOfTool(
  name: Tool['name'],
  file: string,
  tool: Tool | null,
  { config, swc, babel }: ConfigFiles,
): ToolSettings {
  if (name === 'ts-node') return tsNodeSettings(config?.path, tool);
  if (name === 'babel') return babelSettings(babel, file, tool?.envName);
  if (name === 'swc' && swc !== undefined) return swcSettings(swc, file);
  return { options: name === 'node' ? OF_NODE : {}, emitsRequire: name === 'tsx', unfollowed: [] };
}

/**
 * A project may ask only SWC or Babel for the older decorators, also where a bundler calls them or where code
 * computes their options. So this searches the text. An option of `tsconfig.json` wins.
 * @param folder of that `tsconfig.json`, which in a workspace may be above the package
 */
function decoratorsIn({ swc, babel }: ConfigFiles, folder: string): Options {
  const textIn = (path: string): string | null =>
    path.endsWith('/package.json')
      ? JSON.stringify(objectIn(packageOf(path)?.manifest)['babel'])
      : readSourceText(path);
  const text = [swc, ...babel, `${folder}/.babelrc`]
    .filter((path) => path !== undefined)
    .map(textIn)
    .join('\n');
  return {
    ...(/legacy(Decorator)?["']?\s*:\s*true|version["']?\s*:\s*["']legacy/.test(text) && {
      experimentalDecorators: true,
    }),
    ...(/"decoratorMetadata"\s*:\s*true|transform-typescript-metadata/.test(text) && {
      emitDecoratorMetadata: true,
    }),
  };
}

/** Patched compilers, such as ts-patch, run these. Plugins without `transform` are for editors. */
function transformersIn({ plugins }: Options, file: string): readonly Unfollowed[] {
  return listIn(plugins)
    .map((plugin) => objectIn(plugin)['transform'])
    .filter((name) => typeof name === 'string')
    .filter((name) => !name.includes('transform-paths'))
    .map((name) => unfollowedPlugin('transformer', name, file));
}

/** The major version of TypeScript that the file's package asks for, or else its workspace. */
function versionFor(file: string): number | undefined {
  const own = packageOf(file);
  if (own === null) return undefined;
  const { dependencies, devDependencies } = own.manifest as Record<
    string,
    { typescript?: string } | undefined
  >;
  const [major] = /\d+/.exec(devDependencies?.typescript ?? dependencies?.typescript ?? '') ?? [];
  if (major !== undefined) return Number(major);
  return own.folder === dirname(own.folder) ? undefined : versionFor(own.folder);
}

/** TypeScript 6 has changed the defaults. If the version is not known, the more lenient one counts. */
function withDefaults(given: Options, version: number | undefined): Options {
  const isOld = version !== undefined && version < 6;
  const isNew = version !== undefined && version >= 6;
  const { target = isOld ? 'es5' : 'esnext', strict = isNew } = given;
  return {
    module: /^es[35]$/i.test(target) ? 'commonjs' : 'esnext',
    useDefineForClassFields: /^esnext$/i.test(target) || Number(target.slice('es'.length)) >= 2022,
    moduleDetection: /^node/i.test(given.module ?? '') ? 'force' : 'auto',
    experimentalDecorators: version !== undefined && version < 5,
    strictNullChecks: strict,
    alwaysStrict: strict || isNew,
    ...(isNew && { esModuleInterop: true }),
    ...given,
  };
}

/** Whether the project's compiler turns the imports of this file into calls of `require`. */
export function compilesToRequire(file: string): boolean {
  return mayBeCommonJs(file) && /^(commonjs|node)/i.test(optionsOf(file).module ?? '');
}

/** tsx makes CommonJS of such TypeScript, whatever its options say. */
export function mayBeCommonJs(file: string): boolean {
  return /\.tsx?$/.test(file) && packageOf(file)?.manifest.type !== 'module';
}

/**
 * Whether a default import in this file finds `exports.default` of a module that was compiled to CommonJS.
 * By Node's rule for ES modules, it would get all of `exports`.
 */
export function findsCompiledDefault(file: string): boolean {
  return compilesToRequire(file) || (mayBeCommonJs(file) && settingsOf(file).emitsRequire);
}
