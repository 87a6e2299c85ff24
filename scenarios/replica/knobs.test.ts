import { describe, expect, test } from 'vitest';
import { Deadlines } from '../../core/machine/deadlines.ts';
import { Replica } from '../../core/replica/replica.ts';
import { property } from '../../properties/fold.ts';
import { progress } from '../../properties/liveness/progress.ts';
import { leaseNotLate } from '../../properties/locks/lease-not-late.ts';
import { workUnderLease } from '../../properties/locks/work-under-lease.ts';
import { shrunkSentence } from '../../reports/words/shrunk-words.ts';
import { driftingClocks } from '../../sim/faults/nemesis/clocks.ts';
import { driftStaysWithin } from '../engine/author/conditions.ts';
import { scenario } from '../engine/author/define.ts';
import type { ScenarioSpec } from '../engine/author/scenario.ts';
import { asWritten } from '../engine/author/vary.ts';
import { mix } from '../engine/author/workload.ts';
import { describeScenario } from '../engine/project/load-scenario.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { shrinkRepro } from '../engine/shrink/shrink-repro.ts';
import { sourceOfEntry } from '../layer.ts';
import { replicaKnobs } from './knobs.ts';
import type { ReplicaConfiguration } from './replica-configuration.ts';
import { replica } from './replica-system.ts';

const { scenario: exportedScenario } = await import(`../../${sourceOfEntry('scenarios/index')}.ts`);

const spec: ScenarioSpec = {
  name: 'case',
  nodes: 3,
  clients: 1,
  durationMs: 5_000,
  process: replica(),
  workload: mix({ put: 1 }, { thinkMs: 500, mode: 'closed' }),
  properties: [progress],
};
const varied = (more: Partial<ScenarioSpec> = {}) => scenario({ ...spec, vary: true, ...more });
const plansOf = ({ plan } = varied()) =>
  Array.from({ length: 100 }, (_, i) => plan(i + 2)).map((one) => ({
    ...one,
    configuration: one.configuration as ReplicaConfiguration,
  }));

describe('a scenario with vary', () => {
  test('runs seed 1 as it is written, and can give back its plain plans', () => {
    expect(varied().plan(1)).toEqual(scenario(spec).plan(1));
    expect(varied().plan(2)).not.toEqual(scenario(spec).plan(2));
    for (const make of [scenario, exportedScenario])
      expect(asWritten(make({ ...spec, vary: true })).plan(2)).toEqual(scenario(spec).plan(2));
  });

  test('draws other options than a scenario with another name', () => {
    expect(varied({ name: 'other' }).plan(2).configuration).not.toEqual(varied().plan(2).configuration);
  });

  test('adds only harmless faults, and keeps the clocks within their bound', () => {
    const worlds = plansOf().map(({ world }) => world);
    const faults = new Set(worlds.flatMap(({ episodes }) => episodes.map(({ fault }) => fault)));
    expect([...faults].sort()).toEqual(['duplicating', 'reordering', 'rest-cut-off', 'wall-jump']);
    expect(describeScenario(varied())).toHaveProperty('optionalFaults', [
      'wall-jump',
      'duplicating',
      'reordering',
    ]);
    expect(new Set(worlds.map(({ disk }) => disk.reordersNames))).toEqual(new Set([undefined, true]));
    expect(worlds.some(({ clocks }) => clocks[0]!.driftPpm === -10_000)).toBe(true);
    const drifting = plansOf(varied({ faults: [driftingClocks()] }));
    expect(drifting.every(({ world }) => driftStaysWithin(world, 10_000))).toBe(true);
  });

  test('leaves alone what the scenario has fixed', () => {
    const options = { timings: { heartbeatUs: 10_000 }, limits: { snapshotWindowChunks: 2 } };
    const process = replica({ snapshotEvery: 77, leaseReads: false }, { options });
    for (const { configuration } of plansOf(varied({ process }))) {
      expect(configuration.snapshotEveryEntries).toBe(77);
      for (const name of ['leaseReads', 'electionMinUs', 'windowChunks'])
        expect(configuration).not.toHaveProperty(name);
    }
  });

  test('shrinks no limit of a machine that the scenario makes itself', () => {
    const configuration = { ...plansOf()[0]!.configuration, sizes: { siblings: 1, pageKeys: 2 } };
    expect(replica().timings?.(configuration).limits).toEqual({ siblings: 1, pageKeys: 2 });
    const own = replica({}, { make: (ports) => new Replica(ports) });
    expect(own.timings?.(configuration).limits).toEqual({ pageKeys: 2 });
  });

  test('draws no lease for reads if the clocks are worse than the replicas expect', () => {
    const plans = plansOf(varied({ rhoPpm: 400_000 }));
    expect(plans.filter(({ configuration }) => configuration.leaseReads)).toEqual([]);
  });

  test('says that progress is not checked in a seed with extreme options', () => {
    const extreme = plansOf().find(({ configuration }) => configuration.pendingProposals === 1)!;
    expect(runSeed(varied(), extreme.world.seed)).toMatchObject({ findings: [], switchedOff: ['progress'] });
    expect(describeScenario(varied()).assumptions).toEqual([
      { property: 'progress', assumes: ['damage<=f', 'no-extreme-options'] },
    ]);
  });

  test('always heals if a property of the user may need that', () => {
    const own = property('converges', { scope: 'world', start: () => 0, on: { healed: () => 1 } });
    const plans = plansOf(varied({ properties: [progress, own] }));
    expect(plans.every(({ world }) => world.phases.allUs > 0)).toBe(true);
  });

  test.each([
    [{ duplicationPpm: 0 }, 'reordering'],
    [{ reorderPpm: 0 }, 'duplicating'],
  ])('adds no fault that the network %j has turned off', (network, left) => {
    const faults = plansOf(varied({ network })).flatMap(({ world }) =>
      world.episodes.map(({ fault }) => fault),
    );
    expect(new Set(faults)).toEqual(new Set([left, 'rest-cut-off', 'wall-jump']));
  });

  test('refuses a value that is neither true nor false', () => {
    expect(() => varied({ vary: 'no' as never })).toThrow(/vary takes true or false; got .no./);
  });
});

describe('shrinking', () => {
  test('puts back every default but the one that the violation needs', () => {
    const process = replica(
      {},
      {
        make(ports, options) {
          if (options.watchHistory === 1) throw new Error('the history is too short');
          return new Replica(ports, options);
        },
      },
    );
    const buggy = varied({ process });
    const plan = plansOf(buggy).find(
      (one) => one.configuration.watchHistory === 1 && one.world.disk.reordersNames,
    )!;
    const [finding] = runSeed(buggy, plan.world.seed).findings;
    const quiet = { eventsMax: 100_000, onSmaller() {}, onProgress() {} };
    const shrunk = shrinkRepro(buggy, { plan, decisions: [], resolutions: [] }, finding!, quiet);
    if (shrunk.answer !== 'shrunk') throw new Error(shrunk.answer);
    expect(shrunkSentence({ ...shrunk.smallest, seed: 1, repro: null, isSmallest: true })).toContain(
      'It runs with watchHistory: 1 (default 10,000).',
    );
  });

  test('puts back each size that a seed has shrunk', () => {
    const plain = scenario(spec).plan(1).configuration as ReplicaConfiguration;
    const shrunk = { ...plain, sizes: { pageKeys: 2, watches: 1 } };
    const knobs = replicaKnobs({});
    expect(knobs.turned(shrunk)).toContainEqual({ name: 'pageKeys', value: 2, usual: 256 });
    expect(knobs.reset(shrunk, ['pageKeys'])).toEqual({ ...plain, sizes: { watches: 1 } });
    expect(knobs.reset(shrunk, ['pageKeys', 'watches'])).toEqual(plain);
  });

  test('puts back no default with which a correct group could do nothing', () => {
    const plain = scenario(spec).plan(1).configuration as ReplicaConfiguration;
    const tight = { ...plain, snapshotEveryEntries: 2, entriesKeptBehindSnapshot: 0, uncompactedEntries: 56 };
    expect(replicaKnobs({}).reset(tight, ['snapshotEveryEntries'])).toBeNull();
    expect(replicaKnobs({}).reset(tight, ['uncompactedEntries'])).toMatchObject({
      uncompactedEntries: 10_000,
    });
  });
});

test('clients allow for the drift that their replicas were given', () => {
  const rhoPpm = 400_000;
  const turn = {
    f: 'withLock',
    lock: 'l',
    holder: 'h',
    waitUs: 0,
    ttlUs: 1_000_000,
    steps: 200,
    stepUs: 20_000,
    key: 'k',
  };
  const operations = Array.from({ length: 20 }, (_, i) => ({
    waitUs: 100_000,
    op: { ...turn, value: i * 1_000 },
  }));
  const drifting = scenario({
    ...spec,
    durationMs: 8_000,
    rhoPpm,
    network: { lossPpm: 200_000 },
    process: replica({ rhoPpm }),
    workload: { draw: () => ({ mode: 'closed', operations }) },
    properties: [workUnderLease],
  });
  expect(runSeed(drifting, 33).findings).toEqual([]);
  // Here a turn begins while the release of the one before is still on its way.
  expect(runSeed(drifting, 34).findings).toEqual([]);
});

test('a lease may last longer by the drift that the replicas were given, and by no more', () => {
  const acquire = { waitUs: 0, op: { f: 'acquire', lock: 'l', holder: 'h', waitUs: 0, ttlUs: 1_000_000 } };
  const writes = Array.from({ length: 100 }, (_, value) => ({
    waitUs: 20_000,
    op: { f: 'put', key: 'k', value },
  }));
  const findingsWith = (addedPpm: number) => {
    const leased = scenario({
      ...spec,
      process: replica({ rhoPpm: 300_000 }, { options: { deadlines: () => new Deadlines(addedPpm) } }),
      workload: { draw: () => ({ mode: 'closed', operations: [acquire, ...writes] }) },
      properties: [leaseNotLate],
    });
    return runSeed(leased, 1).findings;
  };
  expect(findingsWith(300_000)).toEqual([]);
  expect(findingsWith(600_000)).toMatchObject([{ property: 'lease-not-late' }]);
});
