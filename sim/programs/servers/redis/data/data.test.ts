import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Buckets } from './buckets.ts';
import { Sequence } from './sequence.ts';

/** A place as a part of the length, and how many items. Several blocks are filled, emptied and divided. */
const change = fc.tuple(
  fc.constantFrom('insert', 'cut', 'put'),
  fc.double({ min: 0, max: 1, noNaN: true }),
  fc.nat(900),
);

test('a sequence has the same items as an array after the same changes', async () => {
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 25 }), (changes) => {
      const model = Array.from({ length: 1_500 }, (_, i) => i);
      const sequence = Sequence.of(model);
      let next = model.length;
      for (const [kind, part, count] of changes) {
        const place = Math.floor(part * model.length);
        if (kind === 'cut')
          expect(sequence.cut(place, Math.min(model.length, place + count))).toEqual(
            model.splice(place, count),
          );
        else if (kind === 'put' && place < model.length) sequence.put(place, (model[place] = next));
        else if (kind === 'insert')
          for (let i = 0; i < count; i += 1) {
            next += 1;
            model.splice(place, 0, next);
            sequence.insert(place, next);
          }
        expect(sequence.length).toBe(model.length);
        expect(sequence.at(place)).toBe(model[place]);
        expect(sequence.slice(place, place + count)).toEqual(model.slice(place, place + count));
      }
      expect([...sequence]).toEqual(model);
      expect([...sequence.reversed()]).toEqual(model.reverse());
    }),
    { numRuns: 60, seed: 1 },
  );
});

test('a scan returns all names that are there all the time, while others come and go', async () => {
  await fc.assert(
    fc.property(
      fc.nat(300),
      fc.array(fc.integer({ min: -400, max: 400 }), { maxLength: 12 }),
      fc.integer({ min: 1, max: 60 }),
      (kept, changes, count) => {
        const names = new Set(Array.from({ length: kept }, (_, i) => `kept ${i}`));
        const buckets = new Buckets(names);
        const others: string[] = [];
        const seen = new Set<string>();
        let [cursor, step] = [0, 0];
        do {
          const found = buckets.scan(cursor, count);
          for (const name of found.names) seen.add(name);
          cursor = found.next;
          const change = changes[step] ?? 0;
          step += 1;
          for (let i = 0; i < change; i += 1) {
            others.push(`other ${step} ${i}`);
            buckets.add(others.at(-1)!);
          }
          for (const name of change < 0 ? others.splice(0, -change) : []) buckets.remove(name);
        } while (cursor !== 0);
        expect([...names].filter((name) => !seen.has(name))).toEqual([]);
      },
    ),
    { numRuns: 100, seed: 1 },
  );
});
