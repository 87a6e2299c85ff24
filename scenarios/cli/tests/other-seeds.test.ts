/**
 * A repro that holds after a change of the code: is the violation gone, or only hidden? `npm test` builds
 * first.
 */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runWarm } from './installed-package.test-support.ts';
import type { Ran } from './installed-package.test-support.ts';
import { failingSeed, ticketsFolder } from './tickets.test-support.ts';

let folder = '';
const stormglass = (...words: readonly string[]): Promise<Ran> => runWarm(folder, words);
const whole = `stormglass-out/tickets-${failingSeed}.json`;
const shrunk = `stormglass-out/tickets-${failingSeed}.shrunk.json`;
const replay = (repro: string, version: string, ...more: readonly string[]): Promise<Ran> =>
  stormglass('replay', repro, '--scenario', version, ...more);
/** Text without its line breaks. */
const flat = (text: string): string => text.replaceAll(/\s+/g, ' ');

beforeAll(async () => {
  folder = ticketsFolder();
  await stormglass(
    'run',
    '--scenario',
    'twice.mjs',
    '--seed',
    String(failingSeed),
    '--workers',
    '1',
    '--no-shrink',
  );
  await stormglass('shrink', whole);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('a mended bug shows in none of the runs with other seeds', async () => {
  const { otherSeeds } = JSON.parse(readFileSync(join(folder, shrunk), 'utf8')) as {
    readonly otherSeeds: { readonly runs: number; readonly violated: number };
  };
  // The count ends at ten failures, which are enough to show that other seeds can tell a fix.
  expect(otherSeeds.violated).toBe(10);
  expect(otherSeeds.runs).toBeLessThan(100);
  const { code, out } = await replay(shrunk, 'mended.mjs');
  expect(flat(out)).toContain(
    `it passes now (the runs diverge within the first 1,000 events). The whole run of seed ${failingSeed}, in which the violation was found, passes, too. None of 200 runs with other random choices violates sold-once; before the change, 10 of ${otherSeeds.runs} did.`,
  );
  expect(code).toBe(0);
});

test('a bug that only has another timing is hidden, and the command that is named shows it', async () => {
  const { code, out } = await replay(shrunk, 'moved.mjs');
  expect(flat(out)).toMatch(
    /The violation is hidden, not fixed: \d+ of 200 runs with other random choices still violate sold-once; before the change, 10 of \d+ did\./,
  );
  expect(code).toBe(1);
  const [, command] = /See one: +npx stormglass (.*)/.exec(out)!;
  const shown = await stormglass(...command!.split(' '));
  expect(shown.code).toBe(1);
  expect(shown.out).toContain('✗ sold-once');
  expect(shown.out).toMatch(/Replay: +npx stormglass replay \S+ --seed \d+/);
});

test('a repro that was not shrunk has no earlier count', async () => {
  const { code, out } = await replay(whole, 'mended.mjs');
  expect(flat(out)).toContain('None of 200 runs with other random choices violates sold-once.');
  expect(code).toBe(0);
});

test('--other-seeds says how many are tried; 0 tries none', async () => {
  expect((await replay(shrunk, 'moved.mjs', '--other-seeds', '5')).out).toContain(' of 5 runs');
  const none = await replay(shrunk, 'moved.mjs', '--other-seeds', '0');
  expect(none.code).toBe(0);
  expect(none.out).not.toContain('random choices');
  expect((await replay(shrunk, 'moved.mjs', '--other-seeds', 'all')).err).toContain('BAD_SEEDS');
});
