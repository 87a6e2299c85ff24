/**
 * Files of release 0.5.0 still open. README.md in this folder says what each is. No test relies on what a
 * seed tries today. `npm test` builds first.
 */
import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hideKnownFindings, releasedProject } from './project.test-support.ts';

const stormglass = releasedProject('cacb7e0e');

// Node 26 opens and closes connections in other steps than Node 20, so three runs have another hash.
test.each([
  ['a race with a hold', 'stormglass-known/bab72c0b6ad0.json', 'Same run: 95 events, hash bbc795b28188 as recorded.', 'POST /names/*/* at once both get 201'],
  ['a race at a limit', 'stormglass-known/0c7b305767cb.json', 'still violates: atomic-calls', 'POST /shows/* at once both get 201'],
  ['a race for a generated id', 'trials-1-1096af.json', 'still violates: atomic-calls', 'POST /coupons/*/redeem at once both get 200'],
  ['a race of openApi()', 'stormglass-known/1ab3cc90af83.json', 'still violates: atomic-calls', 'POST /coupons/{id}/redeem at once both get 200'],
  ['a fault sweep with stages', 'stages-2.json', 'Same run: 96 events, hash 716e562fcd7c as recorded.', 'api died of an unhandled rejection'],
])('the repro of %s replays', async (_, repro, run, message) => {
  const { code, out } = await stormglass(`replay ${repro}`);
  expect(out).toContain(run);
  expect(out).toContain(message);
  expect(code).toBe(1);
});

test('the repro of a half-done request that a repeat finishes is a warning now', async () => {
  const { code, out } = await stormglass('replay stormglass-known/f96888092ab8.json --other-seeds 0');
  expect(out).toMatch(/warning: atomic-calls .* POST \/orders\/\* makes only some of its writes.* a repeat finishes it/);
  expect(code).toBe(0);
});

test('the report of an unfinished campaign says how many runs are left', async () => {
  const { code, out } = await stormglass('report result.json');
  expect(out).toContain('No failure so far: 2 runs');
  expect(out).toContain('19 of 20 race and fault tests are left. To try the rest, which takes 3 more runs');
  expect(out).toContain('hash 7a63493580bc');
  expect(code).toBe(0);
  expect((await stormglass('report result.json --verbose')).out).toContain(
    'Tested 1 of 1 pair of operations for races. That took 10 trials',
  );
});

test('the report of a campaign with an idle baseline run says why it ended', async () => {
  const { code, out } = await stormglass('report result-idle.json');
  expect(out).toContain('no call succeeded, not even in the baseline run');
  expect(out).toContain('1 of 3 runs done');
  expect(code).toBe(4);
});

test('a cleaned recording replays, with its password, its token, its id and its variable', async () => {
  // The run would first replay the repro of each known finding. The next test covers that.
  hideKnownFindings(stormglass);
  const { code, out } = await stormglass('run --scenario recording.mjs --seeds 1 --workers 1 --verbose');
  expect(out).toContain('4 of 4 operations work');
  expect(code).toBe(0);
});

test('known findings are still known', async () => {
  const { code, out } = await stormglass('run trials crash --scenario scenarios.mjs --until-covered --workers 1 --json');
  const { findings } = JSON.parse(out) as { findings: { status: string; places: { file: string; line: number }[] }[] };
  const failures = findings.filter(({ status }) => status !== 'warning');
  expect(failures.map(({ status, places: [place] }) => `${status} ${place?.file}:${place?.line}`).sort()).toEqual([
    'known api.mjs:13',
    'known api.mjs:35',
    'known api.mjs:7',
    'known bell.mjs:5',
  ]);
  expect(code).toBe(0);
});

/** In 0.5.0, two mistakes could share a fingerprint. This entry has those of two, and the repro of the first. */
const shared = `findings:
  # Ticket 7.
  - check: atomic-calls
    scenario: trials
    fingerprints: [ bab72c0b6ad0, 196c275b07ec, 0c7b305767cb, 8cc490a86ac6 ] # Both.
`;

async function statusOf(repro: string): Promise<string> {
  const { code, out } = await stormglass(`replay ${repro} --allow-known --other-seeds 0`);
  return `${code === 0 ? 'known' : 'new'}${out.includes('has outdated fingerprints') ? ', with a warning' : ''}`;
}

test('an old entry covers only the finding of its repro, warns if that is missing, and accept upgrades it', async () => {
  const [file, repro] = [stormglass.pathOf('stormglass-known.yaml'), stormglass.pathOf('stormglass-known/bab72c0b6ad0.json')];
  writeFileSync(file, shared);
  renameSync(repro, stormglass.pathOf('own.json'));
  const other = 'stormglass-known/0c7b305767cb.json';
  expect(await statusOf(other)).toBe('new, with a warning');

  cpSync(stormglass.pathOf('own.json'), repro);
  expect(await statusOf(other)).toBe('new');
  expect((await stormglass('accept --upgrade')).out).toContain('Upgraded 1 finding');
  expect(readFileSync(file, 'utf8')).toMatch(/# Ticket 7\.[^]*# Both\.\s+fingerprintFormat: 2/);
  expect([await statusOf('own.json'), await statusOf(other)]).toEqual(['known', 'new']);
});
