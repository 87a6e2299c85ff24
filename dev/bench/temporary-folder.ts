/** Makes temporary folders for benchmarks. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { InputError } from '../../scenarios/engine/input/input-error.ts';

/**
 * Makes an empty temporary folder.
 * @returns the folder, and a function that removes it. It is also removed when the process exits, for example
 *   after a second Ctrl-C
 * @throws InputError TEMP_NOT_WRITABLE
 */
export function makeTemporaryFolder(): { readonly folder: string; readonly remove: () => void } {
  const folder = made();
  const remove = (): void => {
    process.off('exit', remove);
    rmSync(folder, { recursive: true, force: true });
  };
  process.once('exit', remove);
  return { folder, remove };
}

function made(): string {
  try {
    return mkdtempSync(join(tmpdir(), 'stormglass-bench-'));
  } catch (error) {
    throw new InputError(
      'TEMP_NOT_WRITABLE',
      `the folder for temporary files cannot be written to: ${(error as Error).message.split(',')[0]}.`,
      [
        'try: TMPDIR=. npx stormglass consensus-bench',
        'or measure sections without files: --only elections,locks',
      ],
    );
  }
}
