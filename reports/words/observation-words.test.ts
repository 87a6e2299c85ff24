import { expect, test } from 'vitest';
import { oneLine } from './observation-words.ts';

test('a line of a logger loses its colours whole', () => {
  expect(oneLine('\u001b[31m[Nest] \u001b[38;5;3mfailed\u001b[39m\nagain')).toBe('[Nest] failed again');
});
