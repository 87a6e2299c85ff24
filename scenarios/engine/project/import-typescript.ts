/** Imports a user's TypeScript file. Node itself refuses enums and decorators, and ignores tsconfig.json. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { createPathsMatcher, getTsconfig } from 'get-tsconfig';
import { codeCacheFolder } from '../../../sim/platform/cache-folder.ts';
import { loadWhatFilesImport, mainEntryOnDemand } from './main-entry.ts';

/** Returns the exports of a TypeScript file. The compiler takes long to load, so its output is cached. */
export async function importTypeScript(file: string): Promise<unknown> {
  const { createJiti } = await import('jiti');
  const cache = codeCacheFolder();
  const jiti = createJiti(import.meta.url, {
    // The loader fails if it cannot replace a file, so each user has a folder.
    fsCache: cache === null ? false : join(cache, `typescript-${process.getuid?.() ?? 0}`),
    nativeModules: ['stormglass'],
    tsconfigPaths: aliasFileFor(dirname(file)),
    ...ownModules(),
  });
  const before = new Set(Object.keys(jiti.cache));
  const exports = await jiti.import(pathToFileURL(file).href);
  loadWhatFilesImport(Object.keys(jiti.cache).filter((path) => !before.has(path)));
  return exports;
}

/**
 * The nearest `tsconfig.json`, if it has path aliases. A file that uses none also loads if that is broken.
 */
function aliasFileFor(folder: string): string | false {
  try {
    const config = getTsconfig(folder);
    return config !== null && createPathsMatcher(config) !== null && config.path;
  } catch {
    return false;
  }
}

/**
 * Maps the package's public entries to its files, so that a scenario file finds them from any folder. They
 * are loaded natively, so a scenario in TypeScript runs the same compiled code as one in JavaScript. When
 * tests run from source, there is no compiled code to map to.
 */
function ownModules(): { alias?: { [name: string]: string }; virtualModules?: { [name: string]: unknown } } {
  if (import.meta.url.endsWith('.ts')) return {};
  const alias = publicEntries(new URL('../../../../', import.meta.url));
  const require = createRequire(import.meta.url);
  const virtualModules = {};
  for (const [name, path] of Object.entries(alias)) {
    const load = (): unknown => require(path);
    const get = name === 'stormglass' ? mainEntryOnDemand : load;
    Object.defineProperty(virtualModules, name, { get });
  }
  return { virtualModules };
}

/** The importable names with their files, from `exports` of package.json. */
function publicEntries(root: URL): { [name: string]: string } {
  const { exports } = JSON.parse(readFileSync(new URL('package.json', root), 'utf8')) as {
    exports: { [entry: string]: string | { default: string } };
  };
  return Object.fromEntries(
    Object.entries(exports).map(([entry, target]) => [
      `stormglass${entry.slice(1)}`,
      fileURLToPath(new URL(typeof target === 'string' ? target : target.default, root)),
    ]),
  );
}
