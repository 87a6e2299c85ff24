import { expect, test } from 'vitest';
import { plainCodec } from '../../../sim/digest.ts';
import { labelOf } from './message-label.ts';

test.each([
  [{ type: 'vote', term: 2 }, 'vote'],
  [{ type: 'ReplicateEntriesToFollowerRequestV2' }, 'ReplicateEntriesToFollowerReque…'],
  [{ type: 3, term: 2 }, 'type 3'],
  [{ from: 'n1', kind: 'ack' }, 'ack'],
  [{ src: 'n1', body: { type: 'echo' } }, 'echo'],
  [{ type: 'group', message: { type: 'append' } }, 'append'],
  [{ ask: 5, ticket: 2 }, '{ask, ticket}'],
  [{ term: 2, is: 'vote' }, '{is: vote, term}'],
  [5, '5'],
  ['hello', 'hello'],
  [['put', 1], 'put'],
  [new Uint8Array(2), 'bytes'],
])('%j is labelled %s', (message, label) => {
  expect(labelOf(message, plainCodec.describe)).toBe(label);
});

test('a codec of its own names a message by the first word of its text', () => {
  expect(labelOf([1, 2], () => 'prepare 1 of view 2')).toBe('prepare');
});
