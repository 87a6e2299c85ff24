import { expect, test } from 'vitest';
import { docOf } from './values/value.ts';
import { parseCommand } from './words.ts';

test('a query reads all fields, unless its projection lists some', () => {
  const readWith = (projection = {}) =>
    parseCommand(docOf({ find: 'a', sort: docOf({ at: 1 }), projection: docOf(projection) })).access?.read;
  expect([readWith(), readWith({ _id: 1, n: 0 }), readWith({ 'stats.n': 1n })]).toEqual([
    undefined,
    undefined,
    ['stats', 'at'],
  ]);
});

test('an increment only assigns its field, and a push does more', () => {
  const accessOf = (operator: string) => {
    const update = docOf({ q: docOf({ name: 'ann' }), u: docOf({ [operator]: docOf({ n: 1 }) }) });
    return parseCommand(docOf({ update: 'a', updates: [update] })).access;
  };
  expect(accessOf('$inc')).toEqual({ read: ['name'], written: ['n'] });
  expect(accessOf('$push')).toEqual({ read: ['name'], written: [] });
});
