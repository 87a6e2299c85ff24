/** Replaces a file in one step, so that no reader finds half of it. */
import { randomUUID } from 'node:crypto';
import { existsSync, renameSync, rmSync, writeFileSync, type WriteFileOptions } from 'node:fs';

/**
 * Writes a temporary file, and renames it. After an error, such as a full disk, an existing file is unchanged
 * and no temporary file remains.
 */
export function replaceFile(path: string, data: string | Uint8Array, options?: WriteFileOptions): void {
  const aside = asideOf(path);
  try {
    writeFileSync(aside, data, options);
    renameSync(aside, path);
  } catch (error) {
    if (existsSync(aside)) rmSync(aside);
    throw error;
  }
}

/**
 * The name of the temporary file. It is random, because processes in two containers that share a volume may
 * have the same id.
 */
export function asideOf(path: string): string {
  return `${path}.${randomUUID()}.tmp`;
}
