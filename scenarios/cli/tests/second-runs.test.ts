import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { installPackage, runCommand } from './installed-package.test-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'second-runs-'));
installPackage(folder);
afterAll(() => rmSync(folder, { recursive: true }));

const command = (line: string) => runCommand(folder, line.split(' '));
const sentence = 'This is a second run of the seed';

test('the campaign, its stored result and the replay of the seed all show the second run', async () => {
  const name = 'planted/commit-prior-term-by-count';
  const ran = await command(`run ${name} --seed 5 --no-shrink --out out`);
  expect(ran).toMatchObject({ code: 1, out: expect.stringContaining(sentence) });
  for (const line of ['report out/result.json', `replay ${name} --seed 5`])
    expect(await command(line)).toMatchObject({ code: 1, out: expect.stringContaining(sentence) });
});
