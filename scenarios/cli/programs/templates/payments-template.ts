/**
 * `init services` writes a shop of ordinary code that charges some orders twice, and the scenario that finds
 * it. docs/recipes/double-charge/ follows it to the fix.
 */
import type { Example } from '../../init/init-templates.ts';

const shop = `/** Takes the payment for an order, once, whichever replica is asked. */
import { setTimeout as sleep } from 'node:timers/promises';
import express from 'express';
import { Redis } from 'ioredis';

const redis = new Redis('redis://redis');
const shop = express();

shop.post('/orders/:id/pay', async (request, response) => {
  const { id } = request.params;
  // One payment at a time. The lock ends by itself, in case this replica dies.
  while (!(await redis.set(\`lock:\${id}\`, 'taken', 'PX', 1_000, 'NX'))) await sleep(50);
  if (!(await redis.get(\`paid:\${id}\`))) {
    await fetch('http://bank/charges', { method: 'POST', body: id });
    await redis.set(\`paid:\${id}\`, 'yes');
  }
  await redis.del(\`lock:\${id}\`);
  response.end('paid');
});
shop.listen(80);
`;

const bank = `/** Stands for the payment provider, which takes one payment for each idempotency key. */
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const charges: string[] = [];
const keys = new Set<unknown>();

createServer(async (request, response) => {
  const { 'idempotency-key': key } = request.headers;
  const isNew = key === undefined || !keys.has(key);
  keys.add(key);
  if (request.method === 'POST' && isNew) charges.push(await text(request));
  if (process.env['SLOW'] && Math.random() < 0.05) await sleep(2_000);
  response.end(request.method === 'POST' ? 'charged' : JSON.stringify(charges));
}).listen(80);
`;

const customer = `/** What clients do, and what must be true in the end. */
import assert from 'node:assert/strict';

const paid: string[] = [];

/** Some people press the button twice. */
export async function pay({ order }: { order: number }) {
  const press = () => fetch(\`http://shop/orders/\${order}/pay\`, { method: 'POST' });
  const responses = await Promise.all([press(), press()]);
  if (!responses.some(({ ok }) => ok)) throw new Error('the shop has refused the payment');
  paid.push(String(order));
}

const chargesAtBank = async () => (await (await fetch('http://bank/charges')).json()) as string[];

export async function nobodyPaysTwice() {
  const charges = await chargesAtBank();
  const twice = charges.find((order, i) => charges.indexOf(order) !== i);
  assert(twice === undefined, \`order \${twice} was charged twice\`);
}

/** Without this check, a shop that charges nobody, or that has stopped working, would pass. */
export async function paidOrdersAreCharged() {
  await pay({ order: -1 });
  const charges = await chargesAtBank();
  const free = paid.find((order) => !charges.includes(order));
  assert(free === undefined, \`order \${free} was confirmed, but not charged\`);
}
`;

const scenario = (
  node: number,
): string => `/** Three customers, a Redis, a bank, and two replicas of the shop; each pauses at times. */
import { atEnd, calls, lostUpdates, pauses, redis, scenario, services } from 'stormglass';

export default scenario({
  name: 'payments',
  clients: 3,
  durationMs: 20_000,
  process: services(
    { redis: redis(), bank: './bank.ts', shop: { run: './shop.ts', replicas: 2 } },
    { client: './customer.ts', node: ${node} },
  ),
  workload: calls({ pay: ({ random }) => ({ order: random.below(1_000_000) }) }),
  faults: [pauses()],
  properties: [atEnd('nobodyPaysTwice'), atEnd('paidOrdersAreCharged'), lostUpdates()],
});
`;

const test = `import { expectHolds } from 'stormglass';
import { test } from 'vitest';
import payments from './payments.scenario.js';

// If a seed fails, the rest of these three minutes is there to find out why.
test('nobody pays twice, whatever the faults', async () => {
  await expectHolds(payments, { seeds: 20 });
}, 180_000);
`;

/** @param node the major version of Node that the programs see */
export const payments = (node: number): Example => ({
  files: [
    { path: 'shop.ts', about: 'a service: replace it with your own', text: shop },
    { path: 'bank.ts', about: 'an external service', text: bank },
    { path: 'customer.ts', about: 'what clients do, and what must be true', text: customer },
    { path: 'payments.scenario.ts', about: 'a scenario: services, load, faults', text: scenario(node) },
    { path: 'payments.test.ts', about: 'runs that scenario as a Vitest test', text: test },
  ],
  packages: ['express', 'ioredis'],
  scenario: 'payments.scenario.ts',
  next: [
    'The example shop can charge an order twice. Replay the seed that shows it. Then fix shop.ts:',
    "send the order to the bank in the header 'idempotency-key'.",
  ],
});
