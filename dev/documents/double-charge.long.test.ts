/** The shop of `init services` fails as its recipe shows, and passes with its fix. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { program, runNode } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { chromiumPath, testBrowser, whySkipped } from '../../scenarios/engine/page/chromium.test-support.ts';
import { ampleTime, markedBlocks, projectOf, readPage, recipe } from './manual.test-support.ts';
import { expectPicture } from './pictures.test-support.ts';

const project = projectOf([recipe('double-charge')], ['express', 'ioredis']);
const browser = testBrowser();

test('the shop charges twice', async () => {
  // `npm init -y` writes the same type.
  project.write('package.json', '{ "name": "mine", "version": "1.0.0", "type": "commonjs" }\n');
  project.write('.nvmrc', '20\n');
  rmSync(join(project.folder, 'stormglass.config.mjs'));
  await project.run('init services');
  const { code, out } = await project.run(`run --seeds 10 --workers 1 ${ampleTime}`);
  project.expectPrinted('npx stormglass run --seeds 10', out);
  expect(code).toBe(1);
  expect(out.trimEnd().split('\n').length).toBeLessThanOrEqual(45);
});

describe.skipIf(chromiumPath() === null)(`the picture${whySkipped}`, () => {
  test('has the text of its page', async () => {
    expect(await project.run('show 1 --open')).toMatchObject({ code: 0 });
    await expectPicture(
      browser,
      'double-charge',
      join(project.folder, 'stormglass-out/finding-1.html'),
      1_100,
    );
  });
});

test('with an idempotency key, the repro and the ten seeds pass', () => {
  const page = readPage(recipe('double-charge'));
  const shop = readFileSync(join(project.folder, 'stormglass/shop.ts'), 'utf8');
  project.write(
    'stormglass/shop.ts',
    shop.replace(/await fetch.*\n/, markedBlocks('fix', page).get('shop.ts')!),
  );
  const [, replay] = /Replay: +npx stormglass (.*)/.exec(page)!;
  // The process of `project.run` has loaded the shop before its fix.
  const runAnew = (command: string) => runNode(project.folder, [program, ...command.split(' ')]);
  expect(runAnew(replay!)).toMatchObject({ code: 0, out: expect.stringContaining('passes now') });
  expect(runAnew('run --seeds 10 --workers 1').out).toContain('Passed: 10 runs');
});
