import { describe, expect, test } from 'vitest';
import type { Operation } from '../../history.ts';
import type { Relation } from '../brute-force.test-support.ts';
import { isLinearizableByBruteForce } from '../brute-force.test-support.ts';
import { causeOf } from './cause.ts';
import { checkLinearizable, type NotLinearizable } from '../check.ts';
import type { AnyModel, Model } from '../model.ts';
import { queue } from '../models/collections/queue.ts';
import { Draws } from '../random-history.test-support.ts';
import type { SmallQueueOp } from '../small-queue.test-support.ts';
import { smallQueue } from '../small-queue.test-support.ts';

interface Op {
  readonly f: 'read' | 'write';
  readonly value?: number;
}

/** A register without versions in its answers. */
const plain: Model<{ readonly holds: number | null }, Op, number | null> = {
  name: 'plain',
  init: () => ({ holds: null }),
  step(state, op, value) {
    if (op.f === 'write') return { holds: op.value! };
    return value === undefined || value === state.holds ? state : null;
  },
  readOnly: (op) => op.f === 'read',
  hindsight: {
    overwrites: true,
    leaves: (op) => op.value,
    shows: (_op, value) => value ?? undefined,
    answerOf: () => null,
    unseen: (op) => ({ ...op, value: -1 }),
  },
  describe: (op, value) =>
    op.f === 'write' ? `write ${op.value}` : `read${value === undefined ? '' : ` ${value}`}`,
  describeState: ({ holds }) => String(holds),
};

/** An operation between two times in milliseconds; `null`: it never ended. */
function at(
  id: number,
  from: number,
  to: number | null,
  op: Op,
  value: number | null = null,
): Operation<Op, number | null> {
  const end = to ?? Infinity;
  return {
    id,
    process: id,
    op,
    invokedAt: from,
    completedAt: end,
    outcome: to === null ? 'info' : 'ok',
    value: to === null ? undefined : value,
    place: 0,
    invokedUs: from * 1_000,
    completedUs: end * 1_000,
  };
}

/** The same object, written independently. */
const plainRelation: Relation<number | null> = {
  init: null,
  next(state, o, value) {
    const op = o as Op;
    if (op.f === 'write') return [op.value!];
    return value === undefined || value === state ? [state] : [];
  },
};

/** Each value is written once. Reads show any value, none, or one that no operation writes. */
function drawPlain(draws: Draws, least = 5): readonly Operation<Op, number | null>[] {
  const operations = least + draws.below(5);
  const values: (number | null)[] = [null];
  const drawn: Operation<Op, number | null>[] = [];
  for (let id = 1; id <= operations; id += 1) {
    const from = 4 * id + draws.below(4);
    const isWrite = draws.chance(50);
    if (isWrite) values.push(id);
    const to = draws.chance(isWrite ? 30 : 0) ? null : from + 1 + draws.below(12);
    drawn.push(at(id, from, to, isWrite ? write(id) : read));
  }
  const last = values.length - 1;
  return drawn.map((o) => {
    if (o.op.f === 'write') return o;
    if (draws.chance(5)) return { ...o, value: 99 };
    const soFar = values.filter((v) => v === null || v < o.id).length - 1;
    return {
      ...o,
      value: values[draws.chance(15) ? draws.below(last + 1) : Math.max(0, soFar - draws.below(3))]!,
    };
  });
}

const write = (value: number): Op => ({ f: 'write', value });
const read: Op = { f: 'read' };

function messageOf(...history: readonly Operation<Op, number | null>[]): string {
  const result = checkLinearizable(plain, history);
  return result.verdict === 'violation' ? result.message : result.verdict;
}

describe('the message of a violation', () => {
  test('names a value that was overwritten, the write that did it, and how long before', () => {
    expect(
      messageOf(
        at(1, 0, 5, write(3)),
        at(2, 10, 28, write(1)),
        at(7, 10, 30, write(2)),
        at(4, 40, 50, read, 3),
      ),
    ).toBe(
      'Process 4’s “read” returned 3, though it began 12.0 ms after process 2’s “write 1” had returned ok. That write had overwritten the value of process 1’s “write 3”.',
    );
  });

  test('names an overwrite of unknown result that another answer had shown', () => {
    expect(
      messageOf(
        at(1, 0, 5, write(1)),
        at(2, 10, null, write(2)),
        at(3, 12, 20, read, 2),
        at(4, 25.5, 40, read, 1),
      ),
    ).toBe(
      'Process 4’s “read” returned 1, though it began 5.50 ms after process 3’s “read” had returned 2. So process 2’s “write 2” had already overwritten the value of process 1’s “write 1”.',
    );
  });

  test('names a value that no operation wrote', () => {
    expect(messageOf(at(1, 0, 5, write(1)), at(2, 10, 20, read, 8))).toBe(
      'Process 2’s “read” returned 8, though no operation wrote 8.',
    );
  });

  test('names a value whose write had failed', () => {
    const failed = { ...at(1, 0, 5, write(1)), outcome: 'fail' as const };
    expect(messageOf(failed, at(2, 10, 20, read, 1))).toBe(
      'Process 2’s “read” returned 1, though only process 1’s “write 1” would have written 1, and that is recorded as failed.',
    );
  });

  test('names a value that was written only later', () => {
    expect(messageOf(at(1, 0, 5, read, 4), at(2, 10, 20, write(4)))).toBe(
      'Process 1’s “read” returned 4, though it ended 5.00 ms before process 2’s “write 4” began.',
    );
  });

  test('names the initial state if it is read after a write', () => {
    expect(messageOf(at(1, 0, 5, write(4)), at(2, 10, 20, read, null))).toBe(
      'Process 2’s “read” returned null, though it began 5.00 ms after process 1’s “write 4” had returned ok.',
    );
  });

  test('names an element of a queue that was taken before, but not the later enqueues', () => {
    const format = (...ops: readonly [SmallQueueOp, number | null][]): string => {
      const history = ops.map(([op, value], i) => ({ ...at(i, 10 * i, 10 * i + 5, read, value), op }));
      const result = checkLinearizable(smallQueue, history);
      return result.verdict === 'violation' ? result.message : result.verdict;
    };
    const enqueue = (value: number): [SmallQueueOp, null] => [{ f: 'enqueue', value }, null];
    const dequeue: SmallQueueOp = { f: 'dequeue' };
    expect(format(enqueue(1), enqueue(2), [dequeue, 1], [dequeue, 1])).toBe(
      'Process 3’s “dequeue” returned 1, though process 2’s “dequeue” also returned 1, which only process 0’s “enqueue 1” added.',
    );
    expect(format(enqueue(1), enqueue(2), enqueue(3), [dequeue, 2])).toBe(
      'Process 3’s “dequeue” returned 2, though at that point the state was [1,2,3].',
    );
  });

  test('says which state was possible if no single write makes it impossible', () => {
    expect(
      messageOf(
        at(1, 0, 20, write(1)),
        at(2, 0, 20, write(2)),
        at(3, 30, 40, read, 2),
        at(4, 30, 40, read, 1),
        at(5, 50, 60, read, 2),
        at(6, 70, 80, read, 1),
      ),
    ).toBe(
      'Process 4’s “read” returned 1, though it began 10.0 ms after process 2’s “write 2” had returned ok. At that point the state was 2.',
    );
  });

  test('names a value if every write of it was overwritten', () => {
    expect(
      messageOf(
        at(1, 0, 5, write(3)),
        at(2, 3, 9, write(3)),
        at(3, 10, 20, write(1)),
        at(4, 30, 40, read, 3),
      ),
    ).toBe(
      'Process 4’s “read” returned 3, though it began 10.0 ms after process 3’s “write 1” had returned ok. That write had overwritten the value of process 2’s “write 3”.',
    );
  });

  test('never says that a value of a queue was overwritten', () => {
    const taken = [
      at(1, 0, 5, { f: 'enqueue', value: 1 } as never),
      at(2, 10, 15, { f: 'enqueue', value: 2 } as never),
      at(3, 20, 25, { f: 'dequeue' } as never, 1),
      at(4, 30, 35, { f: 'dequeue' } as never, 1),
    ];
    expect((checkLinearizable(queue as AnyModel, taken) as NotLinearizable).message).toBe(
      'Process 4’s “dequeue” returned 1, though process 3’s “dequeue” also returned 1, which only process 1’s “enqueue 1” added.',
    );
  });

  test('names every write that can explain a repeated value, in 2,000 wrong histories', () => {
    const reported = { overwritten: 0, written: 0 };
    let several = 0;
    for (let seed = 1, found = 0; found < 2_000; seed += 1) {
      const draws = new Draws(seed);
      // Three values that differ from the numbers of operations.
      const valueOf = (value: number): number => 100 + (value % 3);
      const history = drawPlain(draws, 9).map((o) =>
        o.op.f === 'write'
          ? { ...o, op: write(valueOf(o.op.value!)) }
          : { ...o, value: o.value == null ? null : valueOf(o.value) },
      );
      const result = checkLinearizable(plain, history);
      if (result.verdict !== 'violation') continue;
      found += 1;
      const cause = causeOf(plain as AnyModel, history, [], result.operation);
      if (cause?.why !== 'overwritten' && cause?.why !== 'written') continue;
      const shown = result.operation.value;
      const isWriter = (o: Operation): boolean => (o.op as Op).value === shown;
      // For a single write, answers show more. The test above covers that.
      if (history.filter(isWriter).length === 1) continue;
      const writers = history.filter((o) => isWriter(o) && o.invokedAt <= result.operation.completedAt);
      const isLeft = cause.why === 'overwritten' ? () => false : (o: Operation) => cause.writers.includes(o);
      if (writers.filter((o) => !isLeft(o)).length > 0) reported[cause.why] += 1;
      if (cause.why === 'written' && cause.writers.length > 1) several += 1;
      // The unnamed writes alone cannot explain the read. The reads that showed the value are left out.
      const others = history.filter((o) => o === result.operation || (o.value !== shown && !isLeft(o)));
      expect(isLinearizableByBruteForce(plainRelation, others), `seed ${seed}`).toBe(false);
    }
    expect(reported.overwritten).toBeGreaterThan(100);
    expect(reported.written).toBeGreaterThan(25);
    expect(several).toBeGreaterThan(20);
  });

  test('names operations that have no valid order by themselves, in 800 wrong histories', () => {
    const reported = {
      overwritten: 0,
      'no longer the first state': 0,
      'not yet written': 0,
      'never written': 0,
    };
    let byAnswer = 0;
    let found = 0;
    for (let seed = 1; found < 800; seed += 1) {
      const history = drawPlain(new Draws(seed));
      const result = checkLinearizable(plain, history);
      if (result.verdict !== 'violation') continue;
      found += 1;
      const cause = causeOf(plain as AnyModel, history, [], result.operation);
      if (cause === null || cause.why === 'written' || cause.why === 'taken') continue;
      reported[cause.why] += 1;
      const named: Operation[] = [result.operation];
      if ('by' in cause) named.push(cause.by);
      if (cause.why === 'not yet written') named.push(cause.writer);
      if (cause.why === 'overwritten') {
        if (cause.shownBy !== null) byAnswer += 1;
        // An answer with the written value may show when the write had taken effect.
        named.push(cause.writer, ...history.filter((o) => o.value === (cause.writer.op as Op).value));
        if (cause.shownBy !== null) named.push(cause.shownBy);
      }
      const some = history.filter((o) => named.includes(o));
      expect(isLinearizableByBruteForce(plainRelation, some), `seed ${seed}`).toBe(false);
    }
    expect(reported.overwritten).toBeGreaterThan(80);
    expect(byAnswer).toBeGreaterThan(8);
    expect(reported['no longer the first state']).toBeGreaterThan(50);
    expect(reported['not yet written']).toBeGreaterThan(20);
    expect(reported['never written']).toBeGreaterThan(20);
  });
});
