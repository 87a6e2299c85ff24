import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { slashed } from '../../../platform/real-paths.ts';

const known = new Map<string, string | undefined>();

/**
 * The nearest file with one of these names, in a folder or above it.
 * @param top the last folder to look in. Default: the root
 */
export function nearestFile(folder: string, names: readonly string[], top?: string): string | undefined {
  const key = `${folder}\n${names.join()}\n${top}`;
  if (!known.has(key)) {
    const own = names.map((name) => slashed(join(folder, name))).find((path) => existsSync(path));
    const isLast = folder === top || folder === dirname(folder);
    known.set(key, own ?? (isLast ? undefined : nearestFile(dirname(folder), names, top)));
  }
  return known.get(key);
}
