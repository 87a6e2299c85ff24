/** Reads recorded histories from files, pipes and standard input. */
import { closeSync, createReadStream, fstatSync, openSync, readFileSync, readSync } from 'node:fs';
import { HistoryError } from '../../../properties/history/formats/history-error.ts';
import { visibleInLine } from '../../../core/text/visible.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { isGzip, isLargeUnpacked, unpacked } from './gzip.ts';

/** The file name that stands for standard input. */
export const standardInput = '-';

/** Normalizes `/dev/stdin` to `-`. @throws InputError BAD_OPTION if standard input is named twice */
export function namedFiles(files: readonly string[]): readonly string[] {
  const named = files.map((file) => (file === '/dev/stdin' ? standardInput : file));
  if (named.indexOf(standardInput) === named.lastIndexOf(standardInput)) return named;
  throw new InputError(
    'BAD_OPTION',
    'standard input can be read only once, but it is named more than once.',
    ['try: npx stormglass check - < HISTORY'],
  );
}

export function shownName(file: string): string {
  return file === standardInput ? 'standard input' : visibleInLine(file);
}

const chunkBytes = 1 << 16;

export function unreadable<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw new InputError(error.code, `${error.message}.`, [`try: ${error.next}`]);
  }
}

/**
 * Whether `bytesOf` can read the file as often as needed. It cannot for a pipe, or for a gzipped file that is
 * too large to unpack in memory.
 * @throws InputError HISTORY_NOT_FOUND, HISTORY_NOT_READABLE, CUT_HISTORY, BAD_GZIP
 */
export async function isRereadable(file: string): Promise<boolean> {
  const descriptor = opened(file);
  try {
    if (!fstatSync(descriptor).isFile()) return false;
    if (!isPacked(descriptor)) return true;
  } finally {
    closeSync(descriptor);
  }
  return !(await isLargeUnpacked(shownName(file), createReadStream(file)));
}

function isPacked(descriptor: number): boolean {
  const head = new Uint8Array(2);
  readSync(descriptor, head, { position: 0 });
  return isGzip(head);
}

/**
 * Reads the file in chunks, so that its size does not matter. A gzipped file is unpacked as a whole.
 * @throws InputError HISTORY_NOT_FOUND, HISTORY_NOT_READABLE, CUT_HISTORY, BAD_GZIP
 */
export function* bytesOf(file: string): Iterable<Uint8Array> {
  const descriptor = opened(file);
  try {
    if (isPacked(descriptor)) {
      const text = unpacked(shownName(file), readFileSync(descriptor));
      for (let at = 0; at < text.length; at += chunkBytes) yield text.subarray(at, at + chunkBytes);
      return;
    }
    const buffer = new Uint8Array(chunkBytes);
    for (let size = readSync(descriptor, buffer); size > 0; size = readSync(descriptor, buffer)) {
      yield buffer.subarray(0, size);
    }
  } finally {
    closeSync(descriptor);
  }
}

function opened(file: string): number {
  let descriptor: number;
  try {
    descriptor = openSync(file, 'r');
  } catch (error) {
    const missing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    throw new InputError(
      missing ? 'HISTORY_NOT_FOUND' : 'HISTORY_NOT_READABLE',
      missing ? `there is no file ${file}.` : `${file} cannot be read: ${(error as Error).message}.`,
      ['try: npx stormglass check FILE, with the path of a recorded history'],
    );
  }
  if (!fstatSync(descriptor).isDirectory()) return descriptor;
  closeSync(descriptor);
  throw new InputError('HISTORY_NOT_READABLE', `${file} is a folder.`, [
    `try: npx stormglass check ${file.replace(/\/+$/, '')}/*`,
  ]);
}
