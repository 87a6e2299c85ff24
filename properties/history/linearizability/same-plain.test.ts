import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isSamePlain } from './same-plain.ts';

const plain = fc.jsonValue({ maxDepth: 3 });

/** The slow and obvious way: as text, fields in order. */
function asText(value: unknown): string {
  return JSON.stringify(value, (_, one: unknown) =>
    typeof one === 'object' && one !== null && !Array.isArray(one)
      ? Object.fromEntries(Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1)))
      : one,
  );
}

test('agrees with a comparison of JSON texts', async () => {
  await fc.assert(
    fc.property(plain, plain, (a, b) => {
      expect(isSamePlain(a, b)).toBe(asText(a) === asText(b));
      expect(isSamePlain(a, structuredClone(a))).toBe(true);
    }),
  );
});

test.each([
  [{ a: 1, b: 2 }, { b: 2, a: 1 }, true],
  [{ a: 1, b: undefined }, { a: 1 }, true],
  [{ a: 1 }, { a: 1, b: undefined }, true],
  [{ a: 1 }, { a: 1, b: 2 }, false],
  [{ a: 1, b: 2 }, { a: 1 }, false],
  [{ a: undefined }, { b: undefined }, true],
  [[1, 2], [1, 2, 3], false],
  [[], {}, false],
  [null, {}, false],
  [undefined, null, false],
  ['1', 1, false],
  [0, -0, true],
  [NaN, NaN, true],
  [Object.create({ a: 1 }) as object, {}, true],
])('%j and %j: %s', (a, b, same) => {
  expect(isSamePlain(a, b)).toBe(same);
});
