import { expect, test } from 'vitest';
import { conditionsOf } from './conditions.ts';

test.each([
  ['users.findOne({"email":"a@b.c","age":{"$gt":3},"gone":null})', 'users.email=a@b.c'],
  [
    'a.b.find({"$or":[{"n":{"$in":[1,9007199254740993]}},{"x.y":{"$eq":true}}]})',
    'a.b.n=1 a.b.n=9007199254740993 a.b.x.y=true',
  ],
  ['carts.updateOne({"items":{"$elemMatch":{"id":"7"}}}, {"$set":{"n":2}})', 'carts.items.id=7'],
  ['carts.findOneAndUpdate({}, {"n":2})', ''],
  ['users.insertOne({"n":2})', ''],
  [
    'users.count({"a":"/^x\\\\.y$/i","b":{"$regex":".*z.*","$options":"i"},"c":"/a|b/"})',
    'users.a=x.y users.b=z',
  ],
  ['users.distinct("role", {"n":1})', 'users.n=1'],
  ['users.bulkWrite([{"q":{"n":1},"u":{"n":2}},{"q":{"n":3}}])', 'users.n=1 users.n=3'],
  [
    'a.aggregate([{"$match":{"n":1}},{"$lookup":{"from":"b","pipeline":[{"$match":{"m":2}}]}}])',
    'a.n=1 b.m=2',
  ],
  ['users.deleteMany({"$and":[{"n":1},{"m":"cut…', 'users.n=1'],
  ['users.find({"n":{"$in":[1,23…', 'users.n=1'],
  ['commitTransaction', ''],
])('%s', (text, expected) => {
  const found = conditionsOf(text).map(({ table, column, value }) => `${table}.${column}=${value}`);
  expect(found.join(' ')).toBe(expected);
});
