import { validateWorkflow } from '@action-validator/core';
import { expect, test } from 'vitest';
import { readPage } from './manual.test-support.ts';

test('the jobs for GitHub in docs/guides/ci.md are a valid workflow', () => {
  const [jobs] = /^jobs:\n[^`]*/m.exec(readPage('guides/ci'))!;
  expect(validateWorkflow(`on: push\n${jobs}`).errors).toEqual([]);
});
