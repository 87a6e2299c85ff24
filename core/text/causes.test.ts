import { expect, test } from 'vitest';
import { causeWithId, idOfCause } from './causes.ts';

test.each([
  ['call 12', { kind: 'call', id: 12 }],
  ['check all paid', { kind: 'check', name: 'all paid' }],
  ['timer 3.1.4', { kind: 'timer', id: '3.1.4' }],
  ['boot 3.2', { kind: 'boot', host: 3, boot: 2 }],
  ['boot 3', { kind: 'boot', host: 3, boot: 0 }],
  ['3.1.4', { kind: 'request', id: '3.1.4' }],
  ['file 7', { kind: 'request', id: 'file 7' }],
] as const)('the id %s and its cause stand for each other', (id, cause) => {
  expect(causeWithId(id)).toEqual(cause);
  expect(idOfCause(cause)).toBe(id);
});
