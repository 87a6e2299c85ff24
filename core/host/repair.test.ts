/** Replicas repair the damaged files of another one, over real files and sockets. */
import { closeSync, openSync, readdirSync, readSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import type { RunningReplica } from './index.ts';
import { RealGroup } from './real-group.test-support.ts';

let group: RealGroup;
afterEach(() => group.end());

const replica = { snapshotEveryEntries: 20, entriesKeptBehindSnapshot: 5 };

/** A group with some data, and one of its followers. */
async function working(size: number): Promise<{ leader: RunningReplica; followers: RunningReplica[] }> {
  group = await RealGroup.ofSize(size);
  const all = await group.startAll({ replica });
  const client = group.client();
  for (let i = 0; i < 50; i += 1) await client.put(`k${i}`, i);
  await group.caughtUp();
  for (const one of all) await group.observes(one, 'snapshotTaken');
  const leader = await group.leader();
  return { leader, followers: all.filter((one) => one !== leader) };
}

/** Stops a replica, flips a bit in the middle of its newest file of that name, and starts it again. */
async function damaged(victim: RunningReplica, file: 'segment' | 'snapshot'): Promise<RunningReplica> {
  await group.stop(victim);
  const folder = join(group.root, `n${victim.id}`, '0');
  const newest = readdirSync(folder).findLast(
    (name) => name.startsWith(`${file}-`) && !name.endsWith('.tmp'),
  )!;
  const path = join(folder, newest);
  const descriptor = openSync(path, 'r+');
  const byte = new Uint8Array(1);
  const middle = statSync(path).size >> 1;
  readSync(descriptor, byte, 0, 1, middle);
  byte[0]! ^= 1;
  writeSync(descriptor, byte, 0, 1, middle);
  closeSync(descriptor);
  return group.start(victim.id, { replica });
}

describe.each(['segment', 'snapshot'] as const)('a replica with a flipped bit in its newest %s', (file) => {
  test('is repaired and votes again: the group of three then tolerates another failure', async () => {
    const { followers } = await working(3);
    const again = await damaged(followers[0]!, file);
    await group.observes(again, 'damageFound');
    await group.observes(again, 'rejoined');
    await group.stop(followers[1]!);
    const client = group.client();
    await client.put('after', 1);
    expect((await client.get('k49')).value).toBe(49);
    // On a busy machine, elections take long enough for a notice.
    expect(group.notices.filter((line) => !/^n\d: (no )?quorum/.test(line))).toEqual([
      expect.stringMatching(/^n\d: (LOG|SNAPSHOT)_CORRUPT: .* until its peers have repaired it/),
      expect.stringMatching(/^n\d: repaired: this replica votes again$/),
    ]);
  });

  test('is repaired while another replica is down, if the others are a majority', async () => {
    const { followers } = await working(5);
    await group.stop(followers[1]!);
    const again = await damaged(followers[0]!, file);
    await group.observes(again, 'rejoined');
    // Three are up now, and one of them is the repaired one.
    await group.stop(followers[2]!);
    await group.client().put('after', 1);
  });
});
