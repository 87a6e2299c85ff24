/** A new name survives a power cut only after an fsync of the folder that holds it (fsync(2)). */
import { closeSync, fsyncSync, openSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { systemCode } from '../host-error.ts';

export function syncFolder(path: string): void {
  const folder = openSync(path, 'r');
  try {
    fsyncSync(folder);
  } finally {
    closeSync(folder);
  }
}

/** Any parent may be new: a start that failed, or the operator, may have made it just now. */
export function syncParents(path: string): void {
  const parent = resolve(path, '..');
  syncFolder(parent);
  for (let folder = parent; folder !== dirname(folder); folder = dirname(folder)) {
    try {
      syncFolder(dirname(folder));
    } catch (error) {
      // An outer folder may be unreadable, or on a file system without fsync.
      if (systemCode(error) === 'EIO') throw error;
    }
  }
}
