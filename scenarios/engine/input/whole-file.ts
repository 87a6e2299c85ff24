/**
 * Writes output files completely or not at all, so that an error such as a full disk leaves the old file
 * unchanged.
 */
import { existsSync, mkdirSync, rmdirSync, unlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { asideOf, replaceFile } from '../../../sim/platform/replace-file.ts';
import { InputError } from './input-error.ts';
import { shownPath } from './shown-path.ts';

/**
 * Writes a temporary file, flushes it, and renames it. Creates the folder if it is missing. After an error an
 * existing file is unchanged and no temporary file remains.
 * @returns the path relative to the current folder
 * @throws InputError OUT_NOT_WRITABLE
 */
export function writeWhole(folder: string, name: string, text: string): string {
  const path = join(folder, name);
  try {
    makeFolders(folder);
    replaceFile(path, text, { flush: true });
  } catch (error) {
    throw notWritable(folder, error);
  }
  return slashed(path);
}

export function remove(path: string): void {
  try {
    unlinkSync(path);
  } catch {
    // The file was never created.
  }
}

/**
 * Checks before a run whether files can be written to the folder, and leaves nothing behind.
 * @throws InputError OUT_NOT_WRITABLE
 */
export function checkWritable(folder: string): void {
  const probe = asideOf(join(folder, '.stormglass'));
  try {
    const made = makeFolders(folder);
    writeFileSync(probe, '');
    unlinkSync(probe);
    removeEmpty(made);
  } catch (error) {
    throw notWritable(folder, error);
  }
}

/**
 * Removes folders that were created, given in order from the outermost. Keeps a folder if another process,
 * such as another shard, has written to it.
 */
function removeEmpty(folders: readonly string[]): void {
  for (const path of folders.toReversed()) {
    try {
      rmdirSync(path);
    } catch (error) {
      if (isCode(error, 'ENOTEMPTY') || isCode(error, 'ENOENT')) return;
      throw error;
    }
  }
}

/** Attempts to create a folder whose parent other processes remove. On a busy machine, five are too few. */
const triesMax = 100;

/**
 * Creates a folder and its missing parents, and returns the created ones from the outermost. It does not use
 * Node's recursive option, which never returns if a file system such as /proc answers ENOENT. Shards that
 * start at the same time may create and remove the same parent.
 */
export function makeFolders(folder: string): string[] {
  const made: string[] = [];
  for (let tries = 1; ; tries += 1) {
    const missing: string[] = [];
    // A drive of Windows may be missing, too.
    for (let path = resolve(folder); !existsSync(path) && path !== missing[0]; path = dirname(path))
      missing.unshift(path);
    try {
      for (const path of missing) if (madeFolder(path)) made.push(path);
      return made;
    } catch (error) {
      if (tries === triesMax || !isCode(error, 'ENOENT')) throw error;
    }
  }
}

/** @returns whether it is new; another process may have created it first */
function madeFolder(path: string): boolean {
  try {
    mkdirSync(path);
    return true;
  } catch (error) {
    if (isCode(error, 'EEXIST')) return false;
    throw error;
  }
}

function isCode(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code;
}

function notWritable(folder: string, error: unknown): InputError {
  const reason = error instanceof Error && 'code' in error ? String(error.code) : String(error);
  return new InputError('OUT_NOT_WRITABLE', `cannot write into ${shownPath(resolve(folder))} (${reason}).`, [
    'try: … --out DIR, with a folder of your own',
  ]);
}
