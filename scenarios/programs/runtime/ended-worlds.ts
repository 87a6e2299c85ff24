/**
 * Collects the garbage of ended worlds before the next one begins. The engine would do it in the middle of a
 * run: then it has to mark that world, too, and lets the heap grow to four times its size.
 */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { collectGarbage } from '../../../sim/guest/index.ts';

/** A collection also drops optimized code. Small worlds would run a quarter slower, and never need one. */
const GROWTH_BYTES_MIN = 320 << 20;

/** The least that the heap has had since the last collection. */
let liveBytes = Infinity;

export function collectEndedWorlds(): void {
  const usedBytes = getHeapStatistics().used_heap_size;
  liveBytes = Math.min(liveBytes, usedBytes);
  // A collection costs as much as is alive, so it waits for as much garbage.
  if (usedBytes - liveBytes < Math.max(GROWTH_BYTES_MIN, liveBytes)) return;
  // By default, the classes that optimized code has seen outlive two collections, and with them their worlds.
  setFlagsFromString('--retain-maps-for-n-gc=0');
  collectGarbage();
  setFlagsFromString('--retain-maps-for-n-gc=2');
  liveBytes = getHeapStatistics().used_heap_size;
}
