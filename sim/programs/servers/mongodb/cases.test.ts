import { expect, test } from 'vitest';
import type { RunOptions } from '../../harness.test-support.ts';
import { projectWith, runHosts } from '../../harness.test-support.ts';
import { connectionReset } from '../../../faults/nemesis/connections.ts';
import { crash } from '../../../faults/nemesis/crashes.ts';
import { attachServer, serverProgram } from '../index.ts';
import { answers, casesText, featuresText } from './testing/cases.test-support.ts';

const env = { MONGODB: JSON.stringify({ users: { ann: 'right' } }) };
const mongo = { file: serverProgram('mongodb'), prepare: attachServer, env };
const begin = `import { setTimeout as sleep } from 'node:timers/promises';
  import { MongoClient } from 'mongodb';
  const things = new MongoClient('mongodb://mongo/shop').db().collection('things');
  const names = async () => String(await things.distinct('_id'));`;

async function linesOf(text: string, argv: readonly string[] = [], options: RunOptions = {}) {
  const hosts = { mongo, program: { file: 'program.mjs', argv } };
  return (await runHosts(projectWith({ 'program.mjs': text, 'features.mjs': featuresText }), hosts, options))
    .linesByHost['program']!;
}

// The cases share a world, because each world loads the driver anew.
test('the cases are as on a real server', async () => {
  const names = Object.keys(answers);
  const lines = await linesOf(casesText, ['mongo', ...names]);
  expect(Object.fromEntries(lines.map((line, i) => [names[i], line]))).toEqual(answers);
});

test('a crash loses a write with w: 1, and keeps the others with their indexes and receipts', async () => {
  const program = `${begin}
    import { Long } from 'mongodb';
    const session = things.client.startSession();
    const insert = { insert: 'things', documents: [{ _id: 'majority', key: 1 }], txnNumber: new Long(1) };
    await things.createIndex({ key: 1 }, { unique: true });
    await things.db.command(insert, { session });
    await sleep(950 - process.uptime() * 1_000);
    await things.insertOne({ _id: 'one' }, { writeConcern: { w: 1 } });
    console.log(await names());
    await sleep(3_000);
    console.log(await names(), (await things.db.command(insert, { session })).n);
    await things.insertOne({ key: 1 }).catch(({ code }) => console.log(code));`;
  const faults = [{ fault: crash, hosts: ['mongo'], atMs: 1_000, forMs: 500 }];
  expect(await linesOf(program, [], { faults })).toEqual(['majority,one', 'majority 1', '11000']);
});

test('a change stream resumes after resets and a crash, and gives each lasting write once', async () => {
  const program = `${begin}
    const [seen, commands] = [[], []];
    const client = new MongoClient('mongodb://mongo/shop', { monitorCommands: true });
    client.on('commandStarted', ({ commandName }) => commands.push(commandName));
    client.db().collection('things').watch().on('change', ({ documentKey }) => seen.push(documentKey._id));
    await sleep(300);
    for (let _id = 0; _id < 60; _id += 1) {
      await things.insertOne({ _id }, { writeConcern: { w: 1 } }).catch(() => {});
      await sleep(30);
    }
    await sleep(1_000);
    const count = (name) => commands.filter((one) => one === name).length;
    const before = count('getMore');
    await sleep(10_000);
    console.log(String(seen) === (await names()), seen.length < 60, count('aggregate') > 2, count('getMore') - before);`;
  const faults = [
    ...[500, 600, 700, 800].map((atMs) => ({ fault: connectionReset, hosts: ['mongo'], atMs, forMs: 1 })),
    { fault: crash, hosts: ['mongo'], atMs: 1_500, forMs: 500 },
  ];
  expect(await linesOf(program, [], { faults, durationMs: 30_000 })).toEqual(['true true true 10']);
});

test('an expired document stays until the next round, and a transaction ends after a minute', async () => {
  const program = `${begin}
    await things.createIndex({ at: 1 }, { expireAfterSeconds: 5 });
    await things.insertMany([{ _id: 'old', at: new Date() }, { _id: 'text', at: 'x' }, { _id: 'late', at: new Date(Date.now() + 1e6) }]);
    const session = things.client.startSession();
    session.startTransaction();
    await things.deleteOne({ _id: 'text' }, { session });
    await sleep(50_000);
    console.log(await names());
    await things.updateOne({ _id: 'text' }, { $set: { n: 1 } });
    console.log(Math.floor(process.uptime()), await names(), await session.commitTransaction().catch(({ code }) => code));`;
  expect(await linesOf(program, [], { durationMs: 62_000 })).toEqual(['late,old,text', '60 late,text 251']);
});

test('a user needs the right password, and an unknown one is refused with advice', async () => {
  const logIn = (who: string) => `${begin}
    console.log(await MongoClient.connect('mongodb://${who}@mongo').then(() => 'in', ({ code }) => code));`;
  expect([await linesOf(logIn('ann:right')), await linesOf(logIn('ann:wrong'))]).toEqual([['in'], ['18']]);
  await expect(linesOf(`${begin} await MongoClient.connect('mongodb://bob:x@mongo');`)).rejects.toMatchObject(
    {
      next: expect.stringContaining('users: { "bob"'),
    },
  );
});

test.each([
  ['await things.watch([], { showExpandedEvents: true }).next();', 'the option showExpandedEvents'],
  ['await things.find().explain();', 'explain'],
  [`await things.db.createCollection('log', { capped: true, size: 1 });`, 'the option capped of create'],
])('what is not simulated is refused by name: %s', async (statement, name) => {
  await expect(linesOf(`${begin} ${statement}`)).rejects.toThrow(name);
});
