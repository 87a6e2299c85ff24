/**
 * The examples of services in the manual print what their pages show, and hold with the fixes of these pages.
 */
import { expect, test } from 'vitest';
import { examples } from './fixes.test-support.ts';
import { project } from './guides.test-support.ts';

/** services.long.test.ts runs the others. */
const quick = examples.slice(0, 1);

test.each(quick)('$scenario fails', async ({ scenario, failingSeed }) => {
  const { code, out } = await project.run(`run --scenario ${scenario} --seed ${failingSeed} --no-shrink`);
  expect(out).toMatch(/^✗ [^]*\n {2}> +\d+ \| [^]*\n {2}Replay: [^]*\nFailed: 1 finding/m);
  expect(code).toBe(1);
});

test.each(quick)(
  'the fix of $file makes that seed hold',
  async ({ scenario, failingSeed, file, mistake }) => {
    project.fix(file, mistake);
    const { code, out } = await project.run(`run --scenario ${scenario} --seed ${failingSeed} --no-shrink`);
    expect(out).toContain('Passed: 1 run');
    expect(code).toBe(0);
  },
);
