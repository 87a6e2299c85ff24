/** A user's machine on real replicas. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { stateMachine, type StateMachine } from './index.ts';
import { refusalOfMachines } from './network/machine-refusal.ts';
import { RealGroup, timingsUnderLoad } from './real-group.test-support.ts';

const counter = stateMachine({
  name: 'counter',
  commands: {
    add(store, amount: number) {
      if (amount < 0) throw Object.assign(new RangeError('too small'), { code: 'NEGATIVE' });
      store.put('sum', (store.get('sum') ?? 0) + amount);
    },
    fill: (store, key: string) => store.put(key, 'x'.repeat(6_000)),
    remove: (store, key: string) => store.delete(key),
  },
  queries: { sum: (store): number => store.get('sum') ?? 0 },
});
const doubling = stateMachine({
  name: 'counter',
  version: 2,
  previous: counter,
  commands: { add: (store, amount: number) => store.put('sum', store.get('sum') + 2 * amount), fresh() {} },
  queries: counter.queries,
});
const other = stateMachine({ name: 'other', commands: { add() {} } });

async function groupOf(size: number, machine?: StateMachine, replica = {}): Promise<RealGroup> {
  const group = await RealGroup.ofSize(size);
  onTestFinished(() => group.end());
  await group.startAll({ machine, replica });
  return group;
}

async function restart(group: RealGroup, id: number, machine?: StateMachine) {
  await group.stop(group.running.find((one) => one.id === id)!);
  return group.start(id, { machine });
}

test('commands work beside locks and watches, and give their errors to the caller', async () => {
  const client = (await groupOf(1, counter)).client();
  const { add, sum } = client.machine(counter);
  const changes = client.watch({ key: 'sum' });
  await changes.ready;
  const stale = await client.withLock('l', async ({ guard }) => (await add(2, { guard }), guard));
  await expect(add(5, { guard: stale })).rejects.toMatchObject({ code: 'STALE_TOKEN' });
  await expect(add(-1)).rejects.toMatchObject({
    code: 'THREW',
    message: 'THREW: add changed nothing, because it threw RangeError: too small',
    cause: { name: 'RangeError', message: 'too small', code: 'NEGATIVE' },
  });
  await expect(add(NaN)).rejects.toMatchObject({ code: 'BAD_ARGUMENT' });
  await expect(add(1, stale as never)).rejects.toThrow('add takes one argument, and then { guard }');
  expect(await sum()).toBe(2);
  expect((await changes[Symbol.asyncIterator]().next()).value).toMatchObject({ key: 'sum', value: 2 });
});

test('a full group refuses a command that adds data, and takes one that removes some', async () => {
  const { fill, remove } = (await groupOf(1, counter, { quotaBytes: 10_000 })).client().machine(counter);
  await fill('a');
  await expect(fill('b')).rejects.toMatchObject({ code: 'QUOTA_EXCEEDED', outcome: 'fail' });
  await remove('a');
  await fill('b');
});

test('commands that are in flight together do not overrun the quota', async () => {
  const large = stateMachine({
    name: 'large',
    commands: {
      fill: (store, n: number) => [...'abcdefg'].forEach((k) => store.put(k + n, 'x'.repeat(128_000))),
    },
  });
  const group = await groupOf(1, large, { quotaBytes: 4_000_000 });
  const { fill } = group.client().machine(large);
  await fill(0);
  await Promise.allSettled(Array.from({ length: 40 }, (_, n) => fill(n + 1)));
  expect(group.running[0]!.status().storedBytes).toBeLessThanOrEqual(4_000_000);
});

test('a group takes the newest version that all its replicas have for its first command', async () => {
  const group = await RealGroup.ofSize(2);
  onTestFinished(() => group.end());
  await Promise.all([doubling, counter].map((machine, id) => group.start(id, { machine })));
  const client = group.client();
  await client.transfer(0);
  await client.machine(counter).add(1);
  expect(await client.machine(counter).sum()).toBe(1);
});

test('a replica that has missed an upgrade accepts peers that have dropped the old version', () => {
  expect(refusalOfMachines([doubling], [doubling, counter], counter, false)).toBeNull();
  expect(refusalOfMachines([counter], [doubling, counter], doubling, true)).toMatchObject({
    code: 'OTHER_MACHINE',
  });
});

test('a running group gets a machine, and then a new version, one replica after the other', async () => {
  const group = await groupOf(3);
  const client = group.client();
  const format = () => JSON.parse(readFileSync(join(group.root, 'n0/identity.json'), 'utf8')).format;
  await client.put('sum', 10);
  await expect(client.machine(counter).add(1)).rejects.toMatchObject({ code: 'OTHER_MACHINE' });
  expect(format()).toBe(1);
  for (const id of [0, 1, 2]) await restart(group, id, counter);
  const { add, sum, fresh } = client.machine(doubling);
  await add(1);
  for (const id of [0, 1]) await restart(group, id, doubling);
  await add(1);
  await client.transfer(0);
  await expect(client.upgradeMachine(doubling)).rejects.toMatchObject({ code: 'MEMBER_LACKS_MACHINE' });
  await expect(fresh()).rejects.toMatchObject({ code: 'UNKNOWN_FUNCTION' });
  await restart(group, 2, doubling);
  await expect.poll(() => client.upgradeMachine(doubling)).toEqual({ version: 2 });
  await add(1);
  await group.caughtUp();
  // Its log has outcomes of version 1, and needs no code for them.
  await restart(group, 0, stateMachine({ ...doubling, previous: undefined }));
  expect([await sum(), format()]).toEqual([14, 6]);
  await expect.poll(() => new Set(group.running.map((one) => one.status().digest)).size).toBe(1);
  await expect(restart(group, 2, counter)).rejects.toThrow(/^OTHER_MACHINE: .*Start it with version 2/);
});

test.each([
  [other, 'Start it with the machine "counter"'],
  [undefined, 'the replica has no state machine'],
])('a replica does not start with another machine than its log needs', async (machine, words) => {
  const group = await groupOf(1, counter);
  await group.client().machine(counter).add(3);
  await expect(restart(group, 0, machine)).rejects.toThrow(new RegExp(words));
  await group.start(0, { machine: counter });
  expect(await group.client().machine(counter).sum()).toBe(3);
});

test('new replicas with different machines refuse each other', async () => {
  const group = await RealGroup.ofSize(2);
  onTestFinished(() => group.end());
  await Promise.all([counter, other].map((machine, id) => group.start(id, { machine })));
  await group.noticed(/OTHER_MACHINE: .*"other".*"counter"/);
  expect(group.running.map(({ leader }) => leader)).toEqual([-1, -1]);
});

test('a restart with other code keeps what was acknowledged', async () => {
  const shop = (fee: number) =>
    stateMachine({
      name: 'shop',
      commands: { pay: (store) => store.put('balance', (store.get('balance') ?? 1_000) - 100 - fee) },
      queries: { balance: (store): number => store.get('balance') },
    });
  const group = await groupOf(3, shop(1));
  const { pay, balance } = group.client().machine(shop(1));
  for (let i = 0; i < 3; i += 1) await pay();
  for (const id of [0, 1, 2]) await restart(group, id, shop(50));
  expect(await balance()).toBe(697);
  await pay();
  expect(await balance()).toBe(547);
});

test('the largest command fits into the log, and reaches a replica that was down', async () => {
  const keys = Array.from({ length: 9_000 }, (_, i) => String(i).padEnd(250, '.'));
  const large = stateMachine({
    name: 'large',
    commands: {
      fill: (store, part: number) =>
        keys.slice(part * 3_000, (part + 1) * 3_000).forEach((key) => store.put(key, 1)),
      all(store, _argument: string) {
        for (const key of keys) if (store.get(key) === 1) store.delete(key);
        for (const key of 'abcdefgh') store.put(key, 'x'.repeat(130_000));
        return '€'.repeat(1_048_574);
      },
    },
  });
  const group = await RealGroup.ofSize(3);
  onTestFinished(() => group.end());
  // On a busy machine, sending and writing this entry takes longer than the default election timeout.
  const replica = { timings: { ...timingsUnderLoad, checkQuorumUs: 5_000_000 } };
  await group.startAll({ machine: large, callTimeoutMs: 60_000, replica });
  const client = group.client();
  const { fill, all } = client.machine(large);
  for (const part of [0, 1, 2]) await fill(part);
  expect(await all('y'.repeat(1_040_000))).toHaveLength(1_048_574);
  await group.stop(group.running.find(({ id }) => id === 0)!);
  await group.start(0, { machine: large, callTimeoutMs: 60_000, replica });
  await group.caughtUp();
  expect((await client.list('')).entries.map(({ key }) => key).join('')).toBe('abcdefgh');
});

test("clients cannot write a machine's keys, and an operator can", async () => {
  const owner = stateMachine({ ...counter, prefixes: ['mine/'] });
  const client = (await groupOf(1, owner)).client();
  const refusal = { code: 'MACHINE_KEY' };
  await expect(client.put('mine/a', 1)).rejects.toMatchObject(refusal);
  await client.put('sum', 1);
  await client.machine(owner).add(1);
  const { version } = await client.get('sum');
  await expect(client.put('sum', 5, { ephemeral: true })).rejects.toMatchObject(refusal);
  await expect(client.cas('sum', version, 5)).rejects.toMatchObject(refusal);
  await expect(client.delete('sum')).rejects.toMatchObject(refusal);
  await client.forcePut('sum', 0.5);
  await expect(client.put('sum', 5)).rejects.toMatchObject(refusal);
  await expect(client.forcePut('sum', NaN)).rejects.toMatchObject({ code: 'BAD_ARGUMENT' });
  expect(await client.machine(owner).sum()).toBe(0.5);
  expect(await client.forceDelete('sum')).toEqual({ existed: true });
  await client.put('sum', 5);
});

test('a machine that is taken away before its first command leaves no prefix behind', async () => {
  const group = await groupOf(1, stateMachine({ ...counter, prefixes: ['mine/'] }));
  const client = group.client();
  await expect(client.put('mine/a', 1)).rejects.toMatchObject({ code: 'MACHINE_KEY' });
  await restart(group, 0);
  await expect.poll(() => client.put('mine/a', 1)).toHaveProperty('version');
});
