/**
 * Finds the files that loaded code names, although no run has loaded them. A build may have copied their
 * values, or a program loads them only when two requests meet. In doubt, a file counts as named.
 */
import { posix } from 'node:path';

const TYPE_IMPORT = /\b(?:im|ex)port type\b[^;]*?\bfrom\s*['"][^'"]*['"]/g;
/** A name after `from`, `import` or `require`; any relative path; or the name of a file. */
const SPECIFIER =
  /\b(?:from|import|require)\s*\(?\s*['"`]([^'"`$\n]+)|['"`](\.{1,2}\/[^'"`$\n]*)|([\w-]+\.(?:[cm]?[jt]sx?|sql))['"`]/g;

/** The argument of `require` or `import` is no plain text. */
const COMPUTED = /(?<![\w.$]|function )(?:require|import)\(\s*(?:[\w$]|`(?!\.{1,2}\/[\w./-]+\/\$)[^`]*\$\{)/;

/** @param sources all files of the repository @returns the loaded files, too */
export function namedBy(
  loaded: Iterable<string>,
  sources: readonly string[],
  textOf: (file: string) => string | null,
): ReadonlySet<string> {
  const byName = Map.groupBy(sources, (file) => posix.basename(moduleOf(file)));
  const below = (folder: string): readonly string[] =>
    sources.filter((source) => source.includes(`${folder}/`));
  function namedIn(file: string, specifier: string): readonly string[] {
    // An alias such as `@/lib/lock` or `@shop/shared` ends as the path does.
    const path = specifier.startsWith('.')
      ? posix.join(posix.dirname(file), specifier)
      : `/${specifier.replace(/^[@~#](?:[\w-]*\/)?/, '')}`;
    const wanted = moduleOf(path.replace(/\/$/, ''));
    const named =
      byName.get(posix.basename(wanted))?.filter((source) => moduleOf(source).endsWith(wanted)) ?? [];
    // A program may append a name to a folder, and a package of a workspace may have any entry.
    if (/\w\/$/.test(specifier)) return below(wanted);
    return named.length === 0 && /^@[\w-]+\/[\w-]+$/.test(specifier) ? below(`${wanted}/src`) : named;
  }
  const found = new Set(loaded);
  // A set also visits what is added meanwhile.
  for (const file of found) {
    const text = (textOf(file) ?? '').replace(TYPE_IMPORT, '');
    const specifiers = [...text.matchAll(SPECIFIER)].map(([, ...groups]) => groups.join(''));
    const named = specifiers.flatMap((specifier) => namedIn(file, specifier));
    for (const source of [...named, ...(COMPUTED.test(text) ? below(posix.dirname(file)) : [])])
      found.add(source);
  }
  return found;
}

/** `lib/lock` for `lib/lock.ts`, `lib/lock/index.js` and `lib/lock/src/index.ts`. */
function moduleOf(path: string): string {
  return path.replace(/\.[cm]?[jt]sx?$/, '').replace(/(\/src)?\/index$/, '');
}
