/**
 * Measures the room that is left in Node's heap. When the heap is full, V8 aborts the process, and nothing
 * can catch that. So whoever reads input of any size asks first.
 */
import { InputError } from './input-error.ts';

export const megabyte = 2 ** 20;
/** Garbage is collected at the first share of a limit. If more than the second is left, the heap is full. */
export const heapShares = { collected: 0.8, full: 0.7 };

/** Whether the heap can take this many more bytes. */
export function hasRoomFor(bytes: number): boolean {
  return hasRoomToGrow((used) => used + bytes);
}

/** @param grown the bytes that the heap will need, given those that are in use now */
export function hasRoomToGrow(grown: (used: number) => number): boolean {
  const fits = (share: number): boolean => {
    const { heap, heapMax } = measureMemory();
    return grown(heap) <= share * heapMax;
  };
  if (fits(heapShares.collected)) return true;
  collectGarbage();
  return fits(heapShares.full);
}

/** @param name of the file, as messages show it */
export function inputTooLarge(name: string): InputError {
  const megabytes = Math.round(measureMemory().heapMax / megabyte);
  return new InputError('INPUT_TOO_LARGE', `${name} is too large for Node's heap of ${megabytes} MB.`, [
    `try: set NODE_OPTIONS=--max-old-space-size=${4 * megabytes}, if the machine has that many megabytes`,
  ]);
}

/** Bytes. */
export function measureMemory(): { heap: number; heapMax: number; total: number } {
  const v8 = process.getBuiltinModule('node:v8');
  const { used_heap_size: heap, heap_size_limit: limit, external_memory: beside } = v8.getHeapStatistics();
  // V8's limit includes the space for new objects, in which nothing can stay. It does not tell that size.
  const youngMax = 192 * megabyte;
  return { heap, heapMax: Math.max(limit - youngMax, limit / 3), total: heap + beside };
}

export function collectGarbage(): void {
  if (process.versions['bun'] !== undefined) return;
  const v8 = process.getBuiltinModule('node:v8');
  v8.setFlagsFromString('--expose-gc');
  process.getBuiltinModule('node:vm').runInNewContext('globalThis.gc?.()');
  // V8 rejects cached code that was made with other flags.
  v8.setFlagsFromString('--no-expose-gc');
}
