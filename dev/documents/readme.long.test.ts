/** The commands of README.md, in their order. `readme-rules.test.ts` runs those of its table. */
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { chromiumPath, testBrowser } from '../../scenarios/engine/page/chromium.test-support.ts';
import { expectCaptures, isRenewing } from './captures.test-support.ts';
import { ampleTime, markedBlocks, projectOf } from './manual.test-support.ts';
import { expectPicture } from './pictures.test-support.ts';

const readme = readFileSync(join(root, 'README.md'), 'utf8');
const project = projectOf(['../README']);
const browser = testBrowser();

/** Runs the commands of Stormglass in a block, and checks their captures. Returns their exit codes. */
async function follow(block: string): Promise<(number | null)[]> {
  const commands = markedBlocks('commands', readme)
    .get(block)!
    .match(/(?<=^npx stormglass )[^#\n]*/gm)!;
  const codes = [];
  for (const command of commands.map((one) => one.trim())) {
    const { code, out } = await project.run(command.startsWith('run') ? `${command} ${ampleTime}` : command);
    const name = `npx stormglass ${command}`;
    if (markedBlocks('capture', readme).has(name)) expectCaptures(['README.md'], name, out);
    codes.push(code);
  }
  return codes;
}

test('the scenario with the planted bug fails, replays and gets a page', async () => {
  expect(await follow('run')).toEqual([1]);
  expect(await follow('replay')).toEqual([1, 0]);
  const out = join(project.folder, 'stormglass-out');
  // pictures.test.ts makes the same picture from a copy, because it has no time to shrink.
  const repro = 'stale-read-2.shrunk.json';
  if (isRenewing) cpSync(join(out, repro), join(import.meta.dirname, 'pictures', repro));
  if (chromiumPath() !== null)
    await expectPicture(browser, 'linearizability', join(out, 'finding-1.html'), 1_040);
});

test('the scenario passes without the planted bug', async () => {
  project.change('stale-read.ts', ', roundConfirmsRead: () => true', '', 'correct.ts');
  await project.expectToHold('correct.ts', 20);
});

test('the line for CI writes its reports', async () => {
  const [, command] = /^- run: npx stormglass (.*)$/m.exec(readme)!;
  // `.ci/long soak` runs the whole catalogue.
  expect(await project.run(command!.replace(/--seeds \d+/, 'standard-chaos --seeds 1'))).toMatchObject({
    code: 0,
  });
  expect(readFileSync(join(project.folder, 'stormglass-out/junit.xml'), 'utf8')).toContain(
    'linearizable-register',
  );
});
