/** Imports a user's TypeScript file. Node itself refuses enums and decorators, and ignores tsconfig.json. */
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { createPathsMatcher, getTsconfig } from 'get-tsconfig';
import { codeCacheFolder } from '../../../sim/platform/cache-folder.ts';
import { loadWhatFilesImport, mainEntryOnDemand } from './main-entry.ts';
import { publicEntries } from './own-modules.ts';

/** Returns the exports of a TypeScript file. The compiler takes long to load, so its output is cached. */
export async function importTypeScript(file: string): Promise<unknown> {
  const { createJiti } = await import('jiti');
  const cache = codeCacheFolder();
  const jiti = createJiti(import.meta.url, {
    // The loader fails if it cannot replace a file, so each user has a folder.
    fsCache: cache === null ? false : join(cache, `typescript-${process.getuid?.() ?? 0}`),
    nativeModules: ['stormglass'],
    tsconfigPaths: aliasFileFor(dirname(file)),
    virtualModules: ownModules(),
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
 * Gives a scenario file the package's public entries, so that it finds them from any folder. They are loaded
 * natively, so a scenario in TypeScript runs the same code as one in JavaScript.
 */
function ownModules(): { [name: string]: unknown } {
  const require = createRequire(import.meta.url);
  const modules = {};
  for (const [name, url] of publicEntries()) {
    const load = (): unknown => require(fileURLToPath(url));
    Object.defineProperty(modules, name, { get: name === 'stormglass' ? mainEntryOnDemand : load });
  }
  return modules;
}
