/** Tests the disk operations that only ordinary programs use, not the log. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Bench, counting } from './disk.test-support.ts';
import { sectorBytes } from './overwrites.ts';

const sectors = (...fills: number[]): Uint8Array =>
  Uint8Array.from(fills.flatMap((fill) => new Array<number>(sectorBytes).fill(fill)));
const fillsOf = (bytes: readonly number[]): number[] => bytes.filter((_, i) => i % sectorBytes === 0);

/** The possible contents of a file after a power cut, from many seeds. */
function leftovers(play: (bench: Bench) => void): Set<string> {
  const found = new Set<string>();
  for (let seed = 1; seed <= 60; seed += 1) {
    const bench = new Bench(seed);
    play(bench);
    bench.restart(true);
    found.add(fillsOf(bench.contents('a')).join(''));
  }
  return found;
}

describe('overwriting', () => {
  test('is visible at once; after a power cut each sector has its old or its new content', () => {
    const left = leftovers((bench) => {
      const file = bench.durableFile('a', sectors(1, 2, 3));
      bench.port.write(file, sectorBytes, sectors(7, 8), 2 * sectorBytes);
      expect(fillsOf(bench.contents('a'))).toEqual([1, 7, 8]);
    });
    expect([...left].sort()).toEqual(['123', '128', '173', '178']);
  });

  test('is durable after an fsync that started later', () => {
    const left = leftovers((bench) => {
      const file = bench.durableFile('a', sectors(1, 2));
      bench.port.write(file, 0, sectors(5, 6), 2 * sectorBytes);
      bench.port.fsync(file, 3);
      bench.port.write(file, 0, sectors(9), sectorBytes);
      bench.completeAll();
    });
    expect([...left].sort()).toEqual(['56', '96']);
  });

  test('may be lost after a failed fsync, until the data is written again', () => {
    const play = (again: boolean) => (bench: Bench) => {
      const file = bench.durableFile('a', sectors(1));
      bench.port.write(file, 0, sectors(5), sectorBytes);
      bench.disk.failFsyncs(true);
      expect(() => bench.port.fsyncNow(file)).toThrow('EIO');
      bench.disk.failFsyncs(false);
      if (again) bench.port.write(file, 0, sectors(5), sectorBytes);
      bench.port.fsyncNow(file);
    };
    expect([...leftovers(play(false))].sort()).toEqual(['1', '5']);
    expect([...leftovers(play(true))]).toEqual(['5']);
  });

  test('may extend the file, but not leave a gap', () => {
    const bench = new Bench();
    const file = bench.durableFile('a', counting(10));
    bench.port.write(file, 8, counting(5, 100), 5);
    expect(bench.contents('a')).toEqual([...counting(8), ...counting(5, 100)]);
    expect(() => bench.port.write(file, 14, counting(1), 1)).toThrow(RangeError);
  });

  test('never loses data of the newest completed fsync, in any order of completion', async () => {
    const step = fc.oneof(
      fc.record({ at: fc.nat(3), fill: fc.integer({ min: 1, max: 9 }) }),
      fc.constant('start' as const),
      fc.record({ end: fc.nat(3) }),
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30 }), fc.nat(1_000), (steps, seed) => {
        const bench = new Bench(seed);
        const file = bench.durableFile('a', sectors(0, 0, 0, 0));
        /** The values of each sector in order, and the first of them that a power cut can leave. */
        const held = [[0], [0], [0], [0]];
        let since = [0, 0, 0, 0];
        let started: { request: number; since: number[] }[] = [];
        for (const one of steps) {
          if (one === 'start') {
            bench.port.fsync(file, 1);
            const { request } = bench.due.at(-1)!;
            started.push({ request, since: held.map(({ length }) => length - 1) });
          } else if ('end' in one) {
            const ended = started[one.end];
            if (ended === undefined) continue;
            bench.disk.complete(ended.request);
            started = started.filter((other) => other !== ended);
            since = since.map((before, i) => Math.max(before, ended.since[i]!));
          } else {
            bench.port.write(file, one.at * sectorBytes, sectors(one.fill), sectorBytes);
            held[one.at]!.push(one.fill);
          }
        }
        bench.restart(true);
        const left = fillsOf(bench.contents('a'));
        left.forEach((fill, i) => expect(held[i]!.slice(since[i])).toContain(fill));
      }),
      { seed: 1, numRuns: 500 },
    );
  });
});

test('appended data loses only its end in a power cut: the file is shorter, without holes', () => {
  const lengths = new Set<number>();
  for (let seed = 1; seed <= 40; seed += 1) {
    const bench = new Bench(seed, null, false);
    const file = bench.durableFile('a', counting(700));
    for (let at = 700; at < 3_000; at += 100) bench.port.append(file, counting(100, 1 + at), 100);
    bench.restart(true);
    const left = bench.contents('a');
    expect(left).toEqual([...counting(3_000)].slice(0, left.length));
    expect(left.length).toBeGreaterThanOrEqual(700);
    lengths.add(left.length);
  }
  expect(lengths.size).toBeGreaterThan(20);
});

describe('names', () => {
  test('move atomically: after a power cut a file is in the old folder or in the new one', () => {
    const places = new Set<string>();
    for (let seed = 1; seed <= 40; seed += 1) {
      const bench = new Bench(seed);
      const { port } = bench;
      port.addFolder('from/x');
      port.addFolder('to');
      const file = port.create('from/x/a');
      port.append(file, counting(3), 3);
      port.fsyncNow(file);
      port.fsyncFolderNow('from/x');
      port.move('from/x', 'to/y');
      expect(port.entry('from/x/a')).toBeNull();
      expect(bench.contents('to/y/a')).toEqual([...counting(3)]);
      bench.restart(true);
      const found = ['from/x/a', 'to/y/a'].filter((path) => bench.port.entry(path) !== null);
      places.add(found.join());
      expect(bench.contents(found[0]!)).toEqual([...counting(3)]);
    }
    expect([...places].sort()).toEqual(['from/x/a', 'to/y/a']);
  });

  test('of moved files are durable after an fsync of the new folder', () => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const bench = new Bench(seed);
      bench.port.addFolder('from');
      bench.port.addFolder('to');
      bench.port.create('from/a');
      bench.port.move('from/a', 'to/a');
      bench.port.fsyncFolderNow('to');
      bench.restart(true);
      expect(bench.port.list('from')).toEqual([]);
      expect(bench.port.list('to')).toEqual(['a']);
    }
  });

  test('of nested new folders are durable after an fsync of the innermost one', () => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const bench = new Bench(seed);
      bench.port.makeFolder('x/y', true);
      bench.port.create('x/y/a');
      bench.port.fsyncFolderNow('x/y');
      bench.restart(true);
      expect(bench.port.list('x/y')).toEqual(['a']);
    }
  });

  test('can be several for one file', () => {
    const { port } = new Bench();
    const file = port.create('a');
    port.link('a', 'b');
    port.append(file, counting(4), 4);
    expect(port.entry('b')).toMatchObject({ size: 4, id: port.entry('a')!.id });
    expect(() => port.link('a', 'b')).toThrow('EEXIST');
    port.unlink('a');
    expect(port.entry('b')).not.toBeNull();
  });

  test('of folders can be removed only if the folder is empty', () => {
    const { port } = new Bench();
    port.makeFolder('x');
    port.create('x/a');
    expect(() => port.removeFolder('x')).toThrow('EEXIST');
    port.unlink('x/a');
    port.removeFolder('x');
    expect(port.entry('x')).toBeNull();
    expect(() => port.removeFolder('x')).toThrow('ENOENT');
  });
});

test('a synchronous fsync takes virtual time, and longer during a stall', () => {
  const bench = new Bench();
  const file = bench.port.create('a');
  expect(bench.port.fsyncNow(file)).toBeGreaterThanOrEqual(100);
  bench.disk.stallUntil(50_000);
  expect(bench.port.fsyncNow(file)).toBeGreaterThanOrEqual(50_100);
});
