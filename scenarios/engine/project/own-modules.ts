/** How a thread finds and loads the modules of this package, whether it is built or runs from its sources. */
import { readFileSync } from 'node:fs';
import nodeModule from 'node:module';
import { join } from 'node:path';
import { codeCacheFolder } from '../../../sim/platform/cache-folder.ts';
import { isBuilt, ownFile, packageUrl } from '../input/own-files.ts';
import { sourceOfEntry } from '../../layer.ts';

/** The names that users import, such as `stormglass/host`, with their files. */
export function publicEntries(): ReadonlyMap<string, URL> {
  const { exports } = JSON.parse(readFileSync(new URL('package.json', packageUrl), 'utf8')) as {
    exports: { [entry: string]: string | { default: string } };
  };
  return new Map(
    Object.entries(exports).map(([entry, target]) => [
      `stormglass${entry.slice(1)}`,
      typeof target === 'string'
        ? new URL(target, packageUrl)
        : fileOfEntry(target.default.slice('./dist/'.length, -'.js'.length)),
    ]),
  );
}

/** @param entry such as `scenarios/index`. A build has the source of the last layer under that name */
export function fileOfEntry(entry: string): URL {
  return ownFile(isBuilt ? entry : sourceOfEntry(entry));
}

/** The entry of each thread calls this before it loads the rest. */
export function prepareLoading({ caches = true } = {}): void {
  const cache = caches ? codeCacheFolder() : null;
  // Bun has no such cache.
  if (cache !== null) nodeModule.enableCompileCache?.(join(cache, 'compiled'));
  if (isBuilt) return;
  // Otherwise a scenario that imports the package would run the last build, and not the edited sources.
  const entries = publicEntries();
  nodeModule.registerHooks({
    resolve: (name, context, next) => next(entries.get(name)?.href ?? name, context),
  });
}
