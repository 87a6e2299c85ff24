/**
 * Generates the history of a queue or a set as Jepsen records it. Five processes overlap, and 1 % of their
 * operations have an unknown outcome; a process that had one is replaced by a new one. At the end, one
 * process drains the queue or reads the set.
 */
import { draws } from './draws.ts';

const workers = 5;
const unknownPercent = 1;
const enqueuePercent = 55;

export interface CollectionHistory {
  readonly collection: 'queue' | 'set';
  readonly operations: number;
  /** Whether the collection acknowledges one element near the middle of the history, and drops it. */
  readonly losesElement: boolean;
}

interface Pending {
  readonly f: 'add' | 'enqueue' | 'dequeue';
  value: number | null;
  /** Whether its turn to take effect has come. */
  isApplied: boolean;
  isUnknown: boolean;
}

/** The history in EDN, and the element that was lost. */
export function collectionHistory({ collection, operations, losesElement }: CollectionHistory): {
  readonly text: string;
  readonly lost: number | null;
} {
  const below = draws();
  const lines: string[] = [];
  const record = (process: number, type: string, f: string, value: string | number | null): void => {
    lines.push(`{:process ${process}, :type :${type}, :f :${f}, :value ${value ?? 'nil'}}\n`);
  };
  const elements: number[] = [];
  const unacknowledged = new Set<number>();
  let taken = 0;
  let invoked = 0;
  let lost: number | null = null;
  const apply = (one: Pending): void => {
    one.isApplied = true;
    one.isUnknown = below(100) < unknownPercent;
    if (one.f === 'dequeue') {
      one.value = elements[taken] ?? null;
      if (one.value !== null) taken += 1;
      // Otherwise the checker could assume that this dequeue took the lost element instead.
      one.isUnknown &&= one.value !== null && !unacknowledged.has(one.value);
    } else if (losesElement && lost === null && !one.isUnknown && invoked > operations / 2) lost = one.value;
    else if (!one.isUnknown || below(2) === 0) {
      elements.push(one.value!);
      if (one.isUnknown) unacknowledged.add(one.value!);
    }
  };
  const processes = Array.from({ length: workers }, (_, worker) => worker);
  const pending = new Map<number, Pending>();
  while (invoked < operations || pending.size > 0) {
    const worker = below(workers);
    const one = pending.get(worker);
    if (one === undefined) {
      if (invoked === operations) continue;
      const f = collection === 'set' ? 'add' : below(100) < enqueuePercent ? 'enqueue' : 'dequeue';
      const value = f === 'dequeue' ? null : invoked;
      pending.set(worker, { f, value, isApplied: false, isUnknown: false });
      record(processes[worker]!, 'invoke', f, value);
      invoked += 1;
    } else if (one.isApplied) {
      const value = one.isUnknown && one.f === 'dequeue' ? null : one.value;
      record(processes[worker]!, one.isUnknown ? 'info' : 'ok', one.f, value);
      if (one.isUnknown) processes[worker]! += workers;
      pending.delete(worker);
    } else apply(one);
  }
  const rest = elements.slice(taken).join(' ');
  const last = collection === 'set' ? 'read' : 'drain';
  record(processes[0]!, 'invoke', last, null);
  record(processes[0]!, 'ok', last, collection === 'set' ? `#{${rest}}` : `[${rest}]`);
  return { text: lines.join(''), lost };
}
