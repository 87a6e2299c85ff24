/**
 * The package's main entry as a user's TypeScript file gets it. Most of that entry is for backends, and takes
 * longer to load than a short run. So a file gets `protocol-exports.ts` first, and the rest only if it needs
 * it.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { fileOfEntry } from './own-modules.ts';

const require = createRequire(import.meta.url);
/** Loads an entry as the user's file would. */
const entry = (name: string): object => require(fileURLToPath(fileOfEntry(`scenarios/${name}`))) as object;
const whole = (): object => entry('index');
let part: object | undefined;

/** The loader asks each module for these, and the main entry has none of them. */
const notExported = new Set<string | symbol>(['then', 'default', '__esModule']);

export function mainEntryOnDemand(): object {
  const first = (part ??= entry('protocol-exports'));
  const moduleWith = (name: string | symbol): object =>
    notExported.has(name) || name in first ? first : whole();
  const valueOf = (name: string | symbol): unknown => Reflect.get(moduleWith(name), name);
  return new Proxy(
    {},
    {
      get: (_, name) => valueOf(name),
      has: (_, name) => name in moduleWith(name),
      ownKeys: () => Object.keys(whole()),
      getOwnPropertyDescriptor: (_, name) =>
        name in moduleWith(name) ? { value: valueOf(name), enumerable: true, configurable: true } : undefined,
    },
  );
}

/**
 * Compiled code looks an import up when it uses it, which may be in the middle of a run. No module may load
 * then, so this loads the rest now if one of these files could ask for it.
 */
export function loadWhatFilesImport(files: readonly string[]): void {
  const first = part;
  if (first === undefined) return;
  const own = files.filter(
    (file) => !/[\\/]node_modules[\\/].*\.c?js$/.test(file) && /\.[cm]?[jt]sx?$/.test(file),
  );
  if (!own.every((file) => importsOnly(readFileSync(file, 'utf8'), first))) whole();
}

/** Whether a source imports nothing from the main entry but types, and names that `some` has. */
export function importsOnly(source: string, some: object): boolean {
  const imports = [...source.matchAll(/\bimport\s*(type\s*)?\{([^}]*)\}\s*from\s*['"]stormglass['"]/g)];
  if (imports.length < (source.match(/['"`]stormglass['"`]/g)?.length ?? 0)) return false;
  return imports
    .flatMap(([, isType, names = '']) => (isType === undefined ? names.split(',') : []))
    .map((one) => one.trim().split(/\s+/)[0] ?? '')
    .every((name) => name === '' || name === 'type' || name in some);
}
