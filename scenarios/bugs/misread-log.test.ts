import { expect, test } from 'vitest';
import { crc32c, noBytes } from '../../core/bytes.ts';
import type { Entry } from '../../core/raft/entry.ts';
import { MemoryDisk } from '../../core/wal/memory-disk.test-support.ts';
import { Wal } from '../../core/wal/wal.ts';
import { reviveTruncatedTail } from './misread-log.ts';

function entry(index: number, term: number): Entry {
  const body = Uint8Array.of(index, term);
  return { index, term, kind: 'command', body, sum: crc32c(body), command: null };
}

function drain(wal: Wal, disk: MemoryDisk): void {
  for (let token = disk.complete(); token !== undefined; token = disk.complete()) wal.synced(token, null);
}

function boot(disk: MemoryDisk): { wal: Wal; terms: number[] } {
  reviveTruncatedTail({ group: 0, node: 0, disk });
  const { wal, recovered } = Wal.open(disk, { group: 0, replica: 0 }, () => null);
  drain(wal, disk);
  return { wal, terms: recovered.entries.map(({ term }) => term) };
}

test.each([
  { index: 1, term: 1, terms: [1, 2, 2] },
  { index: 2, term: 2, terms: [1, 2, 2] },
  { index: 3, term: 2, terms: [1, 2, 2, 1, 1] },
])('with a snapshot at $index, each restart finds the terms $terms', ({ index, term, terms }) => {
  const disk = new MemoryDisk();
  const { wal } = boot(disk);
  wal.write({ term: 1, votedFor: 0, truncateFrom: 0, entries: [1, 2, 3, 4, 5].map((at) => entry(at, 1)) });
  drain(wal, disk);
  wal.write({ term: 2, votedFor: 1, truncateFrom: 2, entries: [entry(2, 2), entry(3, 2)] });
  wal.saveSnapshot({ index, term, voters: [0, 1, 2], machine: noBytes });
  drain(wal, disk);

  const restarted = disk.afterProcessCrash();
  expect(boot(restarted).terms).toEqual(terms);
  expect(boot(restarted.afterProcessCrash()).terms).toEqual(terms);
});
