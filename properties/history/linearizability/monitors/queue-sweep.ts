/**
 * Decides whether the history of a queue is linearizable, given which dequeue took which enqueue's value.
 *
 * Such a history is linearizable unless it has one of four patterns (Henzinger, Sezgin and Vafeiadis,
 * "Aspect-oriented linearizability proofs", 2013): a dequeue returns a value that was not enqueued yet; two
 * dequeues return the same value; a value overtakes one that was certainly enqueued before it; or a dequeue
 * finds nothing although at each moment of its interval some value was certainly in the queue.
 *
 * The sweep visits invocations and returns in order of time, and keeps the queue as small as real time
 * allows: a value counts as present only from the return of its enqueue, and leaves as soon as its dequeue is
 * invoked and no present value is certainly older. A present value can only obstruct other operations, so no
 * other schedule succeeds where this one fails. `../models/collections/queue-order.ts` proves that the
 * enqueues can then be ordered to match.
 *
 * A dequeue of unknown outcome may take effect at any time after its invocation. It is spent on the oldest
 * present value that no response shows. That choice is the best one, because the oldest value obstructs
 * everything that a younger one does.
 */
import type { Operation } from '../../history.ts';
import { eventsOf } from '../search/events.ts';
import { isNamed } from './monitor.ts';

export type Discipline = 'fifo' | 'any order';

/** The positions of an enqueue and of the dequeue that returned its value; −1 if none did. */
export interface Pair {
  readonly enqueue: number;
  readonly dequeue: number;
}

/** One enqueued value on its way through the queue. */
export interface Item {
  readonly enqueue: Operation;
  /** The dequeue whose response shows the value. */
  readonly dequeue: Operation | null;
  isDequeueInvoked: boolean;
  /** Whether its enqueue was invoked, and no present value has to leave before it. */
  mayLeave: boolean;
  /** The dequeue that has removed it: its own, or one of unknown outcome. */
  takenBy: Operation | null;
  /** The oldest present value when the enqueue returned. Proofs follow these links back in time. */
  behind: Item | null;
}

/** A dequeue that took effect. `item` is `null` if it found the queue empty. */
export interface Removal {
  readonly dequeue: Operation;
  readonly item: Item | null;
  readonly at: number;
}

export interface Swept {
  /** The first dequeue that returned before it could take effect. The sweep stops there. */
  readonly failed: Operation | null;
  /** The value that `failed` returned, if an enqueue was paired with it. */
  readonly failedItem: Item | null;
  /** In the order in which they took effect. */
  readonly removals: readonly Removal[];
  /** The values that were present at the end, the oldest first. */
  readonly present: readonly Item[];
}

export function sweep(
  operations: readonly Operation[],
  pairs: readonly Pair[],
  discipline: Discipline,
): Swept {
  const itemAt = itemsByPosition(operations, pairs);
  const queue = new SmallestQueue(discipline);
  for (const event of eventsOf(operations)) {
    const operation = operations[event >>> 1]!;
    const item = itemAt[event >>> 1] ?? null;
    const isInvocation = (event & 1) === 0;
    if (isNamed(operation, 'enqueue')) {
      if (item === null) continue;
      if (isInvocation) queue.invokeEnqueue(item);
      else queue.returnEnqueue(item);
    } else if (isInvocation) queue.invokeDequeue(operation, item);
    else if (!queue.hasTakenEffect(operation, item)) return queue.end(operation, item);
  }
  return queue.end(null, null);
}

function itemsByPosition(operations: readonly Operation[], pairs: readonly Pair[]): readonly (Item | null)[] {
  const itemAt = new Array<Item | null>(operations.length).fill(null);
  for (const { enqueue, dequeue } of pairs) {
    const item: Item = {
      enqueue: operations[enqueue]!,
      dequeue: dequeue < 0 ? null : operations[dequeue]!,
      isDequeueInvoked: false,
      mayLeave: false,
      takenBy: null,
      behind: null,
    };
    itemAt[enqueue] = item;
    if (dequeue >= 0) itemAt[dequeue] = item;
  }
  return itemAt;
}

/** The state of the sweep. Each list only grows, and the index beside it says how much of it is used up. */
class SmallestQueue {
  readonly #discipline: Discipline;
  readonly #removals: Removal[] = [];
  /** Values in the order in which their enqueues were invoked. Those before `#freed` may leave. */
  readonly #invoked: Item[] = [];
  #freed = 0;
  /** Values in the order in which their enqueues returned. Those before `#gone` have left. */
  readonly #returned: Item[] = [];
  #gone = 0;
  /** Dequeues of unknown outcome. Those before `#spent` have taken a value. */
  readonly #unknown: Operation[] = [];
  #spent = 0;
  /** Open dequeues that will find nothing, and still wait for a moment at which the queue is empty. */
  readonly #awaitingEmpty = new Set<Operation>();

  constructor(discipline: Discipline) {
    this.#discipline = discipline;
  }

  invokeEnqueue(item: Item): void {
    this.#invoked.push(item);
    this.#shrink(item.enqueue.invokedAt);
  }

  returnEnqueue(item: Item): void {
    item.behind = this.#oldest();
    this.#returned.push(item);
    this.#shrink(item.enqueue.completedAt);
  }

  invokeDequeue(dequeue: Operation, item: Item | null): void {
    if (dequeue.outcome !== 'ok') this.#unknown.push(dequeue);
    else if (dequeue.value === null) this.#awaitingEmpty.add(dequeue);
    else if (item !== null) {
      item.isDequeueInvoked = true;
      if (item.mayLeave) this.#remove(dequeue, item, dequeue.invokedAt);
    }
    this.#shrink(dequeue.invokedAt);
  }

  hasTakenEffect(dequeue: Operation, item: Item | null): boolean {
    return dequeue.value === null ? !this.#awaitingEmpty.has(dequeue) : item?.takenBy === dequeue;
  }

  end(failed: Operation | null, failedItem: Item | null): Swept {
    const present = this.#returned.slice(this.#gone).filter((item) => item.takenBy === null);
    return { failed, failedItem, removals: this.#removals, present };
  }

  #oldest(): Item | null {
    while (this.#gone < this.#returned.length && this.#returned[this.#gone]!.takenBy !== null)
      this.#gone += 1;
    return this.#returned[this.#gone] ?? null;
  }

  /** Lets every dequeue take effect that can do so now. */
  #shrink(now: number): void {
    for (;;) {
      const oldest = this.#oldest();
      const next = this.#invoked[this.#freed];
      if (next !== undefined && !this.#mustWait(next, oldest)) {
        this.#freed += 1;
        next.mayLeave = true;
        if (next.isDequeueInvoked) this.#remove(next.dequeue!, next, now);
      } else if (oldest?.dequeue === null && this.#spent < this.#unknown.length) {
        this.#remove(this.#unknown[this.#spent]!, oldest, now);
        this.#spent += 1;
      } else break;
    }
    if (this.#awaitingEmpty.size === 0 || this.#oldest() !== null) return;
    for (const dequeue of this.#awaitingEmpty) this.#remove(dequeue, null, now);
    this.#awaitingEmpty.clear();
  }

  #mustWait(item: Item, oldest: Item | null): boolean {
    return (
      this.#discipline === 'fifo' && oldest !== null && oldest.enqueue.completedAt < item.enqueue.invokedAt
    );
  }

  #remove(dequeue: Operation, item: Item | null, at: number): void {
    if (item !== null) item.takenBy = dequeue;
    this.#removals.push({ dequeue, item, at });
  }
}
