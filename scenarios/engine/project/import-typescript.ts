/** Imports a user's TypeScript file, which Node 20 cannot do by itself. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { createPathsMatcher, getTsconfig } from 'get-tsconfig';

/** Returns the exports of a TypeScript file. Writes no cache to disk. */
export async function importTypeScript(file: string): Promise<unknown> {
  const { createJiti } = await import('jiti');
  const jiti = createJiti(import.meta.url, {
    fsCache: false,
    nativeModules: ['stormglass'],
    tsconfigPaths: aliasFileFor(dirname(file)),
    ...ownModules(),
  });
  return jiti.import(pathToFileURL(file).href);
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
  // Before Node 22.12, `require` cannot load an ES module.
  if (!('require_module' in process.features)) return { alias };
  const require = createRequire(import.meta.url);
  const virtualModules = {};
  for (const [name, path] of Object.entries(alias)) {
    Object.defineProperty(virtualModules, name, { get: () => require(path) as unknown });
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
