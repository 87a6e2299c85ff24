/**
 * Stops a search before it runs out of memory. Its budget counts states, and one state may be a number or a
 * whole collection, so the budget alone bounds no memory.
 */
import { MemoryFull } from '../../../properties/history/linearizability/search/progress.ts';
import {
  collectGarbage,
  hasRoomFor,
  heapShares,
  measureMemory,
  megabyte,
} from '../../engine/input/heap-room.ts';

/** Searches that do not count their states report far less often than others. */
type OnProgress = (states?: number) => void;

/** The heap is measured from this many states on, because most checks end sooner than `node:v8` loads. */
const measuredFrom = 10_000;

const heapIsFull =
  "The search has filled Node's heap. To give it more, set NODE_OPTIONS=--max-old-space-size=MEGABYTES.";

/** @throws MemoryFull near the limit of Node's heap */
export function stopIfHeapIsFull(): void {
  if (!hasRoomFor(0)) throw new MemoryFull(heapIsFull);
}

/**
 * @param megabytesMax what the search may add to the memory that is in use now, on the heap and beside it
 * @returns calls `onProgress`, and throws `MemoryFull` near that limit or the one of Node's heap
 */
export function guardingMemory(onProgress: OnProgress, megabytesMax = Infinity): OnProgress {
  const before = megabytesMax === Infinity ? 0 : liveBytes();
  const whyFull = (share: number): string | null => {
    const { heap, heapMax, total } = measureMemory();
    if (heap > share * heapMax) return heapIsFull;
    if (total - before <= share * megabytesMax * megabyte) return null;
    return `The search would need more than ${megabytesMax} MB of memory. Any --max-states lifts that limit.`;
  };
  let visited = 0;
  return (states) => {
    onProgress(states);
    visited += states ?? measuredFrom;
    if (visited < measuredFrom || whyFull(heapShares.collected) === null) return;
    collectGarbage();
    const why = whyFull(heapShares.full);
    if (why !== null) throw new MemoryFull(why);
  };
}

/** Without the garbage of an earlier search, which would raise the limit of the next. */
function liveBytes(): number {
  collectGarbage();
  return measureMemory().total;
}
