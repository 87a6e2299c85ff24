import { describe, expect, test, vi } from 'vitest';
import { waitMs } from '../../dev/build/time-limits.ts';
import primaryBackup from '../../dev/examples/primary-backup.ts';
import { expectHolds, seedsToRun } from './vitest.ts';

/** By default, a protocol is shrunk for two seconds, in which a busy machine may find no smaller run. */
const withAmpleTime = { seeds: 50, shrinkMs: waitMs };

describe('expectHolds', () => {
  test('rejects at the first seed that violates, and says how to replay it', async () => {
    const failure = expectHolds(primaryBackup, withAmpleTime);
    await expect(failure).rejects.toThrow(
      /^Property failed after \d+ seeds?: no-lost-write in examples\/primary-backup\n\{ seed: \d+, first: 1, hash: "[0-9a-f]{12}" \}\n\n {2}This is the smallest run/,
    );
    await expect(failure).rejects.toThrow(
      /\n {2}Whole run: {3}STORMGLASS_SEED=\d+ npx vitest run scenarios\/testing\/vitest\.test\.ts -t "rejects at the first seed/,
    );
  });

  test('tells the smallest run with the violation, unless that is turned off', async () => {
    const failure = (): Promise<string> =>
      expectHolds(primaryBackup, withAmpleTime).then(
        () => 'held',
        (error: Error) => error.message,
      );
    expect(await failure()).toMatch(
      /\n {2}This is the smallest run found with this violation: \d+ of \d+ faults?, /,
    );
    vi.stubEnv('STORMGLASS_SHRINK', '0');
    expect(await failure()).toMatch(/\n {2}timeline +1 [^]*\n {2}Replay: {6}STORMGLASS_SEED/);
    vi.unstubAllEnvs();
  });

  test('refuses a time that is none', async () => {
    await expect(expectHolds(primaryBackup, { seeds: 1, shrinkMs: -1 })).rejects.toThrow('shrinkMs takes');
  });

  test('runs the one seed that the environment names', () => {
    expect(seedsToRun({ seeds: 200 }, '31')).toEqual({ first: 31, seeds: 1 });
    expect(seedsToRun({ seeds: 200, first: 7 }, undefined)).toEqual({ first: 7, seeds: 200 });
    expect(() => seedsToRun({ seeds: 200 }, 'x')).toThrow('STORMGLASS_SEED takes a whole number');
    expect(() => seedsToRun({ seeds: 0 }, undefined)).toThrow('seeds takes a whole number');
  });
});
