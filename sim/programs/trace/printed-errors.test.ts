import { expect, test } from 'vitest';
import { errorIn } from './printed-errors.ts';

test.each([
  ['TypeError: x is not a function\n    at f (/app/a.js:1)', 'TypeError: x is not a function'],
  ['saving failed: Error [ERR_X]: no room', 'Error [ERR_X]: no room'],
  ['[Nest] 7 - 12:00 \u001B[31mERROR\u001B[39m [Queue] closed', 'ERROR [Queue] closed'],
  ['2026-01-01T00:00:00Z error: no route', 'error: no route'],
  ['{"level":50,"err":{"message":"closed"},"msg":"cache failed"}', 'closed: cache failed'],
  ['{"level":30,"msg":"Error: none"}', null],
  ['done { error: null, errors: 0 }', null],
  ["{ path: '/', lastError: 'none', Error: null }", null],
  ['GET /errors 200', null],
])('%j', (printed, error) => {
  expect(errorIn(printed)).toBe(error);
});
