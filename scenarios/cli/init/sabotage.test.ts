/** Broken code does not pass `run`. `sabotage.long.test.ts` tries Vitest and shards. */
import { expect, test } from 'vitest';
import { runCommand } from '../tests/installed-package.test-support.ts';
import { projectWith, sabotages } from './sabotages.test-support.ts';

test.each(sabotages)('the example of init %s does not pass if it %s', async (example, way) => {
  const words = 'run --seeds 3 --workers 1 --fail-fast --no-shrink'.split(' ');
  const { code, out } = await runCommand(await projectWith(example, way), words);
  // 3 would be a failure of Stormglass.
  expect([1, 2, 4], out).toContain(code);
  expect(out).not.toMatch(/^Passed/m);
});
