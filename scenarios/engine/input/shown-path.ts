import { relative } from 'node:path';
import { slashed } from '../../../sim/platform/real-paths.ts';

/**
 * The path as messages show it: relative to the current folder if it is below it, and with `/` on every
 * system.
 */
export function shownPath(path: string): string {
  const shorter = relative(process.cwd(), path);
  return slashed(shorter !== '' && !shorter.startsWith('..') ? shorter : path);
}
