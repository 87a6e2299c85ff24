import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SpanIndex } from './span-index.ts';

/** Spans from no length to the whole run, like pauses among messages. */
const spans = fc.array(
  fc.record({
    from: fc.nat(10_000),
    length: fc.oneof(fc.nat(5), fc.nat(300), fc.nat(10_000), fc.constant(-1)),
  }),
  { maxLength: 80 },
);
const windows = fc.tuple(fc.integer({ min: -50, max: 11_000 }), fc.nat(3000));

function indexOf(list: readonly { from: number; length: number }[]) {
  const from = list.map((one) => one.from);
  const to = list.map((one) => one.from + one.length);
  return { from, to, index: new SpanIndex(from, to) };
}

describe('spans in a window', () => {
  test('match a walk over all spans, each found once', async () => {
    await fc.assert(
      fc.property(spans, windows, (list, [begin, length]) => {
        const { from, to, index } = indexOf(list);
        const end = begin + length;
        const found: number[] = [];
        index.visit(begin, end, (place) => found.push(place));
        const all = [...list.keys()].filter((i) => from[i]! <= end && Math.max(from[i]!, to[i]!) >= begin);
        expect(found.sort((a, b) => a - b)).toEqual(all);
        expect(index.atMost(begin, end)).toBeGreaterThanOrEqual(all.length);
      }),
    );
  });

  test('when thinned, include all that are longer than a step, and one in each part that has any', async () => {
    await fc.assert(
      fc.property(spans, windows, fc.integer({ min: 1, max: 500 }), (list, [begin, length], step) => {
        const { from, to, index } = indexOf(list);
        const end = begin + length;
        const thinned = new Set<number>();
        index.thin(begin, end, step, (place) => thinned.add(place));
        index.visit(begin, end, (place) => {
          const near = [...thinned].some((one) => Math.abs(from[one]! - from[place]!) < step);
          expect(thinned.has(place) || (to[place]! - from[place]! < step && near)).toBe(true);
        });
        for (const place of thinned) expect(from[place]).toBeLessThanOrEqual(end);
      }),
    );
  });

  test('when thinned, are not hidden by one that ends before the window', () => {
    const seen: number[] = [];
    new SpanIndex([0, 0], [64, 65]).thin(65, 65, 66, (place) => seen.push(place));
    expect(seen).toEqual([1]);
  });

  test('when thinned, cost no more than the visible steps, even for a hundred thousand short ones', () => {
    const from = Array.from({ length: 100_000 }, (_, i) => i * 10);
    const index = new SpanIndex(
      from,
      from.map((at) => at + 3),
    );
    let seen = 0;
    index.thin(0, 1_000_000, 1000, () => (seen += 1));
    expect(seen).toBe(1000);
  });

  test('can be limited to a few chosen ones', () => {
    const index = new SpanIndex([0, 0, 0], [9, 9, 9], [2]);
    const found: number[] = [];
    index.visit(5, 6, (place) => found.push(place));
    expect(found).toEqual([2]);
  });
});
