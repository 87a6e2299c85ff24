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

describe('a disk that reorders names', () => {
  /** The different losses that a power cut after `act` is noted for. */
  function losses(act: (bench: Bench) => void, plan: Partial<DiskPlan> = {}): string[] {
    const lost = SEEDS.flatMap((seed): readonly LostName[] => {
      const bench = new Bench(seed, null, false, { reordersNames: true, writeBackUs: 1_000_000, ...plan });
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

describe('the default disk', () => {
  /** The different sets of files that a power cut after `act` leaves. */
  function survivors(
    act: (bench: Bench) => void,
    plan: Partial<DiskPlan> = { writeBackUs: 1_000_000 },
  ): string[] {
    const left = SEEDS.map((seed) => {
      const bench = new Bench(seed, null, false, plan);
      act(bench);
      bench.completeAll();
      bench.restart(true);
      expect(bench.disk.newNames?.lost ?? []).toEqual([]);
      return bench.disk
        .view()
        .map(({ path }) => path)
        .join();
    });
    return [...new Set(left)].sort();
  }

  test('keeps a synced file of a program with its new folder, but not one of a protocol', () => {
    expect(survivors(syncLog)).toEqual(['data/log']);
    expect(survivors(syncLog, {})).toEqual(['', 'data/log']);
  });

  test('keeps earlier changes to names, and no later ones', () => {
    const act = ({ port }: Bench): void => {
      port.create('earlier');
      const file = port.create('log');
      port.create('later');
      port.fsync(file, 1);
    };
    expect(survivors(act)).toEqual(['earlier,later,log', 'earlier,log']);
  });

  test.each([
    ['rename', ['b'], ['a', 'b']],
    ['link', ['a,b'], ['a', 'a,b']],
  ] as const)('keeps a %s only if it came before the start of the fsync', (call, before, after) => {
    const nameFirst = ({ port }: Bench): void => {
      const file = port.create('a');
      port[call]('a', 'b');
      port.fsync(file, 1);
    };
    const syncFirst = ({ port }: Bench): void => {
      port.fsync(port.create('a'), 1);
      port[call]('a', 'b');
    };
    expect([survivors(nameFirst), survivors(syncFirst)]).toEqual([before, after]);
  });

  test('can lose the rename of a folder above a synced file', () => {
    const act = (bench: Bench): void => {
      syncLog(bench);
      bench.port.move('data', 'moved');
    };
    expect(survivors(act)).toEqual(['data/log', 'moved/log']);
  });

  test('keeps nothing for an fsync that fails', () => {
    const act = (bench: Bench): void => {
      bench.disk.failFsyncs(true);
      syncLog(bench);
    };
    expect(survivors(act)).toEqual(['', 'data/log']);
  });
});
