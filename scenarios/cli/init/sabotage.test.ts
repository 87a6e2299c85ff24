/** Broken code does not pass `run`. `sabotage.long.test.ts` tries Vitest and shards. */
import { expect, test } from 'vitest';
import { runCommand } from '../tests/installed-package.test-support.ts';
import { projectWith, sabotages } from './sabotages.test-support.ts';

test.each(sabotages)('the example of init %s does not pass if it %s', async (example, way) => {
  const words = 'run --seeds 3 --workers 1 --fail-fast --no-shrink'.split(' ');
  const { code, out } = await runCommand(await projectWith(example, way), words);
  // A machine is loaded with its scenario, so one that cannot start is bad input.
  expect(example === 'machine' && way === 'never starts' ? [2] : [1, 4], out).toContain(code);
  // Such an error would be a mistake of the sabotage itself.
  expect(out).not.toMatch(/^Passed|SyntaxError|ReferenceError|TypeError(?!: fetch)/m);
});
