import { expect, test } from 'vitest';
import { mongodb, postgres } from '../../../scenarios/backends/index.ts';
import { timelineOfLock } from './locks.test-support.ts';

const inOrder = (steps: readonly string[], ...patterns: readonly RegExp[]): readonly number[] =>
  steps.map((step) => patterns.findIndex((pattern) => pattern.test(step))).filter((index) => index >= 0);

const withPostgres = (client: string): Promise<readonly string[]> =>
  timelineOfLock(
    (schema) => postgres({ schema }),
    `import pg from 'pg';
    const db = new pg.Client('postgres://app@store/app').on('error', () => {});
    await db.connect();
    const writeOther = (name) => db.query('INSERT INTO mutexes (name, taken) VALUES ($1, true) RETURNING 1 AS ' + name, [name]);
    ${client}`,
    "CREATE TABLE mutexes (name text PRIMARY KEY, taken bool); INSERT INTO mutexes VALUES ('m7', false);",
  );

test('a lock in a row of PostgreSQL has its release and that commit, among writes to other rows', async () => {
  const steps = await withPostgres(`
    const acquire = () => db.query("UPDATE mutexes SET taken = true WHERE name = 'm7' AND taken = false");
    const meddle = async () => {
      for (const text of ['BEGIN', "UPDATE mutexes SET taken = false WHERE name = 'm7' AND taken = true", 'COMMIT'])
        await db.query(text);
    };`);
  expect(
    inOrder(
      steps,
      /first.*SET taken = true/,
      /third.*SET taken = false/,
      /third.*COMMIT/,
      /second.*SET taken = true/,
    ),
  ).toEqual([0, 1, 2, 3]);
  expect(steps.filter((step) => step.includes('INSERT')).length).toBeLessThan(30);
});

test('an advisory lock has the end of the connection that held it', async () => {
  const steps = await withPostgres(`
    const acquire = async (owner) => {
      await db.query('SELECT pg_advisory_lock(7)');
      if (owner === 'first') setTimeout(() => db.end(), 100);
    };
    const meddle = () => db.query('SELECT pg_advisory_unlock(7)');`);
  expect(
    inOrder(
      steps,
      /first.*advisory_lock/,
      /^first closed/,
      /third.*advisory_unlock/,
      /second.*advisory_lock/,
    ),
  ).toEqual([0, 1, 2, 3]);
});

const withMongo = (client: string): Promise<readonly string[]> =>
  timelineOfLock(
    () => mongodb(),
    `import { MongoClient } from 'mongodb';
    const db = (await MongoClient.connect('mongodb://store/app')).db();
    const mutexes = db.collection('mutexes');
    const acquire = (owner) => mutexes.insertOne({ _id: 'm7', owner, at: new Date() });
    const writeOther = (name) => db.collection(name).insertOne({});
    ${client}`,
  );

test('a lock in a document of MongoDB has its removal', async () => {
  const steps = await withMongo(`const meddle = () => mutexes.deleteMany({ at: { $lt: new Date() } });`);
  expect(
    inOrder(steps, /first.*mutexes.insertOne/, /third.*deleteMany/, /second.*mutexes.insertOne/),
  ).toEqual([0, 1, 2]);
});

test('a lock in a document of MongoDB has its removal by a TTL index', async () => {
  const steps = await withMongo(`const meddle = async () => {
      await mutexes.createIndex({ at: 1 }, { expireAfterSeconds: 0 });
      await db.admin().command({ setParameter: 1, ttlMonitorSleepSecs: 1 });
    };`);
  expect(
    inOrder(
      steps,
      /first.*mutexes.insertOne/,
      /^store let app.mutexes:m7 expire/,
      /second.*mutexes.insertOne/,
    ),
  ).toEqual([0, 1, 2]);
});
