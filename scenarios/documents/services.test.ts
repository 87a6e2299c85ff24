/**
 * The examples of services in the manual print what their pages show, and hold with the fixes of these pages.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { examples } from './fixes.test-support.ts';
import { expectExcerpt, projectOf } from './manual.test-support.ts';

/** services.long.test.ts runs the others. */
const quick = examples.slice(0, 1);

const project = projectOf(
  [
    ...examples.map(({ page }) => page),
    'guides/faults',
    'guides/read-a-failure',
    'guides/replay-and-debug',
    'guides/crash-one-service',
  ],
  ['express', 'ioredis'],
);

test.each(quick)('$scenario fails as its page shows', ({ scenario, failingSeed }) =>
  project.expectAsShown(`run --scenario ${scenario} --seed ${failingSeed} --no-shrink`, 1),
);

test('the stories of the recipes name their causes', () => {
  const stories = [...project.captures.values()].join('').replaceAll(/\s+/g, ' ');
  expect(stories).toContain('redis had given this lock already, and replica did not know of it');
  expect(stories).toContain('The network failed (partition: bank)');
});

test('the replay of the wallet shows its logs', async () => {
  if (!existsSync(join(project.folder, 'stormglass-out/wallet-2.json')))
    await project.run('run --scenario wallet-scenario.ts --seed 2 --no-shrink');
  await project.expectAsShown('replay stormglass-out/wallet-2.json --trace --focus wallet', 1);
});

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
  expectExcerpt(out, project.captures.get('npx stormglass run --scenario wallet-faults.ts --seeds 2'));
  expect(out).toMatch(/weather +[1-9]\d* crashes.* [1-9]\d* partitions/);
  expect(code).toBe(0);
});

test('the storm of the guide crashes both replicas of the wallet, and never the database', async () => {
  const { code, out } = await project.run(
    'replay wallet-crashes --scenario wallet-crashes.ts --seed 1 --trace',
  );
  const hit = [...out.matchAll(/ fault +\S+ \d+ on (.*) starts/g)].map(([, host]) => host);
  expect(new Set(hit)).toEqual(new Set(['wallet-1', 'wallet-2']));
  expect(code).toBe(0);
});
