/** The examples of services in the manual print what their pages show, and hold with the fixes of these pages. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { examples } from './fixes.test-support.ts';
import { projectOf } from './manual.test-support.ts';

const project = projectOf(
  [...examples.map(({ page }) => page), 'guides/faults', 'guides/replay-and-debug', 'servers/http-stubs'],
  ['express', 'ioredis', '@grpc'],
);

test.each(examples)('$scenario fails as its page shows', ({ scenario, failingSeed }) =>
  project.expectAsShown(`run --scenario ${scenario} --seed ${failingSeed} --no-shrink`, 1),
);

test('the stories of the recipes name their causes', () => {
  const stories = [...project.captures.values()].join('').replaceAll(/\s+/g, ' ');
  expect(stories).toContain('redis had given this lock already, and replica did not know of it');
  expect(stories).toContain('The network failed (partition: bank)');
});

test('the replay of the wallet shows its logs and variables', async () => {
  if (!existsSync(join(project.folder, 'stormglass-out/wallet-2.json')))
    await project.run('run --scenario wallet-scenario.ts --seed 2 --no-shrink');
  const replay = 'replay stormglass-out/wallet-2.json';
  await project.expectAsShown(`${replay} --trace --focus wallet`, 1);
  await project.expectAsShown(`${replay} --print 'wallet.ts:9 [amount, balance]'`, 1);
});

test.each(examples)(
  'the fix of $file makes that seed hold',
  async ({ scenario, failingSeed, file, mistake }) => {
    project.fix(file, mistake);
    const { code, out } = await project.run(`run --scenario ${scenario} --seed ${failingSeed} --no-shrink`);
    expect(out).toContain('All held: 1 run');
    expect(code).toBe(0);
  },
);

test('the faults of the guide hit the wallet', async () => {
  const { code, out } = await project.run('run --scenario wallet-faults.ts --seed 1');
  expect(out).toMatch(/weather +[1-9]\d* crashes.* [1-9]\d* partitions/);
  expect(code).toBe(0);
});

test('the check of the stub finds an order that was paid twice', async () => {
  project.write(
    'repeater.ts',
    `export { nobodyPaidTwice } from './provider-check.ts';
     export const pay = () => fetch('http://bank/charges', { method: 'POST', body: '{"order":7}' });`,
  );
  project.write(
    'repeated.ts',
    `import { atEnd, calls, scenario, services, stub } from 'stormglass';
     const process = services({ bank: stub('./provider.ts') }, { client: './repeater.ts' });
     export default scenario({
       name: 'repeated', durationMs: 500, process, workload: calls({ pay: {} }), properties: [atEnd('nobodyPaidTwice')],
     });`,
  );
  const { out } = await project.run('run --scenario repeated.ts --seed 1 --no-shrink');
  expect(out).toMatch(/✗ nobodyPaidTwice[^]*1 !== \d+/);
});
