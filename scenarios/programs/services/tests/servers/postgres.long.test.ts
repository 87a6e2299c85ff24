import { expect, test } from 'vitest';
import { crashes, lostUpdates, inMacrotask, runSeed } from '../../../../backends/index.ts';
import { bank, messagesOf } from './postgres.test-support.ts';

test('if transactions lock the row, no account is overdrawn', async () => {
  expect(await messagesOf(bank('careful'))).toEqual([]);
});

test('lostUpdates() finds a balance that another request overwrites, unless its row is locked', async () => {
  const found = (client: string): Promise<string[]> => messagesOf(bank(client, [], [lostUpdates()]));
  expect(await found('overwriting')).toEqual([
    expect.stringContaining('accounts.balance (id 1) was read as'),
  ]);
  expect(await found('overwriting-locked')).toEqual([]);
});

test('if transactions lock the row, no account is overdrawn, also after crashes', async () => {
  expect(await messagesOf(bank('careful', [crashes()]))).toEqual([]);
});

test('concurrent transactions overdraw an account if they read its balance without a lock', async () => {
  expect(await messagesOf(bank('careless'))).toEqual([expect.stringMatching(/account 1 once had -\d+/)]);
});

test('a seed has the same hash in the memory that other databases have left', async () => {
  const hashOf = async (seed: number): Promise<string> =>
    (await inMacrotask(() => runSeed(bank('careful'), seed, { until: 400 }))).hash;
  const [first, other, again] = [await hashOf(2), await hashOf(3), await hashOf(2)];
  expect(again).toBe(first);
  expect(other).not.toBe(first);
});
