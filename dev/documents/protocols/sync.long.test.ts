import { test } from 'vitest';
import { syncProject } from './sync.test-support.ts';

const project = syncProject();

test('the default faults do not accuse the mended engine, also with deletions and overwritten keys', async () => {
  project.mend();
  await project.expectToHold('stormglass/sync.scenario.ts', 50);
  await project.expectToHold('stormglass/merges.scenario.ts', 50);
});
