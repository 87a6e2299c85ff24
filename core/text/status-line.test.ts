import { expect, test } from 'vitest';
import { withBody } from './status-line.ts';

test.each([
  ['409 Conflict', 'Conflict'],
  ['200 OK', 'ok'],
  ['404 Not Found', '404 Not Found\n'],
  ['204 No Content', ''],
])('%s with the body %j is said once', (head, body) => {
  expect(withBody(head, body)).toBe(head);
});

test.each([
  ['409 Conflict', 'Conflict with order 7'],
  ['200 OK', '200'],
  ['500 Internal Server Error', 'Conflict'],
  ['POST /orders', '/orders'],
])('%s keeps the body %j', (head, body) => {
  expect(withBody(head, body)).toBe(`${head} ${body}`);
});
