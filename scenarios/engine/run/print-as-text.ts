import { logLines } from '../../../reports/words/visible-text.ts';
import { masked } from '../secrets/mask.ts';
import type { Print } from './console-lines.ts';

/** Prints a user's lines without secrets, and without codes for a terminal or commands for a CI runner. */
export const printAsText: Print = (lines, stream) => {
  process[stream].write(`${logLines(masked(lines))}\n`);
};
