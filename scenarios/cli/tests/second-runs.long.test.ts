import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { installPackage, runCommand } from './installed-package.test-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'second-runs-'));
installPackage(folder);
afterAll(() => rmSync(folder, { recursive: true }));

const command = (line: string) => runCommand(folder, line.split(' '));

test('a second run that never ends fails its seed, with the plan of that run', async () => {
  writeFileSync(
    join(folder, 'endless.mjs'),
    `import { plantedScenario, scenario } from 'stormglass';
    const { spec, system } = plantedScenario('commit-prior-term-by-count');
    const on = { faultStarted({ fault }) { while (fault === 'partition'); } };
    const endless = { id: 'endless', sentence: 'It hangs.', assumes: [], needs: 'nothing', watch: () => ({ on }) };
    export default scenario({ ...spec, name: 'endless', process: system, properties: [...spec.properties, endless] });`,
  );
  const options = '--scenario endless.mjs --seed 5 --event-limit 1s';
  expect(await command(`run ${options} --out hung`)).toMatchObject({
    code: 1,
    out: expect.stringContaining('process-alive'),
  });
  expect(readFileSync(join(folder, 'hung/endless-5.json'), 'utf8')).toContain('"partition"');
  expect((await command(`replay endless ${options}`)).code).toBe(1);
});

test('the report of a campaign links the page of the second run', async () => {
  await command('run planted/commit-prior-term-by-count --seed 5 --no-shrink --reporter html --out paged');
  expect(readdirSync(join(folder, 'paged/runs'))).toEqual([expect.stringContaining('leader-completeness')]);
});
