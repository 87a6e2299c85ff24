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
  const indexes = uniqueIndexes(
    { text: read, values: [] },
    { text: write, values: [] },
    (value) => value === 'open',
  );
  expect(indexes.map(({ label }) => label).join(' | ')).toBe(expected);
});

test.each([
  ['users.aggregate([{"$match":{"team":7}},{"$group":{"_id":1,"n":{"$sum":1}}}])', true],
  ['users.aggregate([{"$match":{"team":7}},{"$count":"n"}])', true],
  ['users.count({"team":7})', true],
  ['users.aggregate([{"$group":{"_id":1,"n":{"$sum":"$price"}}}])', false],
  ['users.findOne({"note":"count(me)"})', false],
])('whether %s counts: %s', (text, expected) => expect(isCount({ text, values: [] })).toBe(expected));

test.each([
  ['{"name":"a"}', '{"locale":"de","strength":1}', 'name (in any case of letters, with or without accents)'],
  ['{"name":"/^a\\\\.b$/i"}', undefined, 'name (in any case of letters)'],
  ['{"name":{"$regex":"^a$","$options":"i"}}', undefined, 'name (in any case of letters)'],
])('the index for %s takes the collation %s', (filter, collation, words) => {
  const read = { text: `users.findOne(${filter})`, values: [], facts: collation ? { collation } : {} };
  expect(uniqueIndexes(read, { text: INSERT, values: [] }, () => false)).toMatchObject([
    {
      rule: `No two rows of users can ever have the same ${words}.`,
      statement: expect.stringContaining(`"collation":${collation ?? '{"locale":"en","strength":2}'}`),
    },
  ]);
});

test('a pattern that matches several texts gets no index', () => {
  const read = { text: 'users.findOne({"name":"/^a+$/i"})', values: [] };
  expect(uniqueIndexes(read, { text: INSERT, values: [] }, () => false)).toEqual([]);
});
