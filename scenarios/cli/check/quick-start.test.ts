/** `check` starts from cached code, in a copy of the package that has a cache of its own. */
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { wrong } from './check.test-support.ts';
import { root, runNode } from '../tests/installed-package.test-support.ts';

let folder = '';
const cache = (): string => join(folder, 'node_modules/.cache/stormglass');
/** The folder also has Node's own compile cache. */
const cachedCode = (): string[] => globSync(join(cache(), '*.code'));

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-quick-'));
  mkdirSync(join(folder, 'node_modules'));
  for (const name of readdirSync(join(root, 'node_modules')).filter((one) => !one.startsWith('.')))
    symlinkSync(join(root, 'node_modules', name), join(folder, 'node_modules', name));
  cpSync(join(root, 'dist'), join(folder, 'dist'), {
    recursive: true,
    filter: (path) => !/\.(map|ts)$/.test(path),
  });
  cpSync(join(root, 'package.json'), join(folder, 'package.json'));
  writeFileSync(join(folder, 'wrong.edn'), wrong);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function check(...words: string[]) {
  const ran = runNode(folder, ['dist/scenarios/cli/main.js', 'check', ...words]);
  return { ...ran, out: ran.out.replace(/^ {2}cost .*$/m, '') };
}

test('check prints the same from the modules, and with a cache that is empty, full, damaged or blocked', () => {
  const fromModules = check('wrong.edn', '--debug');
  expect([fromModules.code, cachedCode()]).toEqual([1, []]);

  expect(check('wrong.edn')).toEqual(fromModules);
  const [file = ''] = cachedCode();
  const written = readFileSync(file);
  expect(check('wrong.edn')).toEqual(fromModules);
  expect(readFileSync(file).equals(written)).toBe(true);

  writeFileSync(file, written.subarray(0, written.length >>> 1));
  expect(check('wrong.edn')).toEqual(fromModules);
  expect(readFileSync(file).length).toBeGreaterThan(written.length >>> 1);

  rmSync(cache(), { recursive: true });
  writeFileSync(cache(), 'a file in the place of the folder');
  expect(check('wrong.edn')).toEqual(fromModules);
});

test('the cached command refuses bad arguments as the modules do', () => {
  const refused = check('wrong.edn', '--modle', 'kv');
  expect([refused.code, refused.err]).toEqual([2, expect.stringContaining('modle')]);
});
