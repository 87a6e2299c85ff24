import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  chromiumPath,
  testBrowser,
  whySkipped,
} from '../../../scenarios/engine/page/chromium.test-support.ts';
import { lockProject } from './lock-card.test-support.ts';
import { expectPicture } from '../pictures.test-support.ts';

const project = lockProject();
const browser = testBrowser();

test('the example has the card that its page shows, and no mistake with its fix', async () => {
  await project.expectAsShown('run', 1);
  project.mend();
  // The test that init writes has this many seeds.
  expect((await project.run('run --seeds 100')).out).toMatch(/^No mistake: 100 runs/m);
});

test('the resource refuses the old tokens of the fenced lock', async () => {
  const { code, out } = await project.run('run --scenario fenced.scenario.ts --reporter terminal,html');
  expect(out).toMatch(/^ {2}long pauses.* limit \S+ \S+ +passed /m);
  expect(out).toMatch(/^ {2}server restarts +limit \S+ \S+ +limit /m);
  expect(code).toBe(0);
});

test.skipIf(chromiumPath() === null)(
  `the picture has the text of that card's page${whySkipped}`,
  async () => {
    await expectPicture(browser, 'lock-card', join(project.folder, 'stormglass-out/report.html'), 900);
  },
);

test.skipIf(chromiumPath() === null)(
  `the picture has three libraries side by side${whySkipped}`,
  async () => {
    await project.expectAsShown('run --scenario compare.scenario.mjs --reporter terminal,html', 1);
    await expectPicture(
      browser,
      'lock-comparison',
      join(project.folder, 'stormglass-out/report.html'),
      1_100,
    );
  },
);

test('the scenario of the guide finds the mistake of redlock', async () =>
  expect(await project.run('run --scenario redlock.scenario.mjs --fail-fast')).toMatchObject({ code: 1 }));

test('a failover gives the fenced lock two masters, which is a limit', async () => {
  const sentinels = "{ name: 'mymaster', sentinels: [{ host: 'sentinel-1', port: 26379 }] }";
  project.write('failover.ts', project.files.get('fenced.ts')!.replace("'redis://redis'", sentinels));
  project.write(
    'failover.scenario.ts',
    `import { lockScenario, redis, sentinel } from 'stormglass';
    const master = { master: 'redis', downAfterMilliseconds: 2_000 };
    const servers = { redis: redis(), replica: redis({ replicaOf: 'redis' }), sentinel: sentinel(master) };
    export default lockScenario({ adapter: './failover.ts', servers, ttlMs: 2_000 });`,
  );
  const { code, out } = await project.run('run --scenario failover.scenario.ts');
  expect(out).toMatch(/^ {2}failover +limit/m);
  expect(code).toBe(0);
});

test("the core's lock has the card that the page shows", async () => {
  await project.expectAsShown('run lock --scenario core.scenario.ts', 0);
});

test.each(['election', 'barrier'])("the core's %s has no mistake in 30 seeds", async (name) => {
  const { code, out } = await project.run(`run ${name} --scenario core.scenario.ts --seeds 30`);
  expect(out).toMatch(/ passed \d/);
  expect(out).not.toMatch(/MISTAKE/);
  expect(code).toBe(0);
});
