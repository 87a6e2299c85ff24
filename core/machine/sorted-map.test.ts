import fc from 'fast-check';
import { expect, test } from 'vitest';
import { byCodeUnit } from '../text/by-code-unit.ts';
import { SortedMap } from './sorted-map.ts';

const key = fc.string({ unit: fc.constantFrom('a', 'b', '\uffff', '😀'), maxLength: 3 });
const step = fc.tuple(fc.constantFrom('set', 'set', 'delete', 'delete-from', 'freeze'), key);

test('holds what a Map holds, in order, and frozen copies never change', () => {
  const agrees = fc.property(fc.array(step, { maxLength: 150, size: 'max' }), (steps) => {
    const [map, model] = [new SortedMap<number>(4), new Map<string, number>()];
    const from = (first: string) =>
      [...model].filter(([one]) => one >= first).sort(([a], [b]) => byCodeUnit(a, b));
    const remove = (one: string) => [map, model].forEach((either) => either.delete(one));
    const copies = steps.flatMap(([action, key], value) => {
      if (action === 'set') [map, model].forEach((either) => either.set(key, value));
      if (action === 'delete') remove(key);
      if (action === 'delete-from') remove(from(key)[0]?.[0] ?? key);
      expect([map.get(key), map.size, [...map.from(key)].join()]).toEqual([
        model.get(key),
        model.size,
        from(key).join(),
      ]);
      return action === 'freeze' ? [{ frozen: map.freeze(), then: from('') }] : [];
    });
    for (const { frozen, then } of copies) expect([frozen.length, [...frozen]]).toEqual([then.length, then]);
  });
  fc.assert(agrees, { seed: 1, numRuns: 60 });
});
