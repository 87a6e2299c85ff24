/**
 * Lets one process at a time use a folder, also across containers and machines. Like etcd and LevelDB, it
 * uses locks of the operating system (os-lock.ts).
 *
 * | locked | reason |
 * |---|---|
 * | the folder itself | deleting a file does not unlock it |
 * | `lock` in it | network file systems share locks of files, not of folders |
 *
 * The text in `lock` names the process that uses the folder, for people. Older releases check only this text.
 */
import {
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  readFileSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { HostError, systemCode } from '../host-error.ts';
import { isOlderReleaseRunning, formatHolder, ownHolder, parseHolder } from './lock-holder.ts';
import { openLocked } from './os-lock.ts';

const lockName = 'lock';

/** A folder that this process has locked. */
export class LockFile {
  readonly #path: string;
  readonly #folder: number;
  readonly #file: number;

  private constructor(path: string, folder: number, file: number) {
    this.#path = path;
    this.#folder = folder;
    this.#file = file;
  }

  /**
   * Locks the folder.
   * @throws HostError `FOLDER_IN_USE` if a process, this one included, uses it
   * @throws Error if it cannot be locked
   */
  static take(folder: string): LockFile {
    const path = join(folder, lockName);
    const ofFolder = openLocked(folder, constants.O_RDONLY);
    if (ofFolder === null) throw inUse(folder);
    let ofFile: number | null = null;
    try {
      ofFile = openLocked(path, constants.O_RDWR | constants.O_CREAT);
      // Another machine may have released the folder, and removed the file, after this process opened it.
      if (ofFile === null || !isAt(path, ofFile)) throw inUse(folder);
      if (isOlderReleaseRunning(holderIn(path))) throw inUse(folder);
      ftruncateSync(ofFile);
      writeSync(ofFile, `${JSON.stringify(ownHolder())}\n`, 0);
      return new LockFile(path, ofFolder, ofFile);
    } catch (error) {
      if (ofFile !== null) closeSync(ofFile);
      closeSync(ofFolder);
      throw error;
    }
  }

  /**
   * Errors of the disk are dropped. The operating system frees a descriptor even if `close` fails, and a file
   * that is left behind locks nothing.
   */
  release(): void {
    const steps = [
      () => isAt(this.#path, this.#file) && rmSync(this.#path, { force: true }),
      () => closeSync(this.#file),
      () => closeSync(this.#folder),
    ];
    for (const step of steps) {
      try {
        step();
      } catch {
        continue;
      }
    }
  }
}

function inUse(folder: string): HostError {
  return new HostError(
    'FOLDER_IN_USE',
    `${formatHolder(holderIn(join(folder, lockName)))} holds ${folder}.`,
    'Stop it, or choose another folder.',
  );
}

function holderIn(path: string): ReturnType<typeof parseHolder> {
  try {
    return parseHolder(readFileSync(path, 'utf8'));
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return null;
    throw error;
  }
}

/** Whether an open file is still the one at this path. */
function isAt(path: string, file: number): boolean {
  const there = statSync(path, { throwIfNoEntry: false });
  return there !== undefined && there.ino === fstatSync(file).ino;
}
