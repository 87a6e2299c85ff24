/** Files of release 0.8.0 still open. README.md in this folder says what each is. `npm test` builds first. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { GroupClient, startReplica } from '../../core/host/index.ts';
import { freePorts } from '../bench/host/free-ports.ts';
import { releasedProject } from './project.test-support.ts';

const stormglass = releasedProject('d1f40e22');
const inRaft = releasedProject('d1f40e22/raft');
/** A copy whose known findings the tests change. */
const accepting = releasedProject('d1f40e22');

const card = '--scenario card.mjs --seeds 4 --no-shrink';
const onlyReplay = '--other-seeds 0 --no-what-if';

test.each([
  ['repros/mistake.json', 'card-exclusion', '449989cdc1cf'],
  ['repros/limit.json', 'card-limits', 'cc9461884cea'],
  ['repros/explored.json', 'usual-order', '403f1fa9793a'],
])('%s replays the same run, and violates %s', async (repro, property, hash) => {
  const { code, out } = await stormglass(`replay ${repro} ${onlyReplay}`);
  expect(out).toContain(`hash ${hash} as recorded.`);
  expect(out).toContain(`✗ ${property}`);
  expect(code).toBe(1);
});

test("the repro of a planted bug gives another run on today's core, and breaks its rule with another timing", async () => {
  // About one timing in a hundred shows this bug, and each change of the core moves those.
  const { code, out } = await stormglass('replay repros/planted.json --other-seeds 300');
  expect(out).toMatch(/Stormglass changed since the repro was made.* still violates? committed-durable/);
  expect(code).toBe(1);
});

test('the result has its card, its finding and its hash', async () => {
  const { code, out } = await stormglass('report result.json');
  expect(out).toMatch(/long pauses MISTAKE 1\/1 .* limit 1\/1 .* card-exclusion .* hash 1a72b4a0ae07/);
  expect(code).toBe(1);
});

test('a result that reports only one of two rules keeps all its failing seeds', async () => {
  const { code, out } = await stormglass('report result-two-rules.json');
  expect(out).toMatch(/in 6 seeds: 1, 2, 3, 4, 5, 6 .* Too low\. .* in 6 of 6 runs.* 75b0c72b9090/);
  expect(code).toBe(1);
});

test('the known finding of a card is still known', async () => {
  const { code, out } = await stormglass(`run ${card} --workers 1 --json`);
  expect(JSON.parse(out)).toMatchObject({ findings: [{ status: 'known' }] });
  expect(code).toBe(0);
});

test('the repro of a second run replays the same run', async () => {
  const { code, out } = await inRaft(`replay second-run.json ${onlyReplay}`);
  expect(out).toContain('hash 67b98695f477 as recorded.');
  expect(out).toContain('✗ state-machine-safety');
  expect(code).toBe(1);
});

test('the repro of the known finding of a Raft replays the same run, and is known', async () => {
  const { code, out } = await inRaft(`replay stormglass-known/04188dd974c6.json --allow-known ${onlyReplay}`);
  expect(out).toContain('hash 3a3bfdc43c77 as recorded.');
  expect(out).toContain('Known:');
  expect(code).toBe(0);
});

test('two rules of one property are two findings, and the same seeds pass once both are accepted', async () => {
  const run = 'run --scenario two-rules.mjs --seeds 6 --no-shrink --workers 1';
  expect((await accepting(`${run} --reporter terminal,junit`)).out).toContain('2 kinds of violation in 6 of 6 runs');
  expect(readFileSync(accepting.pathOf('stormglass-out/junit.xml'), 'utf8')).toMatch(/name="in-range: too-/);
  await accepting('accept 1');
  expect(await accepting(run)).toMatchObject({ code: 1, out: expect.stringContaining('1 kind of violation') });
  await accepting('accept');
  expect((await accepting(run)).code).toBe(0);
});

test('two lines of a protocol that throw are two findings, so the same seeds pass after accept', async () => {
  const throwing = readFileSync(accepting.pathOf('two-rules.mjs'), 'utf8').replace(
    /start: .*/,
    `start() {\n ports.emit({ kind: 'worked' });\n if (ports.random.below(2) === 0) throw new Error('low');\n throw new Error('high');\n },`,
  );
  writeFileSync(accepting.pathOf('two-errors.mjs'), throwing.replace('[inRange]', '[]'));
  const run = 'run --scenario two-errors.mjs --seeds 6 --no-shrink --workers 1';
  expect((await accepting(run)).code).toBe(1);
  expect((await accepting('accept')).out).toContain('Added 2 findings');
  expect((await accepting(run)).code).toBe(0);
});

test('a replica starts from its folder, with all keys and its lock', async () => {
  const [port] = await freePorts(1);
  const peers = [`127.0.0.1:${port}`];
  const movedFrom = ['127.0.0.1:42837'];
  const replica = await startReplica({ id: 0, peers, movedFrom, folder: stormglass.pathOf('replica-folder') });
  const client = new GroupClient({ peers });
  try {
    const { entries } = await client.list('');
    expect(Object.fromEntries(entries.map(({ key, value, version }) => [key, [value, version]]))).toEqual({
      ...Object.fromEntries(Array.from({ length: 18 }, (_, n) => [`k${n + 1}`, [n + 1, n + 4]])),
      'workers/a': ['before', 3],
    });
    expect(await client.leader('door')).toEqual({ name: 'keeper', token: 22 });
  } finally {
    client.close();
    await replica.stop();
  }
});
