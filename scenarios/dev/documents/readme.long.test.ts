/** The shop of `init services` fails as README.md shows, and holds with its fix. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { program, root, runNode } from '../../cli/installed-package.test-support.ts';
import { expectCaptures } from './captures.test-support.ts';
import { ampleTime, markedBlocks, projectOf } from './manual.test-support.ts';

const project = projectOf([], ['express', 'ioredis']);

test('the shop charges twice, until it sends an idempotency key', async () => {
  // `npm init -y` writes the same type.
  project.write('package.json', '{ "name": "mine", "version": "1.0.0", "type": "commonjs" }\n');
  project.write('.nvmrc', '20\n');
  rmSync(join(project.folder, 'stormglass.config.mjs'));
  await project.run('init services');
  const { code, out } = await project.run(`run --seeds 10 --workers 1 ${ampleTime}`);
  expectCaptures(['README.md'], 'npx stormglass run --seeds 10', out);
  expect(code).toBe(1);
  expect(out.trimEnd().split('\n').length).toBeLessThanOrEqual(45);

  const readme = readFileSync(join(root, 'README.md'), 'utf8');
  const shop = readFileSync(join(project.folder, 'stormglass/shop.ts'), 'utf8');
  project.write(
    'stormglass/shop.ts',
    shop.replace(/await fetch.*\n/, markedBlocks('fix', readme).get('shop.ts')!),
  );
  const [, replay] = /Replay: +npx stormglass (.*)/.exec(readme)!;
  // The process of `project.run` has loaded the shop before its fix.
  const runAnew = (command: string) => runNode(project.folder, [program, ...command.split(' ')]);
  expect(runAnew(replay!)).toMatchObject({ code: 0, out: expect.stringContaining('passes now') });
  expect(runAnew('run --seeds 10 --workers 1').out).toContain('Passed: 10 runs');
});
