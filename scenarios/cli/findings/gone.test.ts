/** `accept` removes a known finding only if it is fixed. `npm test` builds first. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from '../tests/installed-package.test-support.ts';
import { failingSeed, ticketsFolder } from '../tests/tickets.test-support.ts';

test('a repro that passes is gone only with all timings, and in the same epoch', async () => {
  const folder = ticketsFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const stormglass = (line: string) => runCommand(folder, line.split(' '));
  const stateWith = async (version: string): Promise<unknown> => {
    const { out } = await stormglass(`run --scenario ${version} --seed 1 --workers 1 --json`);
    return (JSON.parse(out) as { unseen: { state: string }[] }).unseen.map(({ state }) => state);
  };
  await stormglass(`run --scenario twice.mjs --seed ${failingSeed} --workers 1`);
  await stormglass('accept');
  const path = join(folder, 'stormglass-known', readdirSync(join(folder, 'stormglass-known'))[0]!);
  expect((await stormglass(`replay ${path} --scenario moved.mjs --other-seeds 0`)).out).toContain(
    'passes now',
  );

  expect(await stateWith('moved.mjs')).toEqual(['still-fails']);
  expect(await stateWith('mended.mjs')).toEqual(['gone']);
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), seedEpoch: 12 }));
  expect(await stateWith('mended.mjs')).toEqual(['not-seen']);
  expect((await stormglass('accept')).out).toContain('nothing was written');
});
