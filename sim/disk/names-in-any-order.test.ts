import { describe, expect, test } from 'vitest';
import type { Disk } from '../../core/ports.ts';
import { Bench, counting } from './disk.test-support.ts';

/** All states that a power cut leaves. At first, `a` has one byte and `b` has two. */
function outcomes(act: (disk: Required<Disk>, bench: Bench) => void, reordersNames = true): string[] {
  const found = new Set<string>();
  for (let seed = 1; seed <= 200; seed += 1) {
    const bench = new Bench(seed, null, true, { reordersNames, writeBackUs: 1_000 });
    bench.durableFile('a', counting(1));
    bench.durableFile('b', counting(2));
    act(bench.port, bench);
    bench.restart(true);
    found.add(
      bench.disk
        .view()
        .map(({ path, bytes }) => `${path}${bytes}`)
        .join(' '),
    );
  }
  return [...found].sort();
}

test('a removal may survive without an earlier rename, but not in a journal', () => {
  const act = (disk: Disk): void => {
    disk.rename('a', 'c');
    disk.unlink('b');
  };
  expect(outcomes(act)).toEqual(['a1', 'a1 b2', 'b2 c1', 'c1']);
  expect(outcomes(act, false)).toEqual(['a1 b2', 'b2 c1', 'c1']);
});

test('a renamed file is not lost when its old name is used again', () => {
  expect(
    outcomes((disk) => {
      disk.rename('b', 'c');
      disk.rename('a', 'b');
      disk.create('a');
    }),
  ).toEqual(['a0 b1 c2', 'a1 b2', 'a1 c2', 'b1 c2']);
});

test('a file that moves through a new folder always has one name', () => {
  expect(
    outcomes((disk) => {
      disk.makeFolder('d');
      disk.move('a', 'd/a');
      disk.move('d/a', 'c');
      disk.removeFolder('d');
    }),
  ).toEqual(['a1 b2', 'b2 c1', 'b2 d/a1']);
});

test.each([
  [['e'], ['a1 b2', 'a1 b2 d/x0', 'a1 b2 e/x0']],
  [[''], ['a1 b2', 'a1 b2 e/x0']],
  [['', 'e'], ['a1 b2 e/x0']],
])('fsyncs of %j cover only those folders', (folders, expected) => {
  expect(
    outcomes((disk) => {
      disk.makeFolder('d', true);
      disk.create('d/x');
      disk.move('d', 'e');
      for (const folder of folders) disk.fsyncFolderNow(folder);
    }),
  ).toEqual(expected);
});

test('an fsync does not cover what changes while it runs', () => {
  expect(
    outcomes((disk, bench) => {
      disk.unlink('a');
      disk.fsyncFolder('', 1);
      disk.unlink('b');
      bench.completeAll();
    }),
  ).toEqual(['', 'b2']);
});

test('a change that was written back survives', () => {
  expect(
    outcomes((disk, bench) => {
      disk.unlink('a');
      bench.nowUs += 1_000;
    }),
  ).toEqual(['b2']);
});

// docs/testbed/disks.md states these assumptions.
describe.each([true, false])('with reordersNames: %s', (reordersNames) => {
  const move = (disk: Required<Disk>): void => {
    disk.makeFolder('d/e', true);
    disk.move('a', 'd/e/a');
  };

  test.each(['', 'd/e'])('an fsync of "%s" keeps a move, and the path to its new folder', (folder) => {
    const act = (disk: Required<Disk>): void => {
      move(disk);
      disk.fsyncFolderNow(folder);
    };
    expect(outcomes(act, reordersNames)).toEqual(['b2 d/e/a1']);
  });

  test('without an fsync, a moved file has its old name or its new one', () => {
    expect(outcomes(move, reordersNames)).toEqual(['a1 b2', 'b2 d/e/a1']);
  });

  test('changes to one name keep their order', () => {
    const act = (disk: Disk): void => {
      disk.unlink('b');
      disk.rename('a', 'b');
      disk.unlink('b');
    };
    expect(outcomes(act, reordersNames)).toEqual(['', 'a1', 'a1 b2', 'b1']);
  });
});
