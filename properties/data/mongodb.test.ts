import { expect, test } from 'vitest';
import { mongoCallIn, shapeOfMongoCall } from './mongodb.ts';

const upsert = 'a.b.updateOne({"path":"/x(1)","n":{"$gt":-2.5}}, {"$set":{"k1":[1,2,"3"]}}, {"upsert":true})';

test('a command has its collection, and the plain values of its filter', () => {
  expect(mongoCallIn(upsert)).toEqual({
    collection: 'a.b',
    method: 'updateOne',
    where: { path: '/x(1)' },
    isUpsert: true,
  });
  expect(mongoCallIn('jobs.insertOne({"text":"cut…')).toMatchObject({ where: {}, isUpsert: false });
  expect(mongoCallIn('commitTransaction')).toBeNull();
});

test('its shape has the names of fields, and no values', () => {
  expect(shapeOfMongoCall(upsert)).toBe(
    'a.b.updateOne({path: ?,n: {$gt: ?}}, {$set: {k1: [?]}}, {upsert: ?})',
  );
  expect(shapeOfMongoCall('jobs.insertMany([{"a":1},{"b":2}])')).toBe('jobs.insertMany(?)');
});
