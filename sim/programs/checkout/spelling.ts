/** Windows and macOS find `Shop.ts` when asked for `shop.ts`. Linux does not, so programs must not. */
import { readdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { slashed } from '../../platform/real-paths.ts';
import { unrecorded } from '../../platform/real-reads.ts';

const listings = new Map<string, ReadonlySet<string>>();
/** Folders whose whole path is right. */
const spelled = new Set<string>();

/** Whether the folder of an existing file lists exactly its name. */
export function isListed(path: string): boolean {
  const [folder, name] = [dirname(path), basename(path)];
  if (listings.get(folder)?.has(name) === true) return true;
  try {
    const names = new Set(unrecorded(() => readdirSync(folder)));
    listings.set(folder, names);
    return names.has(name);
  } catch {
    // A folder may let others in, but not list its names.
    return true;
  }
}

/** The same for each name in the path. */
export function isSpelled(path: string): boolean {
  const folder = slashed(dirname(path));
  if (spelled.has(slashed(path)) || folder === slashed(path)) return true;
  if (!isListed(path) || !isSpelled(folder)) return false;
  spelled.add(folder);
  return true;
}

/** The user has named this folder, not a program. Any spelling that the real machine finds will do. */
export function takeAsSpelled(folder: string): void {
  for (let at = slashed(folder); !spelled.has(at); at = dirname(at)) spelled.add(at);
}
