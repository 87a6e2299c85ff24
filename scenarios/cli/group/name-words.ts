/** How the commands for a group print names. */
import { plainJson } from '../../../reports/words/visible-text.ts';

/** A name is quoted only if it would not be one plain word. */
export function wordOf(name: string): string {
  return /^[\p{L}\p{N}_/][\p{L}\p{N}_/.:@=+-]*$/u.test(name) ? name : plainJson(name);
}
