/** A disk that is full or broken stops a replica in order. An uncaught error would fail the run. */
import { existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { DiskError } from '../ports.ts';
import { adviceAfter } from './folder/disk-advice.ts';
import { FileDisk } from './folder/file-disk.ts';
import { RealGroup } from './real-group.test-support.ts';

let group: RealGroup;
beforeEach(async () => {
  group = await RealGroup.ofSize(2);
});
afterEach(() => group.end());

/** Each write of this file fails with ENOSPC. @returns a function that makes room */
function fill(name: string): () => void {
  const aside = join(group.root, 'n0', `${name}.aside`);
  mkdirSync(join(group.root, 'n0'), { recursive: true });
  symlinkSync('/dev/full', aside);
  return () => rmSync(aside);
}

describe.skipIf(!existsSync('/dev/full'))('on a system with /dev/full, a disk that is full', () => {
  test('refuses a start, with the advice to make room', async () => {
    const makeRoom = fill('boots.json');
    await expect(group.start(0)).rejects.toThrow(/FOLDER_UNUSABLE: .*ENOSPC.* make room/);
    makeRoom();
    expect((await group.start(0)).boot).toBe(1);
  });

  test('stops a replica that meets a peer, and it goes on when there is room', async () => {
    const makeRoom = fill('peers.json');
    const [full] = await group.startAll();
    expect((await full!.stopped).message).toMatch(/ENOSPC.* make room/);
    await group.stop(full!);
    makeRoom();
    await group.start(0);
    await group.client().put('a', 1);
  });

  test('does not hide why a replica ends for good', async () => {
    const [full] = await group.startAll();
    await group.client().put('a', 1);
    fill('boots.json');
    await group.client().changeMembers({ remove: [0] });
    expect((await full!.stopped).code).toBe('REMOVED');
    await group.noticed(/n0: FOLDER_UNUSABLE: .* make room/);
  });
});

test.each([
  ['at the start', 0],
  ['later', 2],
])('a log that cannot be written %s frees the folder and the address by itself', async (_, appends) => {
  let left = appends;
  class FullDisk extends FileDisk {
    override append(...args: Parameters<FileDisk['append']>): void {
      if ((left -= 1) < 0) throw new DiskError('ENOSPC', 'the log');
      super.append(...args);
    }
    override async shut(): Promise<void> {
      await super.shut();
      throw new DiskError('EIO', 'closing');
    }
  }
  const [full] = await Promise.all([
    group.start(0, { disk: (...args) => new FullDisk(...args) }),
    group.start(1),
  ]);
  void group.client().execute({ f: 'put', key: 'a', value: 1 });
  const { code, message } = await full.stopped;
  expect([code, message]).toEqual(['DISK_FAILED', expect.stringMatching(/make room/i)]);
  await expect.poll(() => existsSync(join(group.root, 'n0', 'lock'))).toBe(false);
  await group.start(0);
  await group.client().put('a', 2);
});

test('a full quota gets the same advice, also where Node has no name for it', () => {
  expect(adviceAfter({ code: 'EDQUOT' })).toMatch('make room');
  expect(adviceAfter({ code: 'UNKNOWN', errno: -constants.errno.EDQUOT })).toMatch('make room');
  expect(adviceAfter({ code: 'EACCES' })).not.toMatch('make room');
});
