/** Files of release 0.10.0 still open. README.md in this folder says what each is. `npm test` builds first. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { GroupClient, startReplica } from '../../core/host/index.ts';
import { freePorts } from '../bench/host/free-ports.ts';
import { releasedProject } from './project.test-support.ts';

const stormglass = releasedProject('508059ed');
/** A copy whose known findings a test replaces. */
const asOfRelease9 = releasedProject('508059ed');

const campaign = 'core lock tab --seeds 2';
const onlyReplay = '--other-seeds 0 --no-what-if';

// Later releases may hash the same events in another way, so these compare only the violation.
test.each([
  ['repros/core.json', 'linearizable-register', 'c1’s “get k0” returned 10, though it began 150 ms after'],
  ['repros/rounds.json', 'no-ticket-twice', 'Ticket 21 was issued twice.'],
  ['stormglass-known/3b9332b41a86.json', 'card-progress', 'Nobody worked in the lock from 0.311 s to 20.412 s'],
  ['repros/tab.json', 'converges', 'The edit op1005, which client-2 made at 1.307 s before a restart, is missing'],
])('%s replays to the same violation of %s', async (repro, property, message) => {
  const { code, out } = await stormglass(`replay ${repro} ${onlyReplay}`);
  expect(out).toContain(`✗ ${property}`);
  expect(out).toContain(message);
  expect(code).toBe(1);
});

test.each(['e2d8f4a66a3b', '790997dbdb1c', '3b9332b41a86'])(
  'the repro of the known finding %s still fails, and is known',
  async (finding) => {
    const { code, out } = await stormglass(`replay stormglass-known/${finding}.json --allow-known ${onlyReplay}`);
    expect(out).toContain('Known:');
    expect(code).toBe(0);
  },
);

const whyGone = 'an fsync of a new file also makes its name and its new folders durable on the default disk';

test('the repro of a lost folder passes, and says why', async () => {
  const { code, out } = await stormglass(`replay stormglass-known/2d46d5ceb005.json ${onlyReplay}`);
  expect(out).toContain('This proves no fix: in the recorded run, a power cut has removed a synced file');
  expect(out).toContain(whyGone);
  expect(code).toBe(0);
});

test('a lost folder on the strict disk fails again, also if its run has ignored another finding', async () => {
  const repro = JSON.parse(readFileSync(stormglass.pathOf('stormglass-known/2d46d5ceb005.json'), 'utf8'));
  repro.plan.world.disk.reordersNames = true;
  repro.plan.ignore = ['another finding'];
  writeFileSync(stormglass.pathOf('strict.json'), JSON.stringify(repro));
  const { code, out } = await stormglass(`replay strict.json ${onlyReplay}`);
  expect(out).toContain('lost-folder violated again');
  expect(code).toBe(1);
});

test('an entry of 0.9.0 for the consequence of a lost folder still covers it', async () => {
  const repro = JSON.parse(readFileSync(asOfRelease9.pathOf('stormglass-known/2d46d5ceb005.json'), 'utf8'));
  const { consequence, message, at, seq, evidence } = repro.violation;
  repro.plan.world.disk.reordersNames = true;
  const stored = { ...repro, version: '0.9.0', violation: { ...consequence, message, at, seq, evidence } };
  writeFileSync(asOfRelease9.pathOf('stormglass-known/0123456789ab.json'), JSON.stringify(stored));
  const entry = { check: consequence.property, scenario: 'folders', fingerprints: ['0123456789ab'], fingerprintFormat: 2 };
  writeFileSync(asOfRelease9.pathOf('stormglass-known.yaml'), JSON.stringify({ findings: [entry] }));
  const { code, out } = await asOfRelease9(`replay stormglass-known/0123456789ab.json --allow-known ${onlyReplay}`);
  expect(out).toMatch(/✗ lost-folder .* Known:/);
  expect(code).toBe(0);
});

test('the known lost folder is kept although it is not seen, and one warning names the folders', async () => {
  const { code, out } = await stormglass('run folders --seeds 2 --workers 1');
  expect(out).toMatch(new RegExp(`Not seen in this run.* lost-folder: .* ${whyGone}`));
  expect(out.match(/relies on its file system: [^.]*/g)).toEqual([
    'relies on its file system: it syncs new files, but not the folders /app and /app/data',
  ]);
  expect(code).toBe(0);
});

test('the result has its three findings and its hash', async () => {
  const { code, out } = await stormglass('report result.json');
  for (const property of ['converges', 'linearizable-register', 'card-progress'])
    expect(out).toContain(`✗ ${property}`);
  expect(out).toContain('hash ba1a4bb53b81');
  expect(code).toBe(1);
});

test('the findings of the same campaign are still known', async () => {
  const { code, out } = await stormglass(`run ${campaign} --no-shrink --workers 1 --json`);
  expect(JSON.parse(out)).toMatchObject({ findings: Array(3).fill({ status: 'known' }) });
  expect(code).toBe(0);
});

test('a replica starts from its folder of format 4, with all keys, its barriers and its lock', async () => {
  const [port] = await freePorts(1);
  const peers = [`127.0.0.1:${port}`];
  const movedFrom = ['127.0.0.1:42917'];
  const replica = await startReplica({ id: 0, peers, movedFrom, folder: stormglass.pathOf('replica-folder') });
  const client = new GroupClient({ peers });
  try {
    const { entries } = await client.list('');
    expect(Object.fromEntries(entries.map(({ key, value, version }) => [key, [value, version]]))).toEqual({
      ...Object.fromEntries(Array.from({ length: 12 }, (_, n) => [`k${n + 1}`, [n + 1, n + 10]])),
      'workers/a': ['before', 3],
    });
    expect(await client.barriers()).toMatchObject([
      { name: 'dawn', participants: ['worker-1'] },
      { name: 'dusk', participants: ['worker-1'] },
    ]);
    expect(await client.leader('door')).toEqual({ name: 'h1', token: 27 });
  } finally {
    client.close();
    await replica.stop();
  }
});
