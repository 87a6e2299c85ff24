import { describe, expect, test } from 'vitest';
import type { LostName } from './new-names.ts';
import { Bench, counting } from './disk.test-support.ts';
import type { DiskPlan } from '../plan.ts';

const SEEDS = Array.from({ length: 40 }, (_, i) => i + 1);

function syncLog({ port }: Bench): void {
  port.makeFolder('data');
  const file = port.create('data/log');
  port.append(file, counting(10), 10);
  port.fsync(file, 1);
}

describe.each([false, true])('with reordersNames: %s', (reordersNames) => {
  /** The different losses that a power cut after `act` is noted for. */
  function losses(act: (bench: Bench) => void, plan: Partial<DiskPlan> = {}): string[] {
    const lost = SEEDS.flatMap((seed): readonly LostName[] => {
      const bench = new Bench(seed, null, false, { reordersNames, writeBackUs: 1_000_000, ...plan });
      act(bench);
      bench.completeAll();
      bench.restart(true);
      const noted = bench.disk.newNames?.lost ?? [];
      if (plan.syncsNewNames === true) expect(bench.contents('data/log')).toHaveLength(10);
      return noted;
    });
    return [
      ...new Set(lost.map(({ file, name, folders }) => `${name} of ${file}: ${folders.join()}`)),
    ].sort();
  }

  test('a loss names all folders that lacked an fsync, whichever name was lost', () => {
    expect(losses(syncLog)).toEqual(['/data of /data/log: /,/data', '/data/log of /data/log: /,/data']);
  });

  test('a folder that was synced is not named, and with both there is no loss', () => {
    const syncing = (folders: readonly string[]) => (bench: Bench) => {
      syncLog(bench);
      for (const folder of folders) bench.port.fsyncFolder(folder, 2);
    };
    expect(losses(syncing(['']))).toEqual(['/data/log of /data/log: /data']);
    expect(losses(syncing(['', 'data']))).toEqual([]);
  });

  test('syncsNewNames keeps the file', () => {
    expect(losses(syncLog, { syncsNewNames: true })).toEqual([]);
  });

  test('a file that was never synced does not count, and neither does a rename after the fsync', () => {
    expect(losses(({ port }) => void port.create('log'))).toEqual([]);
    const replace = (bench: Bench): void => {
      bench.port.fsync(bench.port.create('next'), 1);
      bench.completeAll();
      bench.port.rename('next', 'state');
    };
    expect(losses(replace)).toEqual([]);
  });
});
