/** A new name survives a power cut only after an fsync of the folder that holds it (fsync(2)). */
import { closeSync, fsyncSync, openSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { systemCode } from '../host-error.ts';

/** Windows has no fsync of a folder, and refuses to try. NTFS writes new names to its journal by itself. */
export const canSyncFolders = process.platform !== 'win32';

export function syncFolder(path: string): void {
  if (!canSyncFolders) return;
  const folder = openSync(path, 'r');
  try {
    fsyncSync(folder);
  } finally {
    closeSync(folder);
  }
}

/** Any parent may be new: a start that failed, or the operator, may have made it just now. */
export function syncParents(path: string): void {
  for (let folder = resolve(path); folder !== dirname(folder); folder = dirname(folder)) {
    try {
      syncFolder(dirname(folder));
    } catch (error) {
      // A parent may be unreadable, as with mode 0711, or on a file system without fsync.
      if (systemCode(error) === 'EIO') throw error;
    }
  }
}
