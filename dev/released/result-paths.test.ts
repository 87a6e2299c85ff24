/**
 * The result documents of the releases up to 0.4.0. Each later release has this test in its own file, where the
 * campaign reuses what other tests have learnt.
 */
import { describe, expect, test } from 'vitest';
import { releasedProject } from './project.test-support.ts';
import { missingPaths } from './result-paths.test-support.ts';

describe.each([
  ['', 'result.json result-49a797a.json result-f16cced.json', '--scenario bully.ts --seeds 3'],
  ['7ea3cc63', 'result.json', '--scenario charges.mjs --seeds 3 --experiments 1'],
])('%s/%s', (folder, files, flags) => {
  const stormglass = releasedProject(folder);

  test('the same campaign has each of its paths', async () => {
    expect(await missingPaths(stormglass, files, flags)).toEqual([]);
  });
});
