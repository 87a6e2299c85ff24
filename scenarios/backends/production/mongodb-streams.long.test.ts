/** A worker follows a change stream under the faults of `production()`. */
import { expect, test } from 'vitest';
import { projectWith } from '../../../sim/programs/harness.test-support.ts';
import { atEnd, calls, healthy, mongodb, production, scenario, services } from '../index.ts';
import type { Scenario } from '../index.ts';
import { firstViolation } from './mongodb-races.test-support.ts';

const connect = `import { setTimeout as sleep } from 'node:timers/promises';
  import { MongoClient } from 'mongodb';
  const client = new MongoClient('mongodb://mongo/shop', { socketTimeoutMS: 5_000 });
  while (await client.connect().then(() => false, () => true));
  const [orders, copies, tokens] = ['orders', 'copies', 'tokens'].map((name) => client.db().collection(name));`;

/** @param options those of the worker's `watch()` */
function shopWith(options: string): Scenario {
  const from = projectWith({
    'setup.mjs': `${connect}
      const stream = orders.watch();
      await stream.tryNext();
      await tokens.insertOne({ token: stream.resumeToken });
      process.exit();`,
    'worker.mjs': `${connect}
      async function follow() {
        const { token } = await tokens.findOne();
        for await (const { _id, documentKey } of orders.watch([], ${options})) {
          await orders.aggregate([{ $match: documentKey }, { $merge: 'copies' }]).toArray();
          await tokens.updateOne({}, { $set: { token: _id } });
        }
      }
      for (;;) await follow().catch(() => sleep(200));`,
    'shop.mjs': `${connect}
      import { createServer } from 'node:http';
      async function work(_id) {
        if (_id === 'missing') return (await orders.countDocuments()) - (await copies.countDocuments());
        await orders.updateOne({ _id }, { $set: { isPaid: true } }, { upsert: true });
      }
      createServer(({ url }, response) => {
        work(url.slice(1)).then((result) => response.end(String(result)), () => response.writeHead(503).end());
      }).listen(80);`,
    'client.mjs': `import assert from 'node:assert';
      import { setTimeout as sleep } from 'node:timers/promises';
      async function ask(path) {
        const answer = await fetch('http://shop/' + path, { method: 'POST', signal: AbortSignal.timeout(20_000) });
        if (!answer.ok) throw new Error('status ' + answer.status);
        return answer.text();
      }
      export const order = ({ id }) => ask(id);
      export async function allAreCopied() {
        for (let i = 0; (await ask('missing')) !== '0'; i += 1) await sleep(1_000, assert(i < 20, 'an order has no copy'));
      }`,
  });
  return scenario({
    name: 'shop',
    clients: 2,
    durationMs: 4_000,
    process: services(
      { mongo: mongodb(), shop: { run: 'shop.mjs', ready: true }, worker: 'worker.mjs' },
      { from, client: 'client.mjs', setup: ['setup.mjs'] },
    ),
    workload: calls({ order: ({ unique }) => ({ id: unique() }) }),
    faults: production(),
    properties: [...healthy(), atEnd('allAreCopied')],
  });
}

test('a worker that saves its resume token misses no event', async () => {
  expect(await firstViolation(shopWith('{ resumeAfter: token }'), 6)).toBeNull();
});

test('a worker without a token misses one', async () => {
  expect(await firstViolation(shopWith('{}'), 20)).toMatch(/an order has no copy/);
});
