/**
 * Stops a search before it runs out of memory. Its budget counts states, and one state may be a number or a
 * whole collection, so the budget alone bounds no memory.
 */
import { MemoryFull } from '../../../properties/history/linearizability/search/progress.ts';

/** Searches that do not count their states report far less often than others. */
type OnProgress = (states?: number) => void;

const megabyte = 2 ** 20;
/** The heap is measured from this many states on, because most checks end sooner than `node:v8` loads. */
const measuredFrom = 10_000;
/** Garbage is collected at the first share of a limit. If more than the second is left, the search stops. */
const shares = { collected: 0.8, full: 0.7 };

/**
 * @param megabytesMax what the search may add to the memory that is in use now, on the heap and beside it
 * @returns calls `onProgress`, and throws `MemoryFull` near that limit or the one of Node's heap
 */
export function guardingMemory(onProgress: OnProgress, megabytesMax = Infinity): OnProgress {
  const before = megabytesMax === Infinity ? 0 : liveBytes();
  const whyFull = (share: number): string | null => {
    const { heap, heapMax, total } = measureMemory();
    if (heap > share * heapMax)
      return "The search has filled Node's heap. To give it more, set NODE_OPTIONS=--max-old-space-size=MEGABYTES.";
    if (total - before <= share * megabytesMax * megabyte) return null;
    return `The search would need more than ${megabytesMax} MB of memory. Any --max-states lifts that limit.`;
  };
  let visited = 0;
  return (states) => {
    onProgress(states);
    visited += states ?? measuredFrom;
    if (visited < measuredFrom || whyFull(shares.collected) === null) return;
    collectGarbage();
    const why = whyFull(shares.full);
    if (why !== null) throw new MemoryFull(why);
  };
}

/** Bytes. */
function measureMemory(): { heap: number; heapMax: number; total: number } {
  const v8 = process.getBuiltinModule('node:v8');
  const { used_heap_size: heap, heap_size_limit: limit, external_memory: beside } = v8.getHeapStatistics();
  // V8's limit includes the space for new objects, in which nothing can stay. It does not tell that size.
  const youngMax = (Number.parseInt(process.versions.node, 10) < 23 ? 48 : 192) * megabyte;
  return { heap, heapMax: Math.max(limit - youngMax, limit / 3), total: heap + beside };
}

/** Without the garbage of an earlier search, which would raise the limit of the next. */
function liveBytes(): number {
  collectGarbage();
  return measureMemory().total;
}

function collectGarbage(): void {
  if (process.versions['bun'] !== undefined) return;
  const v8 = process.getBuiltinModule('node:v8');
  v8.setFlagsFromString('--expose-gc');
  process.getBuiltinModule('node:vm').runInNewContext('globalThis.gc?.()');
  // V8 rejects cached code that was made with other flags.
  v8.setFlagsFromString('--no-expose-gc');
}
