import { expect, test } from 'vitest';
import { createMachine } from '../../core/index.ts';
import { raftRules } from '../../core/raft/rules.ts';
import { streamOf } from '../../sim/random/random.ts';
import { configure, optionsOf } from './replica-configuration.ts';
import { replica } from './replica-system.ts';
import type { ReplicaDraws } from './replica-configuration.ts';

const drawn = (draws: ReplicaDraws, seed = 1) => configure(draws, streamOf(seed, 'test/replica'));
const leases = (draws: ReplicaDraws) =>
  Array.from({ length: 20 }, (_, seed) => drawn(draws, seed + 1).leaseReads === true);

test('with a machine of the user, about half of the seeds read at followers that have just restored it', () => {
  const parts = { options: { machine: (group?: number) => createMachine(undefined, group) } };
  const restoring = (system: ReturnType<typeof replica>) =>
    Array.from({ length: 40 }, (_, seed) => system.configure!(streamOf(seed, 'test/replica'), 3)).filter(
      (one) => one.snapshotEveryEntries <= 3 && one.entriesKeptBehindSnapshot === 0 && one.readsAt === 'any',
    ).length;
  expect(restoring(replica({}, parts))).toBeGreaterThan(12);
  expect(restoring(replica({ readsAt: 'leader' }, parts))).toBe(0);
  expect(restoring(replica().planted(parts))).toBe(0);
});

test('lease reads are off, on, or drawn by the seed', () => {
  expect(new Set(leases({}))).toEqual(new Set([false]));
  expect(new Set(leases({ leaseReads: true }))).toEqual(new Set([true]));
  expect(new Set(leases({ leaseReads: 'drawn' }))).toEqual(new Set([true, false]));
  // All other draws of a seed stay the same.
  expect(drawn({ leaseReads: true })).toEqual({ ...drawn({}), leaseReads: true });
});

test('timeouts and drift of a scenario reach the replica', () => {
  const configuration = drawn({ leaseReads: true, electionMs: 400, rhoPpm: 200_000 });
  expect(optionsOf(configuration, {}, [0, 1, 2])).toMatchObject({
    leaseReads: true,
    rhoPpm: 200_000,
    timings: { electionMinUs: 400_000, electionMaxUs: 800_000, checkQuorumUs: 800_000 },
  });
  expect(optionsOf(drawn({}), {}, [0, 1, 2])).not.toHaveProperty('timings');
});

test('a misspelt rule is refused, and other keys beside the rules are not', () => {
  const withRules = (more: object) => () => replica({}, { options: { rules: { ...raftRules, ...more } } });
  expect(withRules({ mustStepdown: () => false })).toThrow(
    expect.objectContaining({ code: 'BAD_SCENARIO', next: 'Write mustStepDown.' }),
  );
  expect(withRules({ mustStepDown: () => false, helper: () => 1, commitCount: 0 })).not.toThrow();
});
