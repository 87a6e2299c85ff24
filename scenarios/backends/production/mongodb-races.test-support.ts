/** Usual mistakes with MongoDB, each with its mended form, in an ordinary service. */
import { projectWith } from '../../../sim/programs/harness.test-support.ts';
import {
  atEnd,
  calls,
  healthy,
  inMacrotask,
  mongodb,
  production,
  runSeed,
  scenario,
  services,
} from '../index.ts';
import type { Scenario } from '../index.ts';

interface Mistake {
  /** The service runs one of these two for each `name`. */
  readonly wrong: string;
  readonly right: string;
  /** The right form runs this once, at its start. */
  readonly index?: string;
}

const unique = `await things.createIndex({ name: 1 }, { unique: true });`;
const upsert = `await things.updateOne({ name }, { $inc: { visits: 1 } }, { upsert: true });`;
const transfer = `async (session) => {
  await totals.updateOne({ _id: 1 }, { $inc: { n: -1 } }, { session });
  await totals.updateOne({ _id: 2 }, { $inc: { n: 1 } }, { session });
}`;

export const mistakes = {
  'look then insert': {
    wrong: `if ((await things.findOne({ name })) === null) await things.insertOne({ name });`,
    right: `await things.insertOne({ name }).catch((error) => { if (error.code !== 11000) throw error; });`,
    index: unique,
  },
  'read then save': {
    wrong: `const total = await totals.findOne({ _id: 1 });
      await totals.updateOne({ _id: 1 }, { $set: { n: total.n + amount } });`,
    right: `for (let done = false; !done; ) {
        const { n, version } = await totals.findOne({ _id: 1 });
        const change = { $set: { n: n + amount }, $inc: { version: 1 } };
        done = (await totals.updateOne({ _id: 1, version }, change)).matchedCount === 1;
      }`,
  },
  'an upsert without a unique index': { wrong: upsert, right: upsert, index: unique },
  'a transaction without a retry': {
    wrong: `await client.withSession(async (session) => {
        session.startTransaction();
        await (${transfer})(session);
        await session.commitTransaction();
      });`,
    right: `await client.withSession((session) => session.withTransaction(${transfer}));`,
  },
} satisfies { readonly [name: string]: Mistake };

export function shopWith({ index = '', ...forms }: Mistake, form: 'wrong' | 'right'): Scenario {
  const from = projectWith({
    'setup.mjs': `import { MongoClient } from 'mongodb';
      const db = (await MongoClient.connect('mongodb://mongo/shop')).db();
      const things = db.collection('things');
      await db.collection('totals').insertMany([1, 2].map((_id) => ({ _id, n: 0, version: 0 })));
      ${form === 'right' ? index : ''}
      process.exit();`,
    'shop.mjs': `import { createServer } from 'node:http';
      import { MongoClient } from 'mongodb';
      const client = new MongoClient('mongodb://mongo/shop', { socketTimeoutMS: 5_000 });
      // Without this, one failed first command would leave the client closed for good.
      while (await client.connect().then(() => false, () => true));
      const [things, totals] = ['things', 'totals'].map((name) => client.db().collection(name));
      async function work(name, amount) {
        if (name === 'twice') return things.aggregate([{ $sortByCount: '$name' }, { $match: { count: { $gt: 1 } } }]).toArray();
        ${forms[form]}
      }
      createServer((request, response) => {
        const [, name, amount] = request.url.split('/');
        work(name, Number(amount)).then((result) => response.end(JSON.stringify(result ?? [])), (error) => response.writeHead(500).end(error.message));
      }).listen(80);`,
    'client.mjs': `import assert from 'node:assert';
      async function ask(path) {
        const answer = await fetch('http://shop/' + path, { method: 'POST', signal: AbortSignal.timeout(20_000) });
        if (!answer.ok) throw new Error('status ' + answer.status + ' ' + (await answer.text()));
        return answer.json();
      }
      export const visit = ({ name, amount }) => ask(name + '/' + amount);
      export async function namesAreUnique() {
        const [twice] = await ask('twice');
        assert(twice === undefined, 'there are two documents of ' + twice?._id);
      }`,
  });
  return scenario({
    name: 'shop',
    clients: 3,
    durationMs: 4_000,
    process: services(
      { mongo: mongodb(), shop: { run: 'shop.mjs', replicas: 2, ready: true } },
      { from, client: 'client.mjs', setup: ['setup.mjs'] },
    ),
    workload: calls({ visit: ({ unique: id, random }) => ({ name: id(), amount: random.between(1, 99) }) }),
    faults: production(),
    properties: [...healthy({ leaks: false }), atEnd('namesAreUnique')],
  });
}

/** @returns the seed and the message of the first violation */
export async function firstViolation(shop: Scenario, seeds: number): Promise<string | null> {
  for (let seed = 1; seed <= seeds; seed += 1) {
    const { findings } = await inMacrotask(() => runSeed(shop, seed, { withTimeline: false }));
    if (findings[0] !== undefined) return `seed ${seed}: ${findings[0].message}`;
  }
  return null;
}
