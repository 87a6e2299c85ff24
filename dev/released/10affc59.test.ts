/**
 * Files of release 0.7.0 still open. README.md in this folder says what each is. The tests compare hashes and
 * ids, because a later release may reword a message. `npm test` builds first.
 */
import { expect, test } from 'vitest';
import { hideKnownFindings, releasedProject } from './project.test-support.ts';

const stormglass = releasedProject('10affc59');
const inRaft = releasedProject('10affc59/raft');
const inClub = releasedProject('10affc59/club', '@electric-sql');

const oneSeed = '--scenario scenarios.mjs --seeds 1 --workers 1 --no-shrink';
const onlyReplay = '--other-seeds 0 --no-what-if';

test.each([
  ['repros/two-hosts.json', 'lock-exclusion', 'ea034c68f260'],
  ['repros/stale-read.json', 'linearizable-cas-register', '0fc09034e826'],
  ['repros/varied.json', 'fencing-monotonic', 'f5c7cdbda537'],
])('%s replays the same run, and violates %s', async (repro, property, hash) => {
  const { code, out } = await stormglass(`replay ${repro} ${onlyReplay}`);
  expect(out).toContain(`hash ${hash} as recorded.`);
  expect(out).toContain(`✗ ${property}`);
  expect(code).toBe(1);
});

test('a repro still goes past the finding that it ignores by a message of its release', async () => {
  const { code, out } = await stormglass(`replay repros/ignoring.json ${onlyReplay}`);
  expect(out).toContain('hash ce7f2b6cde6c as recorded.');
  expect(out).toContain('the later mistake');
  expect(code).toBe(1);
});

test('a repro still ignores a history by the words that its release had for it', async () => {
  const { code, out } = await stormglass(`replay repros/ignoring-history.json ${onlyReplay}`);
  expect(out).toContain('hash 0fc09034e826 as recorded.');
  expect(out).toContain('✗ last-check');
  expect(out).not.toContain('linearizable-cas-register');
  expect(code).toBe(1);
});

test('the result has its findings and its hash', async () => {
  const { code, out } = await stormglass('report result.json');
  expect(out).toMatch(/box.mjs:7 .* worker.mjs:10 .* linearizable-cas-register .* hash 62bd76d90b91/);
  expect(code).toBe(1);
});

test('known findings are still known', async () => {
  const { code, out } = await stormglass(`run one-host two-hosts stale-read ${oneSeed} --json`);
  expect(JSON.parse(out)).toMatchObject({ findings: [{ status: 'known' }, { status: 'known' }, { status: 'known' }] });
  expect(code).toBe(0);
});

test.each([
  ['ffa458a4efa2', '68f99a3b310b'],
  ['80a5df11f14b', '0379a51a6182'],
  ['6e71dc038f69', 'fb83ffad43d6'],
])('the repro of the known finding %s replays the same run, and is known', async (fingerprint, hash) => {
  const { code, out } = await stormglass(`replay stormglass-known/${fingerprint}.json --allow-known ${onlyReplay}`);
  expect(out).toContain(`hash ${hash} as recorded.`);
  expect(out).toContain('Known:');
  expect(code).toBe(0);
});

test('the repro of a Raft with notes replays the same run', async () => {
  const { code, out } = await inRaft(`replay my-raft-1.shrunk.json ${onlyReplay}`);
  expect(out).toContain('hash 3b9e85309f4a as recorded.');
  expect(out).toContain('✗ leader-completeness');
  expect(code).toBe(1);
});

test('the known finding of that Raft is still known, although it points to another line today', async () => {
  const { code, out } = await inRaft('run --seeds 2 --workers 1 --no-shrink --json');
  expect(JSON.parse(out)).toMatchObject({ findings: [{ status: 'known' }] });
  expect(code).toBe(0);
});

test('accepted anew in seed 1, that finding is known in seed 2, which shows it at another line', async () => {
  hideKnownFindings(inRaft);
  expect((await inRaft('run --seed 1 --workers 1 --no-shrink')).out).toContain('raft.ts:96');
  await inRaft('accept');
  const { code, out } = await inRaft('run --seed 2 --workers 1 --no-shrink --json');
  expect(JSON.parse(out)).toMatchObject({ findings: [{ status: 'known', places: [{ line: 78 }] }] });
  expect(code).toBe(0);
});

test('the project of init app loads', async () => {
  const { code, out } = await inClub('list');
  expect(out).toContain('club');
  expect(code).toBe(0);
});
