import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ByteWriter } from '../bytes.ts';
import { atOnce } from '../slices.ts';
import { byCodeUnit } from '../text/by-code-unit.ts';
import type { ValueCodec } from './map-page.ts';
import { writeText } from './plain-data.ts';
import { writeEach } from './sections.ts';
import { SortedMap } from './sorted-map.ts';

const codec: ValueCodec<{ n: number }> = {
  write: (writer, { n }) => writer.u32(n),
  read: (reader) => ({ n: reader.u32() }),
  isSmall: ({ n }) => n % 7 !== 0,
};

// UTF-8 sorts U+FFFF before the emoji, and cannot hold the lone surrogate.
const key = fc.string({ unit: fc.constantFrom('a', 'b', '\uffff', '😀', '\ud83d'), maxLength: 3 });
const step = fc.tuple(fc.constantFrom('set', 'set', 'set', 'delete', 'delete-from', 'save'), key);

function bytesOf(entries: readonly { key: string; value: { n: number } }[]) {
  const writer = new ByteWriter();
  atOnce(
    writeEach(writer, entries, ({ key, value }) => {
      writeText(writer, key);
      codec.write(writer, value);
    }),
  );
  return writer.finish();
}

test.each([4, 16])(
  'holds what a Map holds, and saves its state of that moment (pages of %i)',
  async (pageKeys) => {
    const agrees = fc.property(fc.array(step, { maxLength: 200, size: 'max' }), (steps) => {
      const [map, model] = [new SortedMap(codec, pageKeys), new Map<string, { n: number }>()];
      const from = (first: string) =>
        [...model.keys()]
          .filter((one) => one >= first)
          .sort(byCodeUnit)
          .map((key) => ({ key, value: model.get(key)! }));
      const remove = (one: string) => [map, model].forEach((either) => either.delete(one));
      const saves = steps.flatMap(([action, key], n) => {
        if (action === 'set') [map, model].forEach((either) => either.set(key, { n }));
        if (action === 'delete') remove(key);
        if (action === 'delete-from') remove(from(key)[0]?.key ?? key);
        const entries = [...map.from(key)].map((entry) => ({ key: entry.key, value: entry.value }));
        expect(JSON.stringify([map.get(key), map.size, ...entries])).toBe(
          JSON.stringify([model.get(key), model.size, ...from(key)]),
        );
        if (action !== 'save') return [];
        const writer = new ByteWriter();
        return [{ writer, saving: map.save(writer), expected: bytesOf(from('')) }];
      });
      for (const { writer, saving, expected } of saves) {
        atOnce(saving);
        expect(writer.finish().join()).toBe(expected.join());
      }
    });
    await fc.assert(agrees, { seed: 1, numRuns: 60 });
  },
);

test('a map keeps objects only for the small values of its last page', () => {
  const map = new SortedMap(codec, 16);
  for (const round of ['insert', 'replace']) {
    const values = Array.from({ length: 100 }, (_, i) => ({ n: 100 + ((i * 37) % 100) }));
    for (const value of values) map.set(`k${value.n}`, value);
    const packed = values.filter((value) => value.n < 180 || !codec.isSmall(value));
    const kept = packed.filter((value) => map.get(`k${value.n}`) === value);
    expect(kept, round).toEqual([]);
  }
});
