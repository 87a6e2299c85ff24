/** The section of AGENTS.md that tells coding agents how to use Stormglass. */
import { appendFileSync, readFileSync } from 'node:fs';
import { InputError } from '../../engine/input/input-error.ts';

export const agentsFile = 'AGENTS.md';

/** A file with this heading has the section, even if its owner has changed the text below. */
const heading = 'Testing with Stormglass';

/** Only ASCII, so that it also fits a file that is not in UTF-8. */
const section = [
  `## ${heading}`,
  '',
  'Stormglass runs this backend under simulated faults. After you change the backend:',
  '',
  '1. Run `npx stormglass run --json`. Exit code 0 means no new failure, and 1 means a finding.',
  '2. Read `findings` in the JSON. The worst comes first. Each has a `status` ("new", "known" or "warning"),',
  '   a `message`, `places` (a list of `{ file, line }`), a `cause` (one sentence, or null if it was not',
  '   measured) and a `command` that replays it exactly. With `shrink` for `replay`, it measures the cause.',
  '   A race may have `fixes`. A candidate whose `verdict` is "helps" has ended it in the simulator: apply its',
  '   `statements`, and heed its `message`. If it is "untried", run `npx stormglass show NUMBER --try-fixes`.',
  '3. Fix the application. Do not change the scenario, its seeds or the known findings to get a pass.',
  "4. Run the finding's `command` until it exits with 0. Then go back to step 1.",
  '5. If `covered` is false, run `npx stormglass run --until-covered` once, to try what is left.',
  '',
  'Never run `stormglass accept` without asking a person.',
];

/**
 * Creates the file, or appends the section with the file's line endings. It changes no byte that is there.
 * @returns `false` if the file has the section already
 * @throws InputError OUT_NOT_WRITABLE
 */
export function addAgentsSection(path: string): boolean {
  const text = textOf(path);
  if (hasSection(text)) return false;
  if (text.includes('\0')) throw notAdded(path, 'it is in UTF-16, or is not text', 'save it as UTF-8');
  const newline = /\r?\n/.exec(text)?.[0] ?? '\n';
  try {
    appendFileSync(path, newline.repeat(newlinesToAdd(text)) + section.join(newline) + newline);
  } catch (error) {
    throw notAdded(path, (error as NodeJS.ErrnoException).code, 'check the permissions of that file');
  }
  return true;
}

/** Never throws: a file that cannot be read must not stop an `init app` that would not change it. */
export function hasAgentsSection(path: string): boolean {
  try {
    return hasSection(textOf(path));
  } catch {
    return false;
  }
}

function hasSection(text: string): boolean {
  return new RegExp(`^\uFEFF?#+ ${heading}\\s*$`, 'm').test(text);
}

/** An empty line must stand between the last paragraph and the heading. */
function newlinesToAdd(text: string): number {
  if (text === '' || /\n\r?\n$/.test(text)) return 0;
  return text.endsWith('\n') ? 1 : 2;
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return '';
    throw notAdded(path, code, 'check that it is a file, and that you may read it');
  }
}

function notAdded(path: string, why: string | undefined, next: string): InputError {
  return new InputError('OUT_NOT_WRITABLE', `the section could not be added to ${path} (${why}).`, [next]);
}
