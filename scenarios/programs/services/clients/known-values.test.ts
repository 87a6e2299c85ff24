import { expect, test } from 'vitest';
import { FROM_LOGIN, KnownValues } from './known-values.ts';

/** The newest value of the key, as a call that deletes gets it: only from what its client has made. */
const made = (known: KnownValues, key: string): unknown =>
  known.filled({ $known: [key], pick: 1, otherwise: 'none' }, true);
const seen = (known: KnownValues, key: string): unknown =>
  known.filled({ $known: [key], pick: 0, otherwise: 'none' }, false);

test('an id belongs to the nearest field that is no wrapper, or else to the route', () => {
  const known = new KnownValues();
  known.learn({ data: { id: 1, author: { items: [{ id: 2 }] }, tags: ['a'], slug: '' } }, ['post'], true);
  const keys = ['postid', 'authorid', 'tag', 'slug'];
  expect(keys.map((key) => seen(known, key))).toEqual([1, 2, 'none', 'none']);
  expect(keys.map((key) => made(known, key))).toEqual([1, 'none', 'none', 'none']);
});

test('only the first items of a list count, and only values near the top', () => {
  const known = new KnownValues();
  const nested = (depth: number, value: object): object =>
    depth === 0 ? value : { data: nested(depth - 1, value) };
  const posts = Array.from({ length: 20 }, (_, id) => ({ id }));
  for (const data of [posts, nested(6, { near: 1 }), nested(7, { far: 1 })]) known.learn(data, [], false);
  expect(['id', 'near', 'far'].map((key) => seen(known, key))).toEqual([7, 1, 'none']);
});

test('the values of a login keep their own keys, and fill each place of a planned request', () => {
  const known = new KnownValues();
  known.learn({ user: { id: 5 } }, [FROM_LOGIN], false);
  known.learn({ id: 6 }, ['user'], false);
  const blank = (key: string): object => ({ $known: [key], pick: 0, otherwise: 0 });
  const planned = { ids: [blank(`${FROM_LOGIN}userid`), blank('userid')], text: 'a' };
  expect(known.filled(planned, false)).toEqual({ ids: [5, 6], text: 'a' });
});
