/** The names of a log's files. Numbers are padded, so that the names sort by age. */

/**
 * The ending of temporary names. Files with it may remain after a crash, and are removed at the next start.
 */
export const asideEnding = '.tmp';

/**
 * An empty file with this name says that the log may have lost acknowledged entries at its end, but not its
 * term or vote.
 */
export const lostWritesName = 'writes-lost';

const segmentPrefix = 'segment-';
const snapshotPrefix = 'snapshot-';
const digits = 16;

export function folderOfGroup(group: number): string {
  return String(group);
}

export function segmentName(file: number): string {
  return segmentPrefix + String(file).padStart(digits, '0');
}

export function snapshotName(index: number): string {
  return snapshotPrefix + String(index).padStart(digits, '0');
}

/** The numbers in the names with this prefix, ascending. */
function numbersAfter(prefix: string, names: readonly string[]): number[] {
  // With `map`, V8 would store the numbers, and every field that they reach, as floating point.
  const numbers: number[] = [];
  for (const name of names) {
    const number = Number(name.slice(prefix.length));
    if (name.startsWith(prefix) && !name.endsWith(asideEnding) && Number.isSafeInteger(number))
      numbers.push(number);
  }
  return numbers.sort((a, b) => a - b);
}

export function segmentsAmong(names: readonly string[]): readonly number[] {
  return numbersAfter(segmentPrefix, names);
}

export function snapshotsAmong(names: readonly string[]): readonly number[] {
  return numbersAfter(snapshotPrefix, names);
}
