import { expect, test } from 'vitest';
import { intervalIsOver, logLimit } from './snapshot-interval.ts';

const MiB = 1024 * 1024;

test.each([
  [{}, 999, MiB, 0, false],
  [{}, 1_000, 0, 0, true],
  [{}, 50_000, 5 * MiB, 100 * MiB, false],
  [{}, 100_000, 10 * MiB, 100 * MiB, true],
  [{}, 1_000, 100 * MiB, 100 * MiB, true],
  [{ snapshotEveryEntries: 20 }, 20, 0, 100 * MiB, true],
  [{ snapshotEveryEntries: 5_000 }, 4_999, 100 * MiB, 0, false],
])(
  'with %o, %i entries of %i bytes after a snapshot of %i end the interval: %s',
  (options, entries, bytes, size, isOver) => {
    expect(intervalIsOver(options, { entries, bytes }, size)).toBe(isOver);
  },
);

test('the limit of the log grows with the state, unless it is given', () => {
  expect([logLimit({}, MiB), logLimit({}, 100 * MiB)]).toEqual([10_000, 409_600]);
  expect(logLimit({ limits: { uncompactedEntries: 700 } }, 100 * MiB)).toBe(700);
});
