import { expect, onTestFinished, test } from 'vitest';
import type { Machine } from '../machine/contract.ts';
import { createMachine } from '../machine/machine.ts';
import { MemoryShare } from './memory-share.ts';
import { RealGroup, timingsUnderLoad as timings } from './real-group.test-support.ts';

/** The machine of a release that knows no quota. */
function olderMachine(): Machine {
  return Object.defineProperties(createMachine(), { storedBytes: {}, growthBy: {} });
}

test('replicas with and without a quota keep the same state, whichever leads', async () => {
  const group = await RealGroup.ofSize(2);
  onTestFinished(() => group.end());
  const newer = await group.start(0, { replica: { timings, quotaBytes: 10_000 } });
  const older = await group.start(1, { replica: { timings, machine: olderMachine } });
  const client = group.client({ attemptTimeoutUs: 2_000_000 });
  const value = 'x'.repeat(6_000);
  await client.transfer(older.id);
  for (const key of ['a', 'b']) await client.put(key, value);
  await client.transfer(newer.id);
  await expect(client.put('c', 1)).rejects.toMatchObject({ code: 'QUOTA_EXCEEDED', outcome: 'fail' });
  await group.noticed(/QUOTA_EXCEEDED: .* 10000 bytes/);
  expect(newer.status()).toMatchObject({ storedBytes: 12_082, quotaBytes: 10_000 });
  expect(await client.get('b')).toMatchObject({ value });
  await group.client().withLock('l', ({ guard }) => client.delete('a', { guard }));
  await client.put('c', 1);
  await expect.poll(() => older.status().digest === newer.status().digest).toBe(true);
});

test('the replicas of a process share its default quota', () => {
  const one = new MemoryShare();
  const other = new MemoryShare();
  const whole = one.quotaBytes;
  other.use(2 ** 50);
  expect([one.quotaBytes, other.quotaBytes]).toEqual([0, whole]);
  other.release();
  expect(one.quotaBytes).toBe(whole);
});
