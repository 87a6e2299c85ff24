/**
 * Makes queues without an order cheap to search. Only an empty answer depends on when a value was in the
 * queue. So each value may be present as briefly as its operations allow: from the return of its enqueue to
 * the call of its dequeue, or not at all if these two overlap. Then no order has to be chosen. This works for
 * values that were enqueued once and dequeued once.
 */
import type { Operation } from '../../../history.ts';
import { nameOfValue } from '../json-value.ts';

/**
 * The effect of an operation on the contents. `none`: no effect, because it can take place next to the other
 * operation on its value. `claimed`: enqueues a value that one certain dequeue takes, or takes it. `unseen`:
 * enqueues a value that no response shows. `useless`: an enqueue that can be left out.
 */
export type Presence = 'none' | 'claimed' | 'unseen' | 'useless';

interface QueueOp {
  readonly f: string;
  readonly value?: unknown;
}

/** The positions of the enqueues and dequeues of a value. */
interface Life {
  readonly enqueues: number[];
  readonly dequeues: number[];
  /** The number of answers that may show it, of any outcome. */
  shown: number;
}

/**
 * Adds to each operation its effect on the contents.
 *
 * @param doubted position of an operation whose answer must not be used; −1: none
 */
export function foreseePresence(operations: readonly Operation[], doubted: number): readonly Operation[] {
  const lives = new Map<string | number, Life>();
  const lifeOf = (value: unknown): Life =>
    lives.getOrInsertComputed(nameOfValue(value), () => ({ enqueues: [], dequeues: [], shown: 0 }));
  operations.forEach((o, position) => {
    const op = o.op as QueueOp;
    if (op.f === 'enqueue') lifeOf(op.value).enqueues.push(position);
    else if (o.value !== undefined && o.value !== null) {
      const life = lifeOf(o.value);
      life.shown += 1;
      if (o.outcome === 'ok' && position !== doubted) life.dequeues.push(position);
    }
  });
  const foreseen = [...operations];
  const write = (position: number, presence: Presence, times: Partial<Operation> = {}): void => {
    const o = operations[position]!;
    foreseen[position] = { ...o, op: { ...(o.op as QueueOp), presence }, ...times };
  };
  for (const { enqueues, dequeues, shown } of lives.values()) {
    if (shown === 0) {
      for (const position of enqueues) {
        const { outcome, completedAt } = operations[position]!;
        if (outcome === 'ok') write(position, 'unseen', { invokedAt: completedAt });
        else write(position, 'useless');
      }
      continue;
    }
    if (enqueues.length !== 1 || dequeues.length !== 1 || shown !== 1) continue;
    const [put, take] = [enqueues[0]!, dequeues[0]!];
    const { invokedAt, completedAt } = operations[put]!;
    const taken = operations[take]!;
    // The value was dequeued before it was enqueued. The search must find this violation.
    if (invokedAt >= taken.completedAt) continue;
    if (completedAt >= taken.invokedAt) {
      write(put, 'none');
      write(take, 'none');
    } else {
      write(put, 'claimed', { invokedAt: completedAt });
      write(take, 'claimed', { completedAt: taken.invokedAt });
    }
  }
  return foreseen;
}
