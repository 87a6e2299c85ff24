/** A new name survives a power cut only after an fsync of the folder that holds it (fsync(2)). */
import { closeSync, fsyncSync, mkdirSync, openSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

export function syncFolder(path: string): void {
  const folder = openSync(path, 'r');
  try {
    fsyncSync(folder);
  } finally {
    closeSync(folder);
  }
}

/** Creates missing parents, too. @returns whether the folder is new */
export function makeFolderDurably(path: string): boolean {
  const outermost = mkdirSync(path, { recursive: true });
  if (outermost === undefined) return false;
  for (let made = resolve(path); made.length >= resolve(outermost).length; made = dirname(made))
    syncFolder(dirname(made));
  return true;
}
