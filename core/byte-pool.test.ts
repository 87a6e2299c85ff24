import { expect, test } from 'vitest';
import { BytePool } from './byte-pool.ts';
import { ByteWriter } from './bytes.ts';

function copiesOf(all: readonly Uint8Array[]): Uint8Array[] {
  const [pool, writer] = [new BytePool(), new ByteWriter()];
  return all.map((bytes) => {
    writer.reset();
    writer.raw(bytes);
    return pool.copyOf(writer);
  });
}

test('later copies do not change earlier ones, at any length', () => {
  const lengths = [0, 64, 65, 4_096, 4_097, 40_000, ...Array<number>(20).fill(4_001)];
  const all = lengths.map((length, i) => new Uint8Array(length).fill(i));
  expect(copiesOf(all).map((copy, i) => Buffer.compare(copy, all[i]!))).toEqual(all.map(() => 0));
});

test('a thousand commands share a few blocks', () => {
  const copies = copiesOf(Array(1_000).fill(new Uint8Array(128)));
  expect(new Set(copies.map(({ buffer }) => buffer)).size).toBe(4);
});
