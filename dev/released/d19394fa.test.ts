/** Files of release 0.6.0 still open. README.md in this folder says what each is. `npm test` builds first. */
import { expect, test } from 'vitest';
import { releasedProject } from './project.test-support.ts';

const stormglass = releasedProject('d19394fa', '@electric-sql');
const inClub = releasedProject('d19394fa/club', '@electric-sql');
const withWrongLines = releasedProject('d19394fa/wrong-lines');

test.each([
  ['bursts', 'dc29d45a49ae'],
  ['own-work', 'a2422d8e7c39'],
  ['race', 'bcd44bbc25ab'],
  ['redeliveries', 'ebdddbdeac73'],
  ['stale-reads', '8eabe6e9697f'],
  ['start-ups', '88da9835995b'],
])('the repro of the kind %s replays the same run', async (kind, hash) => {
  const { code, out } = await stormglass(`replay repros/${kind}.json`);
  expect(out).toContain(`hash ${hash} as recorded.`);
  expect(code).toBe(1);
});

// Node 26 opens and closes connections in other steps than Node 20, so these runs have another hash.
test.each([
  ['half-done', 'half-done.mjs:6'],
  ['other-users', 'other-users.mjs:12'],
  ['timers', 'timers.mjs:8'],
])('the repro of the kind %s still shows its finding', async (kind, place) => {
  const { code, out } = await stormglass(`replay repros/${kind}.json`);
  expect(out).toMatch(new RegExp(`still violates: atomic-calls .* ${kind}, seed 1, at ${place}`));
  expect(code).toBe(1);
});

test('the result has its findings and its hash', async () => {
  const { code, out } = await stormglass('report result.json');
  expect(out).toMatch(/redeliveries.mjs:8 .* race.mjs:7 .* hash 3fadd51ae684/);
  expect(code).toBe(1);
});

test('known findings are still known, and the recording is signed anew', async () => {
  const { code, out } = await stormglass('run race redeliveries --scenario scenarios.mjs --seeds 1 --workers 1 --json');
  expect(JSON.parse(out)).toMatchObject({ findings: [{ status: 'known' }, { status: 'known' }] });
  expect(code).toBe(0);
});

test('a failed cas of its EDN has still compared, unless it has an error', async () => {
  const { code, out } = await stormglass('check failed-cas.edn');
  expect(out).toContain('Process 0’s “cas 1 to 2” returned “not done”');
  expect(code).toBe(1);
});

test('the project of init app loads', async () => {
  const { code, out } = await inClub('list');
  expect(out).toContain('club');
  expect(code).toBe(0);
});

test('repros and known findings with wrong lines of TypeScript still work, and can be upgraded', async () => {
  // The first names a timer by its wrong line. The second must go past a crash with such a line.
  expect((await withWrongLines('replay stormglass-known/349360456094.json')).out).toMatch(/still violates: atomic-calls .* writes at timers.ts:13/);
  expect((await withWrongLines('replay stormglass-known/37b3d8dd9b36.json')).out).toMatch(/still violates: process-alive .* Error: nobody listens/);
  const { code, out } = await withWrongLines('run race crashes --scenario scenarios.mjs --seeds 1 --workers 1');
  expect(out).toMatch(/known race.ts:10 .* known crashes.ts:13 .* known crashes.ts:7 /);
  expect(code).toBe(0);
  expect((await withWrongLines('accept --upgrade')).out).toContain('Upgraded 4 findings');
  expect((await withWrongLines('accept --upgrade')).out).toContain('No entry can be upgraded');
});
