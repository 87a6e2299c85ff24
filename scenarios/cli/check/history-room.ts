/** Decides whether a history can be kept in memory, and refuses one that would fill Node's heap. */
import type { HistoryEvent } from '../../../properties/history/formats/history-event.ts';
import type { HistoryReader } from '../../../properties/history/formats/history-reader.ts';
import { historyLimits } from '../../../properties/history/formats/limits.ts';
import { hasRoomFor, hasRoomToGrow, inputTooLarge, megabyte } from '../../engine/input/heap-room.ts';
import { shownName, unreadable } from './history-input.ts';

/** Up to the first number of operations, only large values fill the memory. More than the second do. */
const keptRange = [200_000, 5_000_000] as const;
/** The share of Node's heap that a history may fill. Its check needs the rest. */
const heapShare = 0.4;
/** The heap holds less than this many bytes of code. */
const codeBytes = 24 * megabyte;
/** An operation with small values takes less than this many bytes. */
const operationBytes = 1_000;
/** To compare and to report values, the check makes up to this many copies of them as text. */
const copiesOfValues = 3;
/** A character of an event may take this many bytes once it is parsed, as in `[{},{},{}]`. */
const bytesPerChar = 48;

/** Whether a history that has this many operations so far should no longer be kept in memory. */
export function isMemoryFull(operations: number): boolean {
  if (!hasRoomToCheck(operations)) return true;
  if (operations <= keptRange[0]) return false;
  const v8 = process.getBuiltinModule('node:v8');
  // V8 would let the heap grow to four times its live data, and that garbage would count as full memory.
  if (process.versions['bun'] === undefined) v8.setFlagsFromString('--heap-growing-percent=50');
  const heap = v8.getHeapStatistics();
  return operations > keptRange[1] || heap.used_heap_size > heapShare * heap.heap_size_limit;
}

/** Whether the operations that are in memory can be checked as a whole. */
export function hasRoomToCheck(operations: number): boolean {
  const withoutLargeValues = codeBytes + operationBytes * operations;
  return hasRoomToGrow((used) => used + copiesOfValues * Math.max(0, used - withoutLargeValues));
}

/**
 * Gives the reader its next bytes.
 * @throws InputError INPUT_TOO_LARGE, and the codes of `HistoryError`
 */
export function readMore(file: string, reader: HistoryReader, chunk: Uint8Array): readonly HistoryEvent[] {
  // The reader itself refuses a longer event.
  requireRoom(file, Math.min(reader.charsSinceEvent + chunk.length, historyLimits.eventChars));
  return unreadable(() => reader.push(chunk));
}

/** @param chars the length of the event that is parsed next, at most @throws InputError INPUT_TOO_LARGE */
export function requireRoom(file: string, chars: number): void {
  if (!hasRoomFor(bytesPerChar * chars)) throw inputTooLarge(shownName(file));
}
