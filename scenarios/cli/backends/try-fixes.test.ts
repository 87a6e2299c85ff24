import { expect, test } from 'vitest';
import { runProgram } from './try-fixes.test-support.ts';

test('run tries a unique index for its worst finding, and keeps the verdict', () => {
  const { fixes, command } = runProgram('index');
  const text = 'CREATE UNIQUE INDEX ON members (lower("email")) WHERE "deleted_at" IS NULL;';
  expect(fixes).toEqual({
    facts: ['The read and the write are in no transaction, so FOR UPDATE cannot help.'],
    candidates: [
      {
        kind: 'unique-index',
        name: 'a unique index on members (lower(email)) WHERE deleted_at IS NULL',
        rule: 'No two rows of members with deleted_at IS NULL can ever have the same email (in any case of letters).',
        statements: [{ text }],
        verdict: 'helps',
        message: expect.stringMatching(/the race is gone\. A then gets 500: handle error 23505\.$/),
        loser: { request: 'A', status: '500', error: '23505' },
      },
    ],
  });
  expect(command('show', '1')).toContain(text);
});
