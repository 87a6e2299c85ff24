/** A shop whose statements all pass one helper: each bug is one entry, at its own line. */
import { cpSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackage, runWarm } from '../tests/installed-package.test-support.ts';
import { namesIn, shop } from './places.test-support.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-places-')));

beforeAll(() => {
  cpSync(shop, folder, { recursive: true });
  installPackage(folder, 'express', 'ioredis');
});
afterAll(() => rmSync(folder, { recursive: true }));

const printed = async (command: string): Promise<string> => (await runWarm(folder, command.split(' '))).out;
const listed = async (flags: string): Promise<string[]> =>
  namesIn(folder, await printed(`run ${flags} --scenario scenarios.mjs --workers 1 --no-shrink --json`));

test('races are placed above the helper, and ranked by their harm', async () => {
  const [worst, ...others] = await listed('races --until-covered');
  expect(worst).toBe('new count');
  expect(others.sort()).toEqual(['new book', 'new enter', 'new invite', 'new redeem', 'warning cancel']);

  expect(await printed('show')).toMatch(/reached by POST \/count\/\*, POST \/visit\/\*\n/);
  expect(await printed('show 1')).toMatch(/Cause: [^]*> 17 \| [^]*From the handler: .*server\.mjs:\d+ → /);
  expect(await printed('show 6')).toContain('B, by the same user');
});

test('a half-done request is a warning only if its repeat finishes it', async () =>
  expect(await listed('halves --until-covered')).toEqual(['new order', 'warning publish']));

test('a handler that never responds is the place', async () =>
  expect(await listed('hangs --seeds 1')).toEqual([expect.stringContaining("app.post('/forget/")]));
