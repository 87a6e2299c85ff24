/** The default quota of a replica. All replicas of a process share its memory. */
import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { quotaBytesMax } from '../replica/options.ts';

/** The state, the newest snapshot, the next one and the log each hold the data. The rest is for garbage. */
const copiesOfData = 6;

const shares = new Set<MemoryShare>();

/** Values are outside the heap, but the objects that hold them are not, so its size is a bound, too. */
function quotaOfProcess(): number {
  // Without a container's limit, Node gives 0, `undefined` or a huge number.
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return Math.min(getHeapStatistics().heap_size_limit, Math.floor(memory / copiesOfData));
}

export class MemoryShare {
  readonly #ofProcess = quotaOfProcess();
  #storedBytes = 0;

  get quotaBytes(): number {
    let left = this.#ofProcess;
    for (const other of shares) if (other !== this) left -= other.#storedBytes;
    return Math.max(0, Math.min(left, quotaBytesMax));
  }

  use(storedBytes: number): void {
    this.#storedBytes = storedBytes;
    shares.add(this);
  }

  release(): void {
    shares.delete(this);
  }
}
