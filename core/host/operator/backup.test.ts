import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { waitMs } from '../../../dev/build/time-limits.ts';
import { joinGroup, restoreGroup } from '../index.ts';
import type { GroupClient, RestoreOptions } from '../index.ts';
import { freePorts, RealGroup, timingsUnderLoad } from '../real-group.test-support.ts';
import { backUpGroup } from './backup.ts';
import type { BackupOptions } from './backup.ts';

let group: RealGroup;
let to: string;
beforeEach(async () => {
  group = await RealGroup.ofSize(3);
  to = join(group.root, 'group.backup');
});
afterEach(() => group.end());

const backUp = (options: Partial<BackupOptions> = {}) =>
  backUpGroup({ peers: group.peers, cluster: group.cluster, to, timeoutMs: waitMs, ...options });
const tokenOf = (client: GroupClient) => client.withLock('l', ({ token }) => Promise.resolve(token));

async function restored(
  from: string,
  cluster: string,
  more: Partial<RestoreOptions> = {},
): Promise<GroupClient> {
  const options = {
    folder: join(group.root, cluster),
    cluster,
    address: `127.0.0.1:${(await freePorts(1))[0]}`,
  };
  await restoreGroup({ from, ...options, ...more });
  group.running.push(await joinGroup({ join: [], ...options }));
  return group.client({ peers: [options.address], cluster });
}

test('a backup under load holds every write that was acknowledged before it began', async () => {
  await group.startAll({ replica: { snapshotEveryEntries: 30, timings: timingsUnderLoad } });
  const client = group.client();
  const big = 'x'.repeat(100_000);
  await Promise.all(Array.from({ length: 40 }, (_, i) => client.put(`k${i}`, i < 7 ? big : i)));
  let acknowledged = 0;
  let isWriting = true;
  const writing = (async () => {
    while (isWriting) acknowledged = (await client.put('count', acknowledged + 1)) && acknowledged + 1;
  })();
  await expect.poll(() => acknowledged).toBeGreaterThan(3);
  const before = acknowledged;
  const replica = ((await group.leader()).id + 1) % 3;
  expect(await backUp({ replica })).toMatchObject({ replica, bytes: readFileSync(to).length });
  isWriting = false;
  await writing;
  const second = await restored(to, 'second');
  expect((await second.get('count')).value).toBeGreaterThanOrEqual(before);
  expect([(await second.get('k6')).value, (await second.get('k39')).value]).toEqual([big, 39]);
  expect((await second.members()).members.map(({ id }) => id)).toEqual([replica]);
});

/** The different modes of a folder and of all in it. */
function modesIn(folder: string): readonly string[] {
  const modes = ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })].flatMap((name) => {
    // A running replica renames and removes files.
    const stats = statSync(join(folder, name), { throwIfNoEntry: false });
    return stats === undefined ? [] : [(stats.mode & 0o777).toString(8)];
  });
  return [...new Set(modes)].sort();
}

test('only the owner can read a new folder, its backup, and what is restored from either', async () => {
  const all = await group.startAll({ replica: { snapshotEveryEntries: 2 } });
  await tokenOf(group.client());
  await backUp();
  const folder = join(group.root, 'n2');
  await expect.poll(() => existsSync(join(folder, 'peers.json'))).toBe(true);
  expect(modesIn(folder)).toEqual(['600', '700']);
  expect(statSync(to).mode & 0o777).toBe(0o600);

  await group.stop(all[2]!);
  for (const name of ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' })])
    chmodSync(join(folder, name), 0o755);
  await restored(to, 'second');
  await restored(folder, 'third');
  expect(modesIn(join(group.root, 'second'))).toEqual(['600', '700']);
  expect(modesIn(join(group.root, 'third'))).toEqual(['600', '700']);

  await group.start(2);
  expect(statSync(folder).mode & 0o777).toBe(0o755);
});

test('restore raises tokens above those that the old group gave out after the backup', async () => {
  const all = await group.startAll();
  const client = group.client();
  await tokenOf(client);
  await backUp();
  await group.stop(all[2]!);
  cpSync(join(group.root, 'n2'), join(group.root, 'copy'), { recursive: true });
  let last = 0;
  for (let i = 0; i < 10; i += 1) last = await tokenOf(client);
  expect(await tokenOf(await restored(to, 'second'))).toBeGreaterThan(1_000_000_000);
  const token = await tokenOf(await restored(join(group.root, 'copy'), 'third', { tokenMargin: 500 }));
  expect(token).toBeGreaterThan(Math.max(last, 500));
  expect(token).toBeLessThan(1_000);
  expect(JSON.parse(readFileSync(join(group.root, 'third', 'identity.json'), 'utf8'))).toMatchObject({
    format: 3,
  });
  await expect(restored(to, 'fourth', { tokenMargin: -1 })).rejects.toThrow(RangeError);
});

test('a backup is complete or absent, and restore refuses one that is damaged', async () => {
  const all = await group.startAll();
  await group.client().put('a', 1);
  await backUp();
  await expect(backUp()).rejects.toThrow(/BACKUP_FAILED: .* exists/);
  const bytes = readFileSync(to);
  for (const damaged of [bytes.subarray(0, -1), bytes.map((byte, i) => (i === 100 ? byte ^ 1 : byte))]) {
    writeFileSync(to, damaged);
    await expect(restored(to, 'second')).rejects.toThrow('FOLDER_DAMAGED');
    expect(existsSync(join(group.root, 'second'))).toBe(false);
  }
  to = join(group.root, 'other.backup');
  await expect(backUp({ signal: AbortSignal.abort() })).rejects.toThrow('interrupted');
  await expect(backUp({ replica: 7 })).rejects.toThrow('has no replica 7');
  await Promise.all([group.stop(all[0]!), group.stop(all[1]!)]);
  await expect(backUp()).rejects.toThrow('replica 2: it has no quorum');
  expect(readdirSync(group.root).filter((name) => name.startsWith('other'))).toEqual([]);
});

test('replicas start, join and are restored on new volumes', async () => {
  for (const name of ['n0', 'joined', 'second'])
    mkdirSync(join(group.root, name, 'lost+found'), { recursive: true, mode: 0o700 });
  await group.startAll();
  const client = group.client();
  await client.put('a', 1);
  const address = `127.0.0.1:${(await freePorts(1))[0]}`;
  await Promise.all([group.join(address), client.changeMembers({ add: [address] })]);
  await backUp();
  expect(await (await restored(to, 'second')).get('a')).toMatchObject({ value: 1 });
  expect(readdirSync(join(group.root, 'second'))).toContain('lost+found');
});
