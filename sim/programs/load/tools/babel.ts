/** Translates the plugins and presets of Babel 7 into options of TypeScript. */
import type { TsConfigResult } from 'get-tsconfig';
import { dirname, resolve } from 'node:path';
import { itemsOf, partsOf, type BabelItem } from './babel-files.ts';
import { listIn, objectIn } from './config-file.ts';
import {
  interopOf,
  jsxOptionsOf,
  unfollowedPlugin,
  type Options,
  type ToolSettings,
  type Unfollowed,
} from './settings.ts';

type Find = (...names: readonly string[]) => BabelItem | undefined;

/** Babel's own items translate syntax that TypeScript translates, too. These others change what code does. */
const NOT_STANDARD =
  /bind|pipeline|partial-application|do-expr|throw-expr|export-default-from|record-and-tuple/;
/** Items of other authors that the loader follows, or whose absence a program does not notice. */
const HARMLESS =
  /^(transform-typescript-metadata|parameter-decorator|module-resolver|dynamic-import-node|source-map-support|istanbul|lodash|(transform-)?import-meta|(replace|add)-import-extension)$/;

/** @param source the file to which the configuration is applied */
export function babelSettings(
  files: readonly string[],
  source: string,
  envName: string | undefined,
): ToolSettings {
  const parts = files.flatMap((file) => partsOf(file, source, envName));
  const items = parts.flatMap(itemsOf);
  const find: Find = (...names) => items.findLast((item) => names.includes(shortName(item)));
  const assumptions = parts.map(
    ({ config }) => objectIn(objectIn(config)['assumptions'])['setPublicClassFields'],
  );
  const interop = interopIn(find);
  const resolver = find('module-resolver');
  return {
    options: {
      ...typeScriptOptionsIn(find, assumptions.includes(true)),
      ...decoratorOptionsIn(find),
      ...jsxOptionsOf(find('@react', '@react-jsx')?.options ?? {}),
      ...interop?.options,
    },
    emitsRequire: interop?.emitsRequire === true,
    aliases: resolver && aliasesOf(resolver),
    unfollowed: [...items.flatMap(unfollowedOf), ...(interop?.unfollowed ?? [])],
  };
}

/** Babel's own items get an `@`: `@babel/plugin-proposal-decorators` is `@decorators`. */
function shortName({ name = '' }: BabelItem): string {
  return name
    .replace(/^@babel\/(plugin-|preset-)?(proposal-|transform-)?/, '@')
    .replace(/^(module:|babel-(plugin|preset)-)/, '');
}

function typeScriptOptionsIn(find: Find, assumesAssignment: boolean): Options {
  const typeScript = find('@typescript')?.options;
  if (typeScript === undefined) return {};
  const assigns = assumesAssignment || find('@class-properties')?.options['loose'] === true;
  return {
    // Without `allowDeclareFields`, Babel drops a field without a value, as TypeScript does when it assigns.
    useDefineForClassFields: typeScript['allowDeclareFields'] === true && !assigns,
    verbatimModuleSyntax: typeScript['onlyRemoveTypeImports'] === true,
  };
}

function decoratorOptionsIn(find: Find): Options {
  const decorators = find('@decorators');
  return {
    ...(decorators !== undefined && isLegacy(decorators) && { experimentalDecorators: true }),
    ...(decorators !== undefined && isStandard(decorators) && { experimentalDecorators: false }),
    ...(find('transform-typescript-metadata') !== undefined && { emitDecoratorMetadata: true }),
  };
}

function isLegacy({ options }: BabelItem): boolean {
  return options['legacy'] === true || options['version'] === 'legacy';
}

function isStandard({ options: { version } }: BabelItem): boolean {
  return typeof version === 'string' && /^202[2-9]-/.test(version);
}

function interopIn(find: Find): ReturnType<typeof interopOf> | undefined {
  const plugin = find('@modules-commonjs');
  if (plugin !== undefined) return interopOf(plugin.options, plugin.file);
  const preset = find('@env');
  return preset === undefined || preset.options['modules'] === false ? undefined : interopOf({}, preset.file);
}

/** babel-plugin-module-resolver takes its paths from the working directory, which is that of its file. */
function aliasesOf({ options: { alias, root }, file }: BabelItem): TsConfigResult {
  const real = (path: unknown): string => resolve(dirname(file), String(path));
  const paths = Object.entries(objectIn(alias))
    .filter(([name, path]) => !/[*^]/.test(name) && typeof path === 'string' && path.startsWith('.'))
    .flatMap(([name, path]): [string, string[]][] => [
      [name, [real(path)]],
      [`${name}/*`, [`${real(path)}/*`]],
    ]);
  const roots = listIn(root)
    .filter((one) => typeof one === 'string')
    .map((one) => `${real(one)}/*`);
  const all = Object.fromEntries(roots.length === 0 ? paths : [...paths, ['*', roots]]);
  return { path: file, config: { compilerOptions: { paths: all } } };
}

function unfollowedOf(item: BabelItem): readonly Unfollowed[] {
  const { kind, name, file } = item;
  if (name === undefined) return [{ option: 'the plugins or options that JavaScript code computes', file }];
  if (shortName(item) === '@decorators' && !isStandard(item)) {
    // For a field, Babel passes a descriptor with an `initializer`, and TypeScript passes none.
    const option = isLegacy(item)
      ? `the descriptors of fields that "${name}" makes`
      : `the draft of decorators that "${name}" selects`;
    return [{ option, file, clue: isLegacy(item) ? /\binitializer\b/ : /\bkind\b|\bplacement\b/ }];
  }
  const isFollowed = name.startsWith('@babel/') ? !NOT_STANDARD.test(name) : HARMLESS.test(shortName(item));
  return isFollowed ? [] : [unfollowedPlugin(kind, name, file)];
}
