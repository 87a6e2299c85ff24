/** A service with known branches. A line that no call reaches ends with `// never`. */
export const shopFiles: { readonly [name: string]: string } = {
  'package.json': '{ "type": "module" }',
  'src/shop.ts': `import { fork } from 'node:child_process';
import { createServer } from 'node:http';
import { Worker } from 'node:worker_threads';
import { price } from './price.cjs';
import { label } from './shared.js';
import { Stock } from './stock.ts';
import { tax } from '../dist/tax.js';
import type { Order } from './types.ts';

const stock = new Stock();

function parse(text: string): Order | null {
  try {
    return JSON.parse(text) as Order;
  } catch {
    return null;
  }
}

async function refund(order: Order): Promise<void> { // never
  await import('./refunds.ts'); // never
  // A comment counts as its block does. // never
  stock.put(order.count); // never
} // never

createServer(async (request, response) => {
  const order = parse(decodeURIComponent(request.url!.slice(1)));
  if (order === null) return void response.end('bad');
  try {
    if (order.count < 0) {
      await refund( // never
        order, // never
      ); // never
    } // never
    stock.take(order.count);
    response.end(label(price(order.count) + tax(order.count)));
  } catch (error) {
    response.end(String(error)); // never
  } // never
}).listen(80);
fork(new URL('./child.js', import.meta.url).pathname);
new Worker(new URL('./thread.js', import.meta.url));
`,
  'src/stock.ts': `const noted = (..._all: unknown[]) => (..._target: unknown[]): void => {};

@noted('stock')
export class Stock {
  @noted(() => {
    return 'of a decorator'; // never
  })
  private left: number = 1_000;

  @noted('take')
  take(count: number): void {
    if (count > 1_000) {
      throw new RangeError('too many'); // never
    } // never
    this.left -= count;
  }

  put(count: number): void {
    this.left += count; // never
  } // never

  catch(error: unknown) { return error; }
}
`,
  'src/price.cjs': `#!/usr/bin/env node\r
exports.price = (count) => {\r
  if (count === 0) {\r
    return import('node:os').then(() => 0); // never\r
  } // never\r
  return count * 3;\r
};\r
`,
  'src/shared.js': `export function label(sum) {
  return 'sum ' + sum;
}
export function onlyForClients(order) {
  return encodeURIComponent(order); // never
} // never
`,
  'src/child.js': "if (process.send === undefined) {\n  console.log('alone'); // never\n} // never\n",
  'src/thread.js': "if (process.argv.length > 9) {\n  console.log('many'); // never\n} // never\n",
  'src/refunds.ts': 'export const refunds: number[] = [];\n',
  'src/types.ts': 'export interface Order {\n  count: number;\n}\n',
  'lib/tax.ts': `interface Rate {
  percent: number;
}
export function tax(count: number): number {
  const rate: Rate = { percent: 20 };
  try {
    return count * rate.percent;
  } catch {
    return 0; // never
  } // never
}
`,
  'client.js': `import { onlyForClients } from './src/shared.js';
const send = async (text) => (await fetch('http://shop/' + onlyForClients(text))).text();
export const buy = () => send('{"count":1}');
export const garble = () => send('{');
`,
  'shop.scenario.js': `import { calls, crashes, lostUpdates, scenario, services } from 'stormglass';
const shop = (more) => scenario({
  clients: 2,
  durationMs: 2_000,
  process: services({ shop: { run: './src/shop.ts', replicas: 2, ready: true } }, { client: './client.js' }),
  workload: calls({ buy: () => ({}), garble: () => ({}) }),
  ...more,
});
export const plain = shop({ name: 'plain', faults: [crashes()], properties: [] });
// Its runs are traced, so the loader changes the catch blocks.
export const traced = shop({ name: 'traced', properties: [lostUpdates()] });
`,
  'others.scenario.js': `import { redis, scenario, services } from 'stormglass';
const idle = { clients: 0, durationMs: 200, properties: [] };
export const onlyRedis = scenario({ name: 'only-redis', ...idle, process: services({ redis: redis() }) });
export const ports = scenario({ name: 'ports', ...idle, nodes: 1, process: ({ emit }) => ({ start: () => emit({ kind: 'up' }), receive() {} }) });
`,
};
