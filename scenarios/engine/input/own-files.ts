/** Finds the files of this package. A build has them in `dist/`, but the sources also run as they are. */

export const isBuilt = import.meta.url.endsWith('.js');

/** The folder of the package, which contains `package.json`. */
export const packageUrl = new URL(isBuilt ? '../../../../' : '../../../', import.meta.url).href;

/**
 * A module that is started or loaded by its path. `dev/build/build.mjs` must list it.
 * @param source its path in the repository without the extension, such as `scenarios/worker/main`
 */
export function ownFile(source: string): URL {
  return new URL(isBuilt ? `dist/${source}.js` : `${source}.ts`, packageUrl);
}
