import { expect, test } from 'vitest';
import { Bench, counting } from './disk.test-support.ts';
import { streamOf } from '../random/random.ts';

function save({ port }: Bench, syncs = true): number {
  const file = port.create('new');
  port.append(file, counting(9), 9);
  if (syncs) port.fsyncNow(file);
  port.rename('new', 'state');
  return file;
}

function isDamagedAfter(act: (bench: Bench) => unknown, damagesSavedFiles = true): boolean {
  const bench = new Bench(1, '', true, { damagesSavedFiles });
  act(bench);
  return bench.disk.damage('rot', streamOf(1, 'rot')).length > 0;
}

test('damage reaches a file that was synced and renamed, if the plan says so', () => {
  expect(isDamagedAfter(save)).toBe(true);
  expect(isDamagedAfter(save, false)).toBe(false);
});

test('damage spares a renamed file whose end may be torn', () => {
  expect(isDamagedAfter((bench) => save(bench, false))).toBe(false);
  expect(isDamagedAfter((bench) => bench.port.append(save(bench), counting(1), 1))).toBe(false);
});

test('damage spares a log that was just compacted', () => {
  const compact = (bench: Bench): void => {
    const log = bench.durableFile('state', counting(9));
    bench.port.append(log, counting(9), 9);
    bench.port.fsyncNow(log);
    save(bench);
    bench.port.fsyncFolderNow('');
  };
  expect(isDamagedAfter(compact)).toBe(false);
});
