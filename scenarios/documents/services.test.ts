/**
 * The examples of services in the manual print what their pages show, and hold with the fixes of these pages.
 */
import { expect, test } from 'vitest';
import { examples } from './fixes.test-support.ts';
import { projectOf } from './manual.test-support.ts';

/** services.long.test.ts runs the others. */
const quick = examples.slice(0, 1);

const project = projectOf(
  [
    ...examples.map(({ page }) => page),
    'guides/faults',
    'guides/read-a-failure',
    'guides/crash-one-service',
    'guides/deployments',
  ],
  ['express', 'ioredis'],
);

test.each(quick)('$scenario fails as its page shows', ({ scenario, failingSeed }) =>
  project.expectAsShown(`run --scenario ${scenario} --seed ${failingSeed} --no-shrink`, 1),
);

test.each(quick)(
  'the fix of $file makes that seed hold',
  async ({ scenario, failingSeed, file, mistake }) => {
    project.fix(file, mistake);
    const { code, out } = await project.run(`run --scenario ${scenario} --seed ${failingSeed} --no-shrink`);
    expect(out).toContain('All held: 1 run');
    expect(code).toBe(0);
  },
);

test('the faults of the guide hit the wallet', async () => {
  // The page shows the wallet before its fix.
  project.write('wallet.ts', project.files.get('wallet.ts')!);
  const { code, out } = await project.run('run --scenario wallet-faults.ts --seeds 2');
  project.expectPrinted('npx stormglass run --scenario wallet-faults.ts --seeds 2', out);
  expect(out).toMatch(/weather +[1-9]\d* crashes.* [1-9]\d* partitions/);
  expect(code).toBe(0);
});

test('the shutdown of the guide is healthy under deployments', async () => {
  const { code, out } = await project.run('run --scenario shop-deployed.ts --seeds 2');
  expect(code, out).toBe(0);
});

test('the guide crashes both replicas of the wallet, and never the database', async () => {
  const { code, out } = await project.run(
    'replay wallet-crashes --scenario wallet-crashes.ts --seed 1 --trace',
  );
  const hit = [...out.matchAll(/ fault +\S+ \d+ on (.*) starts/g)].map(([, host]) => host);
  expect(new Set(hit)).toEqual(new Set(['wallet-1', 'wallet-2']));
  expect(code).toBe(0);
});
