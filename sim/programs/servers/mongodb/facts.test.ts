import { expect, test } from 'vitest';
import { describeCommand, describeResult } from './facts.ts';
import type { Doc, Value } from './values/value.ts';
import { parseCommand, parseWait } from './words.ts';

function valueOf(json: unknown): Value {
  if (Array.isArray(json)) return json.map(valueOf);
  if (typeof json !== 'object' || json === null) return json as Value;
  return new Map(Object.entries(json).map(([name, field]) => [name, valueOf(field)]));
}
const parsed = (command: object) => parseCommand(valueOf(command) as Doc);
const factsOf = (command: object) => describeCommand(parsed(command)).facts;

const upsert = {
  update: 'a.b',
  updates: [{ q: { path: '/x(1)', n: { $gt: -2.5 } }, u: { $set: { k1: [1, 2, '3'] } }, upsert: true }],
};

test('a command has its collection, and the plain values of its filter', () => {
  expect(parsed(upsert)).toMatchObject({
    collection: 'a.b',
    method: 'updateOne',
    where: { path: '/x(1)' },
    isUpsert: true,
  });
  expect(factsOf(upsert)).toMatchObject({
    effect: 'writes',
    readsThenWrites: true,
    touches: [{ name: 'a.b', where: { path: '/x(1)' }, replaces: true }],
  });
  expect(factsOf({ commitTransaction: 1 })).toMatchObject({ transaction: 'commit', touches: [] });
});

test('a command whose text is cut keeps its facts', () => {
  const long = { update: 'jobs', updates: [{ q: { id: 7 }, u: { text: 'x'.repeat(5_000) }, upsert: true }] };
  expect(parsed(long).text).toMatch(/x…$/);
  expect(parsed(long)).toMatchObject({ where: { id: '7' }, isUpsert: true });
});

test('its shape has the names of fields, and no values', () => {
  expect(factsOf(upsert).shape).toBe('a.b.updateOne({path: ?,n: {$gt: ?}}, {$set: {k1: [?]}}, {upsert: ?})');
  expect(factsOf({ insert: 'jobs', documents: [{ a: 1 }, { b: 2 }] }).shape).toBe('jobs.insertMany(?)');
});

test('$merge writes to its target', () => {
  const merge = { aggregate: 'orders', pipeline: [{ $merge: { into: { db: 'shop', coll: 'sums' } } }] };
  expect(factsOf(merge)).toMatchObject({
    effect: 'writes',
    touches: [
      { name: 'orders', replaces: false },
      { name: 'sums', replaces: true },
    ],
  });
  expect(describeResult(parsed(merge), 'CHANGED 2').writes).toMatchObject([
    { target: 'sums', hasChanged: true },
  ]);
});

test('the getMore of a change stream waits for data', () => {
  const wait = parseWait(valueOf({ getMore: 7n, collection: 'orders' }) as Doc);
  expect(describeCommand(wait).facts).toMatchObject({
    shape: 'orders.watch().next()',
    effect: 'reads',
    blocks: true,
  });
  expect(describeResult(wait, 'NOTHING').isEmpty).toBe(true);
});
