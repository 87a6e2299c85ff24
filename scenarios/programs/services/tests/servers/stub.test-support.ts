/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { timelineSentence } from '../../../../../reports/timeline/step.ts';
import { atEnd, calls, crashes, scenario } from '../../../../backends/index.ts';
import { inMacrotask } from '../../../../engine/run/macrotask.ts';
import { runSeed } from '../../../../engine/run/run-seed.ts';
import { services } from '../../services.ts';
import { stub } from '../../../servers/stub.ts';

const from = mkdtempSync(join(tmpdir(), 'provider-'));
beforeAll(() => {
  writeFileSync(
    join(from, 'provider.ts'),
    `export default {
       'POST /charges': ({ body, headers, requests }) => {
         const key = headers['idempotency-key'];
         const isKnown = key !== undefined && requests.some((one) => one.headers['idempotency-key'] === key);
         return { order: body.order, isNew: !isKnown };
       },
     };`,
  );
  for (const [name, headers] of [
    ['careless', '{}'],
    ['careful', "{ 'idempotency-key': String(order) }"],
  ]) {
    writeFileSync(
      join(from, `${name}.ts`),
      `import assert from 'node:assert';

       let paid = 0;
       export async function pay({ order }: { order: number }) {
         for (let attempt = 1; ; attempt += 1) {
           try {
             const answer = await fetch('http://provider/charges', {
               method: 'POST',
               headers: ${headers},
               body: JSON.stringify({ order }),
               signal: AbortSignal.timeout(1_000),
             });
             if (answer.ok) {
               paid += 1;
               return await answer.json();
             }
           } catch (error) {
             if (attempt === 3) throw error;
           }
         }
       }

       export async function nothingIsForgotten() {
         const charges = await (await fetch('http://provider/-/requests')).json();
         assert(paid > 0 && charges.length >= paid, \`\${paid} were paid, \${charges.length} are listed\`);
       }
       export async function nobodyPaidTwice() {
         const charges = await (await fetch('http://provider/-/requests')).json();
         assert(charges.length > 0);
         // A charge with the key of an earlier one is ignored.
         const paid = charges.map(({ headers, body }, i) => [headers['idempotency-key'] ?? i, body.order]);
         const orders = [...new Map(paid).values()];
         for (const order of orders)
           assert.equal(orders.filter((one) => one === order).length, 1, \`order \${order} was charged twice\`);
       }`,
    );
  }
});
afterAll(() => rmSync(from, { recursive: true }));

export const shop = (client: string, check = 'nobodyPaidTwice', options = {}) =>
  scenario({
    name: 'shop',
    clients: 2,
    durationMs: 5_000,
    faults: [crashes(options)],
    process: services({ provider: stub(join(from, 'provider.ts')) }, { client: `./${client}.ts`, from }),
    workload: calls({ pay: ({ client, calls }) => ({ order: calls * 2 + client }) }),
    properties: [atEnd(check)],
  });

export const violated = async (client: string): Promise<string[]> => {
  const messages: string[] = [];
  for (const seed of [1, 2, 3]) {
    const one = shop(client);
    const { findings, timeline = [] } = await inMacrotask(() => runSeed(one, seed));
    messages.push(...findings.map(({ message }) => message));
    messages.push(...timeline.map((step) => timelineSentence(step, one.plan(seed).world)));
    if (messages.length > 0) break;
  }
  return messages;
};
