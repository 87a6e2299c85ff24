import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scenario } from '../scenario.ts';
import type { Nemesis } from '../../backends/index.ts';
import { crashes, partitions } from '../../backends/index.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { verifySeed } from '../../engine/run/verify-run.ts';
import { services } from './services.ts';

let from = '';
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'services-'));
  mkdirSync(from, { recursive: true });
  writeFileSync(
    join(from, 'shop.ts'),
    `import { createServer } from 'node:http';
     import { hostname } from 'node:os';
     let sold: number = 0;
     createServer((_request, response) => {
       setTimeout(() => response.end(JSON.stringify({ host: hostname(), sold: ++sold })), 5);
     }).listen(8080, () => console.log('open'));`,
  );
  writeFileSync(
    join(from, 'customer.ts'),
    `export async function buy(): Promise<unknown> {
       const answer = await fetch('http://shop:8080/', { signal: AbortSignal.timeout(500) });
       return answer.json();
     }`,
  );
});
afterAll(() => rmSync(from, { recursive: true }));

const shop = (faults: Nemesis[] = []) =>
  scenario({
    name: 'shop',
    nodes: 3,
    clients: 4,
    durationMs: 3_000,
    properties: [],
    faults,
    process: services({ shop: { run: './shop.ts', replicas: 3 } }, { client: './customer.ts', from }),
    workload: {
      draw: ({ random, totalUs }) => ({
        mode: 'closed',
        operations: Array.from({ length: totalUs / 50_000 }, () => ({
          waitUs: random.below(100_000),
          op: { f: 'buy' },
        })),
      }),
    },
  });

test('an ordinary HTTP service runs on several hosts, which share the requests', async () => {
  const lines: unknown[] = [];
  const hosts = new Set<string>();
  const listener = {
    printed: ({ text }: { text?: unknown }) => void lines.push(text),
    completed: ({ value }: { value?: unknown }) => void hosts.add((value as { host: string }).host),
  };
  const result = await inMacrotask(() => runSeed(shop(), 1, { listener }));
  expect(result.findings).toEqual([]);
  expect(result.counts.operationsOk).toBeGreaterThan(100);
  expect(lines).toEqual(['open', 'open', 'open']);
  expect(hosts.size).toBeGreaterThan(1);
});

test('faults affect it, deterministically', async () => {
  const stormy = shop([crashes(), partitions()]);
  const result = await inMacrotask(() => runSeed(stormy, 3));
  expect(result.counts.operationsOk).toBeGreaterThan(20);
  expect(await inMacrotask(() => verifySeed(stormy, 3, result.hash))).toEqual({ same: true });
});
