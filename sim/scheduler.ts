/**
 * The event queue. Entries are plain data (an integer kind, a host, two integers, a body), not closures, so
 * that worlds can be inspected and compared, and the loop stays fast. Entries are ordered by virtual time,
 * then by the order in which they were scheduled.
 *
 * Most entries are due soon after they are scheduled, while those of faults wait for minutes. So the next
 * entries form a short, ordered linked list (the chain), where adding and removing is cheap. The others wait
 * in a 4-ary heap, and are all due after the chain.
 */

/** 2^52: entries that are scheduled "last" come after all ordinary ones of the same time. */
const LAST = 4_503_599_627_370_496;
/** The chain takes from the heap when it is shorter than this, … */
const CHAIN_MIN = 8;
/** … and gives half of itself to the heap when it would become longer than this. */
const CHAIN_MAX = 32;

/** Object literals, because they cost less than a constructor. */
export interface Entry {
  /** Virtual time in microseconds. */
  readonly at: number;
  readonly sequence: number;
  readonly kind: number;
  readonly host: number;
  readonly a: number;
  readonly b: number;
  readonly body: unknown;
  /** The next one of the chain. */
  next: Entry | null;
}

function isBefore(one: Entry, other: Entry): boolean {
  return one.at < other.at || (one.at === other.at && one.sequence < other.sequence);
}

export class Scheduler {
  private sequence = 0;
  private lastSequence = LAST;
  /** The next entry: the head of the chain. Null only if the queue is empty. */
  next: Entry | null = null;
  /** The length of the chain. Between calls it is at most `CHAIN_MAX`. */
  private inChain = 0;
  /** Each entry is due after the whole chain, and after its parent at index `(i - 1) >> 2`. */
  private readonly heap: Entry[] = [];

  get size(): number {
    return this.inChain + this.heap.length;
  }

  /** Whether an entry is due at this time or earlier. */
  hasUntil(atUs: number): boolean {
    return this.next !== null && this.next.at <= atUs;
  }

  /**
   * Adds an entry after all that were scheduled earlier for the same time.
   * @param atUs virtual time, an integer number of microseconds
   * @param kind a small integer
   * @param a,b integers with a meaning for each kind
   */
  schedule(atUs: number, kind: number, host: number, a: number, b: number, body: unknown): void {
    this.sequence += 1;
    this.put({ at: atUs, sequence: this.sequence, kind, host, a, b, body, next: null });
  }

  /** Adds an entry after every ordinary one of the same time, even those scheduled later. */
  scheduleLast(atUs: number, kind: number, host: number, a: number, b: number, body: unknown): void {
    this.lastSequence += 1;
    this.put({ at: atUs, sequence: this.lastSequence, kind, host, a, b, body, next: null });
  }

  /** Removes the next entry. @returns null if there is none */
  pop(): Entry | null {
    const entry = this.next;
    if (entry === null) return null;
    this.next = entry.next;
    // A removed entry must not keep later ones in memory.
    entry.next = null;
    this.inChain -= 1;
    if (this.inChain < CHAIN_MIN && this.heap.length > 0) this.chain(takeFirst(this.heap));
    return entry;
  }

  private put(entry: Entry): void {
    const { heap } = this;
    if (heap.length > 0 && isBefore(heap[0] as Entry, entry)) return putInHeap(heap, entry);
    this.chain(entry);
    if (this.inChain > CHAIN_MAX) this.shortenChain();
  }

  private chain(entry: Entry): void {
    this.inChain += 1;
    let before: Entry | null = null;
    let next = this.next;
    while (next !== null && isBefore(next, entry)) {
      before = next;
      next = next.next;
    }
    entry.next = next;
    if (before === null) this.next = entry;
    else before.next = entry;
  }

  /** Moves the later half of the chain to the heap. */
  private shortenChain(): void {
    let last = this.next as Entry;
    for (let n = 1; n < CHAIN_MAX / 2; n += 1) last = last.next as Entry;
    let rest = last.next;
    last.next = null;
    this.inChain = CHAIN_MAX / 2;
    while (rest !== null) {
      const { next } = rest;
      rest.next = null;
      putInHeap(this.heap, rest);
      rest = next;
    }
  }
}

function putInHeap(heap: Entry[], entry: Entry): void {
  let hole = heap.length;
  heap.push(entry);
  while (hole > 0) {
    const parent = (hole - 1) >> 2;
    const above = heap[parent] as Entry;
    if (isBefore(above, entry)) break;
    heap[hole] = above;
    hole = parent;
  }
  heap[hole] = entry;
}

/** Removes the first entry of a heap that is not empty. */
function takeFirst(heap: Entry[]): Entry {
  const taken = heap[0] as Entry;
  const moved = heap.pop() as Entry;
  const n = heap.length;
  if (n === 0) return taken;
  let hole = 0;
  for (;;) {
    const first = hole * 4 + 1;
    if (first >= n) break;
    const end = first + 4 < n ? first + 4 : n;
    let place = first;
    let best = heap[first] as Entry;
    for (let child = first + 1; child < end; child += 1) {
      const other = heap[child] as Entry;
      if (isBefore(other, best)) {
        place = child;
        best = other;
      }
    }
    if (isBefore(moved, best)) break;
    heap[hole] = best;
    hole = place;
  }
  heap[hole] = moved;
  return taken;
}
