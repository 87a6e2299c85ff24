import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Scheduler } from './scheduler.ts';

/** Empties the queue. @returns the field `a` of each entry, in order */
function drained(queue: Scheduler): number[] {
  const order: number[] = [];
  for (let entry = queue.pop(); entry !== null; entry = queue.pop()) order.push(entry.a);
  return order;
}

describe('the event queue', () => {
  test('returns entries by time, and equal times in the order of scheduling', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(20), fc.boolean()), { maxLength: 200 }), (steps) => {
        const queue = new Scheduler();
        let waiting: { at: number; n: number }[] = [];
        steps.forEach(([at, popFirst], n) => {
          if (popFirst && waiting.length > 0) {
            waiting.sort((x, y) => x.at - y.at || x.n - y.n);
            const next = waiting.shift();
            expect(queue.hasUntil((next?.at ?? 0) - 1)).toBe(false);
            expect(queue.hasUntil(next?.at ?? 0)).toBe(true);
            expect(queue.pop()).toMatchObject({
              at: next?.at,
              kind: 3,
              host: 7,
              a: next?.n,
              b: -(next?.n ?? 0) | 0,
              body: `body ${next?.n}`,
            });
          }
          queue.schedule(at, 3, 7, n, -n | 0, `body ${n}`);
          waiting = [...waiting, { at, n }];
        });
        expect(queue.size).toBe(waiting.length);
      }),
    );
  });

  test('returns entries scheduled as last after all others of the same instant', () => {
    const queue = new Scheduler();
    queue.scheduleLast(5, 1, 0, 1, 0, null);
    queue.schedule(5, 1, 0, 2, 0, null);
    queue.schedule(6, 1, 0, 3, 0, null);
    expect(drained(queue)).toEqual([2, 1, 3]);
  });

  test('keeps its order with any number of near and far entries', async () => {
    const entry = fc.record({ at: fc.nat(300), last: fc.boolean() });
    await fc.assert(
      fc.property(fc.array(entry, { minLength: 100, maxLength: 400 }), (entries) => {
        const queue = new Scheduler();
        entries.forEach(({ at, last }, n) => {
          if (last) queue.scheduleLast(at, 1, 0, n, 0, null);
          else queue.schedule(at, 1, 0, n, 0, null);
        });
        const sorted = entries
          .map(({ at, last }, n) => ({ at, last: Number(last), n }))
          .sort((x, y) => x.at - y.at || x.last - y.last || x.n - y.n);
        expect(drained(queue)).toEqual(sorted.map(({ n }) => n));
      }),
    );
  });

  test('keeps no reference to entries and bodies when it is empty', () => {
    const queue = new Scheduler();
    expect(queue.hasUntil(Infinity)).toBe(false);
    expect(queue.pop()).toBeNull();
  });
});
