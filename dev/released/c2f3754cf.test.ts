/** Files of release 0.11.0 still open. README.md in this folder says what each is. `npm test` builds first. */
import { cpSync, readdirSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { GroupClient } from '../../core/host/index.ts';
import { Started } from '../../scenarios/cli/group/started.test-support.ts';
import { freePorts } from '../bench/host/free-ports.ts';
import { releasedProject } from './project.test-support.ts';

const stormglass = releasedProject('c2f3754cf', 'fast-check');
const resultHash = 'd5e50e226064';
const onlyReplay = '--other-seeds 0 --no-what-if';

// Later releases may hash the same events in another way, so these compare only the violation.
test.each([
  ['repros/ledger.json', 'moneyIsConserved', 'has broken the invariant moneyIsConserved'],
  ['repros/shard.json', 'moneyIsConserved-in-a', 'transfer({"from":"ada","to":"ada","amount":5}) has broken'],
  ['repros/rules.json', 'acks-are-durable', 'The vote for term 1 is not durable yet.'],
])('%s replays to the same violation of %s', async (repro, property, message) => {
  const { code, out } = await stormglass(`replay ${repro} ${onlyReplay}`);
  expect(out).toContain(`✗ ${property}`);
  expect(out).toContain(message);
  expect(code).toBe(1);
});

test.each(readdirSync(new URL('c2f3754cf/stormglass-known', import.meta.url)))(
  'the repro %s of a known finding still fails, and is known',
  async (repro) => {
    const { code, out } = await stormglass(`replay stormglass-known/${repro} --allow-known ${onlyReplay}`);
    expect(out).toContain('Known:');
    expect(code).toBe(0);
  },
);

test('the result has its three findings and its hash', async () => {
  const { code, out } = await stormglass('report result.json');
  for (const property of ['moneyIsConserved', 'moneyIsConserved-in-a', 'acks-are-durable'])
    expect(out).toContain(`✗ ${property} `);
  expect(out).toContain(`hash ${resultHash}`);
  expect(code).toBe(1);
});

test('the findings of the same campaign are still known', async () => {
  // Each call of `shard` hits its bug, so 0.11.0 also ends this campaign as one that has tested too little.
  const { out } = await stormglass('run --seeds 1 --no-shrink --json');
  expect(JSON.parse(out)).toMatchObject({ findings: Array(3).fill({ status: 'known' }) });
});

/** The snapshot has the first voucher. The log has only the command that issued the second. */
const vouchers = [
  { key: 'voucher/02tot2', value: { amount: 20, issuedAt: 1799539222548, tags: ['gift', null] } },
  { key: 'voucher/a0nl2x', value: { amount: 30, issuedAt: 1799539223383, tags: ['gift', null] } },
] as const;

/** With their values and versions, as 0.11.0 listed them before its replica was killed. */
const keys = {
  'account/ada': [87, 21],
  'account/bob': [67, 17],
  'plain/early': ['in the snapshot', 10],
  'plain/late': ['in the log', 22],
  [vouchers[0].key]: [JSON.stringify(vouchers[0].value), 8],
  [vouchers[1].key]: [JSON.stringify(vouchers[1].value), 19],
};

/** The fingerprint of a machine covers its text, so Node must load the file, and not Vitest's compiler. */
async function expectTillToWork(address: string, cluster: string, place: readonly string[]): Promise<void> {
  const replica = new Started(['serve', '--machine', stormglass.pathOf('till.mts'), '--cluster', cluster, ...place]);
  await replica.says(/leads/);
  const client = new GroupClient({ peers: [address], cluster });
  onTestFinished(() => client.close());
  const { entries } = await client.list('');
  expect(Object.fromEntries(entries.map(({ key, value, version }) => [key, [value, version]]))).toEqual(keys);
  const till = client.machine((await import(stormglass.pathOf('till.mts'))).default);
  expect(await till['vouchers']!(undefined)).toEqual(vouchers);
  expect(await till['deposit']!({ to: 'ada', amount: 16 })).toBe(100);
  await expect(till['withdraw']!({ from: 'bob', amount: 68 })).rejects.toMatchObject({ code: 'THREW' });
  expect([await till['balance']!('ada'), await till['balance']!('bob')]).toEqual([100, 67]);
}

async function freeAddress(): Promise<string> {
  const [port] = await freePorts(1);
  return `127.0.0.1:${port}`;
}

test('a replica starts from its folder of format 5, with all that its commands wrote', async () => {
  const address = await freeAddress();
  const folder = stormglass.pathOf('started');
  cpSync(stormglass.pathOf('replica-folder'), folder, { recursive: true });
  const place = ['--dir', folder, '--id', '0', '--peers', address, '--moved-from', '127.0.0.1:7311'];
  await expectTillToWork(address, 'stormglass', place);
});

test.each(['till.backup', 'replica-folder'])('a group that is restored from %s has the same', async (from) => {
  const address = await freeAddress();
  const folder = stormglass.pathOf(`restored-${from}`);
  const restored = await stormglass(`restore --from ${from} --cluster second --listen ${address} --dir`, folder);
  expect(restored).toMatchObject({ code: 0 });
  await expectTillToWork(address, 'second', ['--dir', folder, '--listen', address]);
});
