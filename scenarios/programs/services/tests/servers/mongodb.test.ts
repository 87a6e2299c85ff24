import { expect, test } from 'vitest';
import { projectWith } from '../../../../../sim/programs/harness.test-support.ts';
import {
  exactly,
  inMacrotask,
  lostUpdates,
  mongodb,
  runSeed,
  scenario,
  services,
} from '../../../../backends/index.ts';
import type { ExactRun, Property } from '../../../../backends/index.ts';

const client = `import assert from 'node:assert';
  import { setTimeout as sleep } from 'node:timers/promises';
  import { MongoClient } from 'mongodb';
  const pages = new MongoClient('mongodb://mongo/site').db().collection('pages');
  export const visit = () => pages.updateOne({ path: '/' }, { $inc: { n: 1 } }, { upsert: true });
  export async function change({ filter, update }) {
    await pages.findOne();
    await sleep(400);
    await pages.updateOne(filter, update);
  }
  export async function merge() {
    const { _id } = await pages.findOne();
    const drafts = pages.db.collection('drafts');
    await drafts.insertOne({ _id, n: 7 });
    await sleep(400);
    await drafts.aggregate([{ $merge: 'pages' }]).toArray();
  }
  export async function isOne() {
    assert.equal(await pages.countDocuments(), 1);
  }`;

function run(
  properties: readonly Property[],
  ops: readonly object[],
  faults: ExactRun['faults'] = [],
  dump: number[] = [],
  files: Record<string, string> = { 'client.mjs': client },
) {
  const process = services({ mongo: mongodb() }, { client: './client.mjs', from: projectWith(files) });
  const operations = ops.map((op, i) => ({ atMs: 100 + 250 * i, client: `client-${1 + (i % 2)}`, op }));
  const site = scenario({ name: 'site', clients: 2, process, properties });
  return inMacrotask(() =>
    runSeed(exactly(site, { servers: 1, untilMs: 1_000, operations, faults }), 1, { dump }),
  );
}

test('an upsert that gives way makes a second document, and the timeline says why', async () => {
  const faults = [
    { atMs: 1, forMs: 400, fault: 'slow-statement', on: { event: 'statement', text: 'pages.updateOne' } },
  ] as const;
  const { timeline = [], views } = await run(
    [],
    [{ f: 'visit' }, { f: 'visit' }, { f: 'isOne' }],
    faults,
    [0],
  );
  expect(timeline.map(({ text }) => text).join('\n')).toMatch(
    /found no document, and then, before its insert[^]*does not search again/,
  );
  const document = expect.stringMatching(/^site\.pages: \{"_id":"\w{24}","path":"\/","n":1\}$/) as string;
  expect(views![0]!.state).toMatchObject({ holds: [document, document] });
});

const lost = [
  expect.stringMatching(/site\.pages:\w+\.n was read as 1, and later overwritten with 7/) as string,
];

test.each([
  [{ path: '/' }, { $set: { n: 7 } }, lost],
  [{}, { $inc: { n: 7 }, $set: { title: 'Home' } }, []],
  [{ n: { $lt: 7 } }, { $set: { n: 7 } }, []],
  [{ path: '/' }, { $set: { path: '/moved', n: 7 } }, []],
])('lostUpdates() accuses only a blind write: %j, %j', async (filter, update, messages) => {
  const ops = [{ f: 'visit' }, { f: 'change', filter, update }, { f: 'visit' }];
  expect((await run([lostUpdates()], ops)).findings.map(({ message }) => message)).toEqual(messages);
});

test('a lost update in a package has its lines, although the driver has not read the last response', async () => {
  const files = {
    'client.mjs': "export * from './lib/node_modules/site/index.mjs';",
    'lib/node_modules/site/index.mjs': client,
  };
  const ops = [{ f: 'visit' }, { f: 'change', filter: {}, update: { $set: { n: 7 } } }, { f: 'visit' }];
  const { timeline = [] } = await run([lostUpdates()], ops, [], [], files);
  expect(timeline.at(-1)?.mistake?.places).toEqual(['site/index.mjs:9', 'site/index.mjs:7']);
});

test('lostUpdates() sees the writes of $merge', async () => {
  const { findings } = await run([lostUpdates()], [{ f: 'visit' }, { f: 'merge' }, { f: 'visit' }]);
  expect(findings.map(({ message }) => message)).toEqual(lost);
});

test('a full disk ends the server, which is no violation', async () => {
  const faults = [{ atMs: 50, forMs: 200, fault: 'disk-full-for-a-while', hosts: ['mongo'] }];
  expect((await run([], [{ f: 'visit' }], faults)).findings).toEqual([]);
});

test('wrong options are refused at once', () => {
  expect(() => mongodb({ users: { root: 1 as never } })).toThrow('must give a password for each user');
  expect(() => mongodb({ replicaSet: '' })).toThrow('must be a name');
});
