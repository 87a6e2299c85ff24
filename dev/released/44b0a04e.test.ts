/** Files of release 0.9.0 still open. README.md in this folder says what each is. `npm test` builds first. */
import { expect, test } from 'vitest';
import { GroupClient, startReplica } from '../../core/host/index.ts';
import { freePorts } from '../bench/host/free-ports.ts';
import { releasedProject } from './project.test-support.ts';

const stormglass = releasedProject('44b0a04e');

const campaign = '--first 3 --seeds 2';
const onlyReplay = '--other-seeds 0 --no-what-if';

test.each([
  ['repros/varied.json', 'linearizable-register', '8fb3fd524702'],
  ['repros/script.json', 'card-exclusion', 'f8855bda979c'],
  ['repros/overlapping-crashes.json', 'majority-holds', '725e86d1c2c2'],
])('%s replays the same run, and violates %s', async (repro, property, hash) => {
  const { code, out } = await stormglass(`replay ${repro} ${onlyReplay}`);
  expect(out).toContain(`hash ${hash} as recorded.`);
  expect(out).toContain(`✗ ${property}`);
  expect(code).toBe(1);
});

test.each([
  ['e7372f704a6c', 'eac470447b3f'],
  ['4350839890d2', 'f8855bda979c'],
])('the repro of the known finding %s replays the same run, and is known', async (finding, hash) => {
  const { code, out } = await stormglass(`replay stormglass-known/${finding}.json --allow-known ${onlyReplay}`);
  expect(out).toContain(`hash ${hash} as recorded.`);
  expect(out).toContain('Known:');
  expect(code).toBe(0);
});

test('the repros of a sync engine differ, because replicas look at their states more often, and still fail', async () => {
  const whole = await stormglass(`replay repros/lost-edit.json ${onlyReplay}`);
  expect([whole.out, whole.code]).toEqual([expect.stringContaining('it still violates: converges'), 1]);
  const known = await stormglass(`replay stormglass-known/3392a8dfa0ae.json --allow-known ${onlyReplay}`);
  expect([known.out, known.code]).toEqual([expect.stringContaining('Known:'), 0]);
});

test('the result has its three findings and its hash', async () => {
  const { code, out } = await stormglass('report result.json');
  expect(out).toMatch(/✗ linearizable-register .* ✗ card-exclusion .* ✗ converges .* hash 157ee12d3982/);
  expect(code).toBe(1);
});

test('the findings of the same campaign are still known', async () => {
  const { code, out } = await stormglass(`run ${campaign} --no-shrink --workers 1 --json`);
  expect(JSON.parse(out)).toMatchObject({ findings: Array(3).fill({ status: 'known' }) });
  expect(code).toBe(0);
});

test('a replica starts from its folder, with all keys and its lock', async () => {
  const [port] = await freePorts(1);
  const peers = [`127.0.0.1:${port}`];
  const movedFrom = ['127.0.0.1:42911'];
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
