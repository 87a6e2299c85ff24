import { expect, test } from 'vitest';
import { crashes, lostUpdates } from '../index.ts';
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
