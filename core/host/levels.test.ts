import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { waitMs } from '../../dev/build/time-limits.ts';
import type { ClientMessage } from '../client-messages.ts';
import { refusalToSend } from '../client/unsendable.ts';
import { foundersOf } from '../raft/members.ts';
import { backUpGroup, FileDisk, restoreGroup } from './index.ts';
import { headerIn } from './operator/backup-file.ts';
import { RealGroup } from './real-group.test-support.ts';
import { refusalOfLevel } from './refusal-of-members.ts';

test('the log takes a newer entry only if all members know it, or if it has one already', () => {
  const members = { ...foundersOf([0, 1]), learners: [2] };
  const refusal = (used: number, ...known: (number | null)[]) =>
    refusalOfLevel(3, used, members, (id) => known[id] ?? null);
  expect(refusal(1, 3, 3, 3)).toBeNull();
  expect(refusal(2, 3, 3, 2)).toBe('MEMBER_TOO_OLD');
  expect(refusal(1, 3, null, 1)).toBe('MEMBER_TOO_OLD');
  expect(refusal(1, 3, null, 3)).toBe('MEMBER_NOT_MET');
  expect(refusal(3, 3, null, 3)).toBeNull();
});

test('a learner that never started does not count, nor does such a voter in the change that removes it', () => {
  const members = { ...foundersOf([0, 1]), learners: [2] };
  expect(refusalOfLevel(3, 1, members, (id) => (id === 2 ? null : 3))).toBeNull();
  expect(refusalOfLevel(3, 1, members, (id) => (id === 1 ? null : 3), [1])).toBeNull();
});

test('a client sends an older replica nothing that it cannot decode', () => {
  const request = (f: string): ClientMessage => ({
    type: 'request',
    boot: 1,
    attempt: 1,
    command: { kind: 'request', op: { f } },
  });
  const read = (op: object): ClientMessage => ({ type: 'read', boot: 1, attempt: 1, op });
  const codes = (level: number) =>
    [
      request('put'),
      request('putEphemeral'),
      request('setLimits'),
      read({ f: 'get', key: 'k' }),
      read({ f: 'limits' }),
      request('takeOver'),
      request('withdraw'),
      read({ f: 'barriers' }),
      read({ f: 'missing', barrier: 'b', creation: 1, generation: 1 }),
    ].map((message) => refusalToSend(message, 100, level)?.code);
  const refused = (level: number) => codes(level).map((code) => Number(code === 'MEMBER_TOO_OLD'));
  expect(refused(2)).toEqual([0, 1, 1, 0, 1, 1, 1, 1, 1]);
  expect(refused(3)).toEqual([0, 0, 0, 0, 0, 1, 1, 1, 1]);
  expect(codes(4).filter((code) => code !== undefined)).toEqual([]);
});

const formatIn = (folder: string): number =>
  JSON.parse(readFileSync(join(folder, 'identity.json'), 'utf8')).format;

/** The level of a new backup, and the format of the folder that is restored from it. */
async function levelsOfBackup({ peers, cluster, root }: RealGroup, name: string): Promise<number[]> {
  const [to, folder] = [join(root, `${name}.backup`), join(root, name)];
  await backUpGroup({ peers, cluster, to, replica: 0, timeoutMs: waitMs });
  await restoreGroup({ from: to, folder, cluster: name, address: peers[0]! });
  return [headerIn(readFileSync(to)).stormglassBackup, formatIn(folder)];
}

/** Starts a group whose replica 2 is down, and had level 3 when the others met it last. */
async function startWithOlderMember(group: RealGroup): Promise<void> {
  await group.startAll();
  await group.peersRemember(2, ({ boot }) => boot > 0);
  await Promise.all([...group.running].map((replica) => group.stop(replica)));
  for (const id of [0, 1]) {
    const file = join(group.root, `n${id}`, 'known.json');
    const known = new Map<number, object>(JSON.parse(readFileSync(file, 'utf8')));
    writeFileSync(file, JSON.stringify([...known.set(2, { ...known.get(2), level: 3 })]));
    await group.start(id);
  }
}

test('a group with a member of level 3 logs nothing of level 4, and its backups stay readable', async () => {
  const group = await RealGroup.ofSize(3);
  onTestFinished(() => group.end());
  await startWithOlderMember(group);
  const [before, after] = await Promise.all([group.client().barrier('b'), group.client().barrier('b')]);
  await Promise.all([before.register('a'), after.register('b', { takeOver: true })]);
  const tooOld = { code: 'MEMBER_TOO_OLD' };
  await expect(after.register('a', { takeOver: true })).rejects.toMatchObject(tooOld);
  const stop = new AbortController();
  const arrival = before.arrive('a', { signal: stop.signal });
  await expect.poll(() => after.missing()).toEqual(['b']);
  stop.abort();
  // On a busy machine the call ends before the refusal comes.
  await expect(arrival).rejects.toThrow(/^MEMBER_TOO_OLD|^CANCELLED: .* may still count/);
  expect(await after.arrive('b')).toBe('tripped');
  expect(await levelsOfBackup(group, 'mixed')).toEqual([3, 3]);
  expect(formatIn(join(group.root, 'n0'))).toBe(1);

  await group.startAndMeet(2);
  await after.register('a', { takeOver: true });
  expect(await levelsOfBackup(group, 'upgraded')).toEqual([4, 4]);
});

test('a folder has format 4 before an entry of level 4 is written', async () => {
  const group = await RealGroup.ofSize(1);
  onTestFinished(() => group.end());
  const formats: number[] = [];
  class NotingDisk extends FileDisk {
    override append(...write: Parameters<FileDisk['append']>): void {
      if (Buffer.from(write[1].subarray(0, write[2])).includes('worker'))
        formats.push(formatIn(join(group.root, 'n0')));
      super.append(...write);
    }
  }
  await group.start(0, { disk: (path, ended) => new NotingDisk(path, ended) });
  const barrier = await group.client().barrier('b');
  await barrier.register('worker');
  await (await group.client().barrier('b')).register('worker', { takeOver: true });
  expect([formats[0], formats.at(-1)]).toEqual([1, 4]);
});
