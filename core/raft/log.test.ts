import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { crc32c } from '../bytes.ts';
import type { Entry } from './entry.ts';
import { RaftLog } from './log.ts';

const decode = (body: Uint8Array) => Buffer.from(body).toString().trim();

function entryOf(index: number, term: number, n: number): Entry {
  const body = Buffer.from(`c${n}`.padEnd(n % 11 === 0 ? 1_025 : n % 9));
  const kind = n % 13 === 0 ? 'configuration' : 'command';
  return { index, term, kind, body, sum: crc32c(body), command: kind === 'command' ? `c${n}` : null };
}

const shown = (entries: Iterable<Entry>) =>
  JSON.stringify(Array.from(entries, (entry) => ({ ...entry, body: crc32c(entry.body) })));

function contentOf(log: RaftLog, after: number) {
  const indexes = Array.from({ length: log.length }, (_, i) => log.base + 1 + i);
  return [
    log.lastTerm,
    indexes.map((index) => [log.termAt(index), log.bodyBytesAt(index)]).join(),
    shown(indexes.map((index) => log.at(index))),
    shown(log.slice(after, log.lastIndex)),
  ];
}

const step = fc.tuple(
  fc.constantFrom('append', 'append', 'append', 'truncate', 'compact', 'reset'),
  fc.nat(50),
);

test('a packed log holds what a plain one holds, and its lazy slices never change', async () => {
  const agrees = fc.property(fc.array(step, { maxLength: 25, size: 'max' }), (steps) => {
    const [plain, packed] = [new RaftLog(0, 0, []), new RaftLog(0, 0, [], { blockEntries: 3, decode })];
    const slices = steps.map(([action, n], term) => {
      const somewhere = () => plain.base + (n % (plain.length + 1));
      const index = somewhere();
      for (const log of [plain, packed]) {
        if (action === 'append')
          for (let i = 0; i < n; i += 1) log.append(entryOf(log.lastIndex + 1, term, n + i));
        if (action === 'truncate') log.truncateFrom(index + 1);
        if (action === 'compact') log.compactTo(index);
        if (action === 'reset') log.reset(log.base + n, term);
      }
      const [after, last] = [somewhere(), plain.lastIndex];
      expect(contentOf(packed, after)).toEqual(contentOf(plain, after));
      return { lazy: packed.lazySlice(after, last), expected: plain.slice(after, last) };
    });
    for (const { lazy, expected } of slices)
      expect([lazy.length, shown(lazy)]).toEqual([expected.length, shown(expected)]);
  });
  await fc.assert(agrees, { seed: 1, numRuns: 50 });
});

test.each(['recovered', 'appended'])('older %s entries are decoded only when they are read', (how) => {
  const entries = Array.from({ length: 100 }, (_, i) => entryOf(i + 1, 1, 1));
  const packing = { blockEntries: 10, decode: vi.fn(decode) };
  const log = new RaftLog(0, 0, how === 'recovered' ? entries : [], packing);
  for (const entry of entries.slice(log.length)) log.append(entry);
  const lazy = log.lazySlice(0, 100);
  expect(log.bodyBytesAt(1)).toBe(2);
  expect(packing.decode).not.toHaveBeenCalled();
  expect(shown(lazy)).toBe(shown(entries));
  expect(packing.decode).toHaveBeenCalledTimes(40);
});

test.each([0, 1.5])('blocks of %d entries are refused', (blockEntries) => {
  expect(() => new RaftLog(0, 0, [], { blockEntries, decode })).toThrow(
    `an integer from 1; got ${blockEntries}`,
  );
});
