/**
 * Finds real paths in the texts that programs get: `--config=C:\shop\prices.json`, a URL of a file, or JSON.
 */
import { escapeRegExp } from '../../../core/text/plain-text.ts';
import type { Mount } from './mounts.ts';

/** A path does not begin in the middle of a word or of another path, and the name of its folder ends here. */
const BEFORE = String.raw`(?<=^|[\s"'=,;:(\[]|file://)`;
const AFTER = String.raw`(?=$|[\s"',;:)\]/\\])`;
/** JSON doubles the backslashes. */
const WINDOWS_SLASH = String.raw`(?:\\\\?|/)`;
const WINDOWS_REST = String.raw`(?:${WINDOWS_SLASH}[^\n"',;:\\/]*)*`;

/** @returns a function that replaces the real folders in a text by the paths that programs see */
export function makeShownIn(mounts: readonly Mount[]): (text: string) => string {
  // The root is in every path. An inner folder comes before the one around it.
  const folders = mounts
    .filter(({ real }) => !real.endsWith('/'))
    .sort((a, b) => b.real.length - a.real.length);
  if (folders.length === 0) return (text) => text;
  const pattern = new RegExp(`${BEFORE}(?:${folders.map(({ real }) => patternOf(real)).join('|')})`, 'g');
  return (text) =>
    text.replace(pattern, (_, ...rests: (string | undefined)[]) => {
      const at = rests.findIndex((rest) => rest !== undefined);
      return folders[at]!.shown + rests[at]!.replace(/\\\\?/g, '/');
    });
}

/** The pattern's only group is the rest of a path of Windows, whose backslashes must go, too. */
function patternOf(folder: string): string {
  const names = folder.split('/').map((name) => `(?:${escapeRegExp(name)}|${escapeRegExp(encodeURI(name))})`);
  if (/^\/[^/]/.test(folder)) return `${names.join('/')}${AFTER}()`;
  const [, letter] = /^(\w):/.exec(folder) ?? [];
  if (letter !== undefined) names[0] = `/?[${letter}${letter.toLowerCase()}]:`;
  return `${names.join(WINDOWS_SLASH)}${AFTER}(${WINDOWS_REST})`;
}
