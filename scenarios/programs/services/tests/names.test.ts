import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { processAlive } from '../../../../properties/process-alive.ts';
import { formatViolation } from '../../../../reports/terminal/why.ts';
import { style } from '../../../../reports/words/style.ts';
import { scenario } from '../../scenario.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { services } from '../services.ts';

let from = '';
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'names-'));
  writeFileSync(
    join(from, 'stock.ts'),
    `import { createServer } from 'node:http';
     createServer((request, response) => {
       if (request.url === '/take/7') throw new Error('nothing left of 7');
       response.end('taken');
     }).listen(8080);`,
  );
  writeFileSync(
    join(from, 'customer.ts'),
    `export const take = async ({ n }: { n: number }) => (await fetch('http://stock:8080/take/' + n)).text();`,
  );
});
afterAll(() => rmSync(from, { recursive: true }));

test('reports use the host names of the programs', async () => {
  const stock = scenario({
    name: 'stock',
    nodes: 2,
    clients: 2,
    durationMs: 5_000,
    properties: [processAlive],
    process: services({ stock: { run: './stock.ts', replicas: 2 } }, { client: './customer.ts', from }),
    workload: {
      draw: ({ client }) => ({
        mode: 'closed',
        operations: [1, 2, 3].map((i) => ({
          waitUs: 100_000,
          op: { f: 'take', n: client === 1 ? i + 4 : i },
        })),
      }),
    },
  });
  const result = await inMacrotask(() => runSeed(stock, 1));
  const [finding] = result.findings;
  expect(finding?.message).toMatch(/^stock-[12] threw: Error: nothing left of 7/);
  const reported = { ...result, ...stock.plan(1).world, finding: finding!, repro: null, file: null };
  const text = formatViolation(reported, style(false)).join('\n');
  expect(text).toMatch(/client-2 called take\(n: 7\)/);
  expect(text.replace(/\s+/g, ' ')).toMatch(/stock-[12] threw \(stock.ts:3\): Error: nothing left of 7/);
  expect(text).toMatch(/--focus stock-[12] --dump stock-[12]$/m);
  expect(text).not.toMatch(/\b[nc]\d\b/);
});
