import { expect, test } from 'vitest';
import { factsOf } from '../../../sim/programs/servers/notes.test-support.ts';
import { accessesOf } from './data-access.ts';
import type { Request } from './requests.ts';

const ask = (text: string, order: number): Request => ({
  id: String(order),
  cause: '',
  observed: 0,
  asker: 1,
  place: '',
  stack: [],
  sent: 0,
  taken: 0,
  answered: 0,
  heard: 0,
  rows: [],
  facts: factsOf('postgres', text),
  causedBy: { kind: 'call', id: 1 },
  root: { kind: 'call', id: 1 },
  above: [],
  text,
  order,
  answer: '',
  server: 0,
  values: [],
  used: [],
});
const update = 'UPDATE seats SET owner = 5 WHERE id = 1';
const written = (...texts: readonly string[]) =>
  accessesOf(
    texts.map((text, i) => ask(text, i)),
    () => true,
  ).filter(({ writes }) => writes);

test('a write counts from the end of its transaction on', () => {
  expect(written('BEGIN', update, 'SELECT 1', 'COMMIT')).toMatchObject([{ name: 'seats', seen: 3 }]);
  expect(written(update)).toMatchObject([{ name: 'seats', seen: 0 }]);
});

test('a write does not count if its transaction is rolled back, or never ends', () => {
  expect(written('BEGIN', update, 'ROLLBACK')).toEqual([]);
  expect(written('BEGIN', update)).toEqual([]);
  expect(written(update, 'BEGIN', update)).toHaveLength(1);
});
