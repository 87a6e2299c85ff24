import { expect, test } from 'vitest';
import { runSeed } from '../../engine/run/run-seed.ts';
import { plant, type PlantedBug } from '../bugs/bug.ts';
import { catalogue } from './index.ts';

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
