import { expect, onTestFinished, test, vi } from 'vitest';
import { MapPage } from '../../core/machine/map-page.ts';
import { crashes, outages } from '../../sim/faults/nemesis/crashes.ts';
import { mix } from '../engine/author/workload.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { plant, type PlantedBug } from '../bugs/bug.ts';
import { replica } from '../replica/replica-system.ts';
import { catalogue } from './index.ts';
import { replicated } from './standards.ts';

const tinySlices = { id: 'tiny-slices', parts: { options: { snapshotSliceBytes: 200 } } } as PlantedBug;

test.each([
  'groups-left-alone',
  'shared-journal',
  'members-replaced',
  'changes-undone',
  'corrupt-minority',
  'follower-reads',
])('%s holds with tiny slices', (name) => {
  const sliced = plant(catalogue.find((one) => one.name === name)!.scenario, tinySlices);
  for (let seed = 1; seed <= 5; seed += 1) expect(runSeed(sliced, seed).findings, `seed ${seed}`).toEqual([]);
});

test('keys in packed pages survive crashes between the slices of snapshots', () => {
  const pack = vi.spyOn(MapPage.prototype, 'pack');
  onTestFinished(() => pack.mockRestore());
  const world = replicated({
    name: 'packed-keys',
    summary: 'The state has several pages of keys.',
    clients: 8,
    durationMs: 20_000,
    process: replica({ snapshotEvery: [50, 200], keptBehind: [0, 50], sliceBytes: [100, 400] }),
    workload: mix({ put: 6, get: 2, delete: 1, cas: 1 }, { keys: 1_000, thinkMs: [1, 5] }),
    faults: [
      crashes({ everyMs: [500, 2_000], downMs: [20, 800], leader: 0.4, power: 0.6 }),
      outages({ perMs: 5_000, lastMs: [1_000, 3_000], atMs: [500, 3_000] }),
    ],
  });
  for (let seed = 1; seed <= 8; seed += 1) expect(runSeed(world, seed).findings, `seed ${seed}`).toEqual([]);
  expect(pack).toHaveBeenCalled();
});
