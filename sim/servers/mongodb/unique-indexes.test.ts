import { expect, test } from 'vitest';
import { isCount, uniqueIndexes } from './unique-indexes.ts';

const INSERT = 'users.insertOne({"email":"a"})';
const UPSERT = 'users.updateOne({"email":"a"}, {"$inc":{"n":1}}, {"upsert":true})';
const OTHERS = 'users.findOne({"email":"a","_id":{"$ne":"7"}})';

test.each([
  ['users.findOne({"email":"a","deletedAt":null})', INSERT, 'users (email, deletedAt)'],
  ['users.find({"$or":[{"email":"a"},{"name":{"$in":["b"]}}]})', INSERT, 'users (email) | users (name)'],
  [
    'users.aggregate([{"$match":{"team":7,"status":"open"}},{"$group":{"_id":1}}])',
    INSERT,
    'users (team) for {"status":"open"}',
  ],
  [UPSERT, UPSERT, 'users (email)'],
  [OTHERS, 'users.updateOne({"_id":"7"}, {"$set":{"email":"a"}})', 'users (email)'],
  [OTHERS, 'users.updateOne({"_id":"7"}, {"$set":{"name":"a"}})', ''],
  ['users.find({"room":1,"from":{"$lt":5}})', INSERT, ''],
  ['users.findOne({"_id":"7"})', INSERT, ''],
  ['users.find({})', INSERT, ''],
  ['teams.findOne({"email":"a"})', INSERT, ''],
  ['users.findOne({"email":"a…', INSERT, ''],
])('the index for %s and %s', (read, write, expected) => {
  const indexes = uniqueIndexes({ text: read, values: [] }, { text: write, values: [] }, 'POST /users');
  expect(indexes.map(({ label }) => label).join(' | ')).toBe(expected);
});

test.each([
  ['users.aggregate([{"$match":{"team":7}},{"$group":{"_id":1,"n":{"$sum":1}}}])', true],
  ['users.aggregate([{"$match":{"team":7}},{"$count":"n"}])', true],
  ['users.count({"team":7})', true],
  ['users.aggregate([{"$group":{"_id":1,"n":{"$sum":"$price"}}}])', false],
  ['users.findOne({"note":"count(me)"})', false],
])('whether %s counts: %s', (text, expected) => expect(isCount({ text, values: [] })).toBe(expected));
