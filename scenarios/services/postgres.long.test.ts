import { expect, test } from 'vitest';
import { crashes } from '../index.ts';
import { bank, messagesOf } from './postgres.test-support.ts';

test('if transactions lock the row, no account is overdrawn, also after crashes', async () => {
  expect(await messagesOf(bank('careful', [crashes()]))).toEqual([]);
});
