import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { loadConfig } from './config.ts';

const top = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-patterns-')));
afterAll(() => rmSync(top, { recursive: true }));

let projects = 0;

async function filesOf(scenarios: string | readonly string[]): Promise<string[]> {
  projects += 1;
  const project = join(top, String(projects), 'project');
  const files = ['a/one.mjs', 'a/two.ts', 'a/b/deep.mjs', 'node_modules/p/x.mjs', '.ci/night.mjs'];
  for (const file of [...files, '../beside/far.mjs', '../beside/node_modules/p/x.mjs']) {
    mkdirSync(dirname(join(project, file)), { recursive: true });
    writeFileSync(join(project, file), '');
  }
  symlinkSync(join(project, 'a/b'), join(project, 'link'), 'dir');
  writeFileSync(join(project, 'stormglass.config.cjs'), `module.exports = ${JSON.stringify({ scenarios })};`);
  return (await loadConfig(project)).files.map((file) => slashed(relative(project, file)));
}

test.each<[string | string[], string[]]>([
  ['a/*.{mjs,ts}', ['a/one.mjs', 'a/two.ts']],
  ['a/{one,two}.{js,mjs,ts}', ['a/one.mjs', 'a/two.ts']],
  ['a/one{.js,.mjs}', ['a/one.mjs']],
  ['{a,link}/{one,deep}.mjs', ['a/one.mjs', 'a/b/deep.mjs']],
  ['**/*.mjs', ['a/b/deep.mjs', 'a/one.mjs']],
  ['../beside/**/*.mjs', ['../beside/far.mjs']],
  ['./../beside/**/*.mjs', ['../beside/far.mjs']],
  ['.ci/*.mjs', ['.ci/night.mjs']],
  ['node_modules/p/*.mjs', ['node_modules/p/x.mjs']],
  ['a/!(one).*', ['a/two.ts']],
  [
    ['./a/t?o.ts', 'a/*', '!a/one.*', 'link/*'],
    ['a/two.ts', 'a/b/deep.mjs'],
  ],
])('the patterns %j name their files', async (patterns, files) => {
  expect(await filesOf(patterns)).toEqual(files);
});

test.each<[string | string[], RegExp]>([
  [['a/*.mjs', 'b/*.mjs'], /"b\/\*\.mjs" of .* matches no file/],
  [['a/*.mjs', '!a/won.mjs'], /"!a\/won\.mjs" of .* matches no file/],
  [['a/*.mjs', 'a/*.ts', '!a/two.*'], /"a\/\*\.ts" of .* matches only files that/],
  ['!a/one.mjs', /only excludes files/],
  ['a/{one,tow}.*', /includes "a\/tow\.\*", which matches no file/],
  ['a/{one.mjs,b/{deep,dep}.mjs}', /includes "a\/b\/dep\.mjs"/],
  ['{a,c}/*.{mjs,ts}', /includes "c\//],
  ['a', /matches no file/],
  ['', /scenarios: /],
  [[], /scenarios: /],
])('the patterns %j are refused', async (patterns, message) => {
  await expect(filesOf(patterns)).rejects.toThrow(message);
});

test('without a configuration, the scenarios are those in the folder stormglass', async () => {
  const project = join(top, 'usual');
  mkdirSync(join(project, 'stormglass'), { recursive: true });
  for (const name of ['b.scenario.ts', 'a.scenario.mjs', 'client.ts', 'a.scenario.md', 'a.scenario.d.ts'])
    writeFileSync(join(project, 'stormglass', name), '');
  const { files } = await loadConfig(project);
  expect(files.map((file) => slashed(relative(project, file)))).toEqual([
    'stormglass/a.scenario.mjs',
    'stormglass/b.scenario.ts',
  ]);
});
