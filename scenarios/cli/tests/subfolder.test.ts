/** The commands find the project from a subfolder, and do there what they do in its own folder. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageWith } from '../../../dev/build/folders.ts';
import { installPackage, runCommand } from './installed-package.test-support.ts';

const files = {
  'stormglass.config.mjs': "export default { scenarios: 'tests/*.{mjs,ts}', out: 'results' };",
  'tests/loud.mjs': `import { property, scenario } from 'stormglass';
    export default scenario({
      name: 'loud', nodes: 1, durationMs: 100,
      process: ({ emit }) => ({ start: () => emit({ kind: 'hello' }), receive() {}, wake() {} }),
      properties: [property('silent', { start: () => 0, on: { hello: (_, __, fail) => fail('It spoke.') } })],
    });`,
  'src/loud/readme.txt': '',
  'other/.git/HEAD': '',
};

function newProject(): string {
  const project = packageWith(files);
  installPackage(project);
  return project;
}

test('run, replay, show and accept work from a subfolder', async () => {
  const project = newProject();
  const src = join(project, 'src');
  const ran = await runCommand(src, ['run', '--seeds', '1', '--no-shrink']);
  expect([ran.code, ran.err]).toEqual([1, expect.stringContaining('Your project is in ')]);
  const repro = JSON.parse(readFileSync(join(project, 'results/loud-1.json'), 'utf8')) as object;
  expect(repro).toMatchObject({ scenario: { file: 'tests/loud.mjs' } });

  const printed = /npx stormglass (replay \S+)/.exec(ran.out)?.[1]?.split(' ') ?? [];
  for (const words of [printed, ['replay', '../results/loud-1.json'], ['replay', 'loud', '--seed', '1']])
    expect(await runCommand(src, words)).toMatchObject({
      code: 1,
      out: expect.stringContaining('It spoke.'),
    });
  expect((await runCommand(src, ['show', '1'])).out).toContain('It spoke.');

  expect((await runCommand(src, ['accept'])).code).toBe(0);
  expect(existsSync(join(project, 'stormglass-known.yaml'))).toBe(true);
  const again = ['run', '--seeds', '1', '--scenario', '../tests/loud.mjs', '--out', 'here'];
  expect((await runCommand(src, again)).code).toBe(0);
  expect(existsSync(join(src, 'here/result.json'))).toBe(true);
  expect((await runCommand(src, ['report', 'here'])).code).toBe(0);
});

test('the search for a configuration ends at the top of a Git repository', async () => {
  expect((await runCommand(join(newProject(), 'other'), ['list', 'loud'])).err).toContain('UNKNOWN_SCENARIO');
});
