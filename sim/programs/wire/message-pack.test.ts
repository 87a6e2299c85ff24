import { createHash } from 'node:crypto';
import { encode } from '@msgpack/msgpack';
import { expect, test } from 'vitest';
import { taggedMessagePackIn } from './message-pack.ts';

test.each<[string, (length: number) => number[], number[]]>([
  ['a type', () => [3], [3]],
  ['a type and a length', (length) => [7, 0, 0, 0, length], [7]],
  ['a length and a type', (length) => [0, 0, 0, length, 7], [7]],
  ['a length that counts the type', (length) => [length + 1, 0, 0, 0, 200], [200]],
  ['a version, a type and a length', (length) => [1, 7, 0, length], [1, 7]],
  ['a short length in little endian', (length) => [length, 0], []],
])('messages are found after %s', (_, headOf, tag) => {
  const values = [{ term: 1 }, { term: 2, pad: 'x'.repeat(200) }];
  const frames = values.map((value) => Uint8Array.from([...headOf(encode(value).length), ...encode(value)]));
  for (const count of [1, 2]) {
    const found = taggedMessagePackIn(Uint8Array.from(Buffer.concat(frames.slice(0, count))));
    expect(found).toEqual(values.slice(0, count).map((value, at) => ({ value, data: frames[at], tag })));
  }
});

test.each([
  ['an empty map', [7, 0x80]],
  ['a map of numbers', [7, 0x81, 1, 2]],
  ['half of a message', [7, ...encode({ term: 1, index: 2 }).subarray(0, -1)]],
  ['a checksum after it', [7, ...encode({ term: 1 }), 1, 2]],
])('%s is not read', (_, bytes) => {
  expect(taggedMessagePackIn(Uint8Array.from(bytes))).toBeNull();
});

test('bytes that look random, as encrypted ones do, are not read', () => {
  const noise = (at: number) =>
    createHash('sha256')
      .update(`${at}`)
      .digest()
      .subarray(at % 29);
  const all = Array.from({ length: 3_000 }, (_, at) => taggedMessagePackIn(noise(at)));
  expect(all.filter((found) => found !== null)).toEqual([]);
});
