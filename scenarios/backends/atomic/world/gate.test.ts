import { expect, test } from 'vitest';
import { namesIn } from './gate.ts';

test('a field of ids and random letters name a thing, and ordinary words do not', () => {
  const response = { slug: 'blue', address: 'aMFqxq', action: 'removeFolder', state: 'PAID', title: 'Hello' };
  expect(namesIn(JSON.stringify(response))).toEqual(['blue', 'aMFqxq']);
});
