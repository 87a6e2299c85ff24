/**
 * Finds the files that loaded code names, although no run has loaded them. A build may have copied their
 * values, or a program loads them only when two requests meet. In doubt, a file counts as named.
 */
import { posix } from 'node:path';
import { groupBy } from '../../../properties/map-entries.ts';

const TYPE_IMPORT = /\b(?:im|ex)port type\b[^;]*?\bfrom\s*['"][^'"]*['"]/g;
/** A name after `from`, `import` or `require`; any relative path; or the name of a file. */
const SPECIFIER =
  /\b(?:from|import|require)\s*\(?\s*['"`]([^'"`$\n]+)|['"`](\.{1,2}\/[^'"`$\n]*)|([\w-]+\.(?:[cm]?[jt]sx?|sql))['"`]/g;

/** @param sources all files of the repository @returns the loaded files, too */
export function namedBy(
  loaded: Iterable<string>,
  sources: readonly string[],
  textOf: (file: string) => string | null,
): ReadonlySet<string> {
  const byName = groupBy(sources, (file) => posix.basename(moduleOf(file)));
  const found = new Set(loaded);
  // A set also visits what is added meanwhile.
  for (const file of found)
    for (const [, ...groups] of (textOf(file) ?? '').replace(TYPE_IMPORT, '').matchAll(SPECIFIER)) {
      const specifier = groups.join('');
      const isRelative = specifier.startsWith('.');
      // An alias such as `@/lib/lock` or `@shop/shared` ends as the path does.
      const path = isRelative
        ? posix.join(posix.dirname(file), specifier)
        : `/${specifier.replace(/^[@~#](?:[\w-]*\/)?/, '')}`;
      const wanted = moduleOf(path.replace(/\/$/, ''));
      // A program may append a name to a folder.
      const named = /\w\/$/.test(specifier)
        ? sources.filter((source) => source.includes(path))
        : byName.get(posix.basename(wanted))?.filter((source) => moduleOf(source).endsWith(wanted));
      for (const source of named ?? []) found.add(source);
    }
  return found;
}

/** `lib/lock` for `lib/lock.ts`, `lib/lock/index.js` and `lib/lock/src/index.ts`. */
function moduleOf(path: string): string {
  return path.replace(/\.[cm]?[jt]sx?$/, '').replace(/(\/src)?\/index$/, '');
}
