import { expect, test } from 'vitest';
import { otherAnswer } from './other-answer.ts';

const step = (text: string, strand = 'A') =>
  ({ number: 0, seq: 1, at: 0, node: 0, rule: 'object', differs: true, strand, text }) as const;

test.each([
  ['GET paid → nil', 'GET paid → yes', ['GET paid →', 'nil', '']],
  [
    'SELECT owner → (null) SELECT 1',
    'SELECT owner → (ann) SELECT 1',
    ['SELECT owner →', '(null)', 'SELECT 1'],
  ],
  ['GET /a → 404 Not Found {}', 'GET /a → 200 OK {}', ['GET /a →', '404 Not Found', '{}']],
  ['GET paid → nil', 'GET paid → nil', null],
  ['GET paid → nil', 'GET lock → yes', null],
  ['crashed', 'crashed later', null],
])('%s beside %s', (own, other, parts) => {
  expect(otherAnswer(step(own), [step(other)])).toEqual(parts);
});

test('the request of another call is not the same', () => {
  expect(otherAnswer(step('GET paid → nil'), [step('GET paid → yes', 'B')])).toBeNull();
});
