/**
 * The example of `init services`. A race within one host shows its bug, and so does a pause
 * of a host.
 */
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { payments } from '../../../cli/programs/templates/payments-template.ts';
import { pauses } from '../../../backends/index.ts';
import type { Nemesis } from '../../../backends/index.ts';
import { atEnd } from '../../../engine/author/at-end.ts';
import { scenario } from '../../scenario.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { calls } from '../clients/calls.ts';
import { redis } from '../../servers/redis.ts';
import { services } from '../services.ts';
import type { Service } from '../services.ts';

let from = '';
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'payments-'));
  symlinkSync(resolve('node_modules'), join(from, 'node_modules'));
  for (const { path, text } of payments(20).files) writeFileSync(join(from, path), text);
  const shop = payments(20).files.find(({ path }) => path === 'shop.ts')!.text;
  const mended = shop.replace('body: id }', "body: id, headers: { 'idempotency-key': id } }");
  expect(mended).not.toBe(shop);
  writeFileSync(join(from, 'mended-shop.ts'), mended);
});
afterAll(() => rmSync(from, { recursive: true }));

/** Whether an order was charged twice in one of four seeds. */
async function twice(bank: Service, shop: Service, faults: readonly Nemesis[]): Promise<boolean> {
  const world = scenario({
    name: 'payments',
    clients: 3,
    durationMs: 10_000,
    faults,
    properties: [atEnd('nobodyPaysTwice')],
    process: services({ redis: redis(), bank, shop }, { client: './customer.ts', from }),
    workload: calls({ pay: ({ random }) => ({ order: `order-${random.below(1_000_000)}` }) }),
  });
  for (const seed of [1, 2, 3, 4]) {
    const { findings } = await inMacrotask(() => runSeed(world, seed, { withTimeline: false }));
    expect(findings.every(({ property }) => property === 'nobodyPaysTwice')).toBe(true);
    if (findings.length > 0) return true;
  }
  return false;
}

const bank = { run: './bank.ts' };
const slowBank = { run: './bank.ts', env: { SLOW: '1' } };

test('an order is charged twice if a host pauses until its lock expires', async () => {
  expect(await twice(bank, { run: './shop.ts', replicas: 2 }, [pauses()])).toBe(true);
  expect(await twice(bank, { run: './mended-shop.ts', replicas: 2 }, [pauses()])).toBe(false);
});

test('an order is charged twice without faults if the bank takes longer than the lock lasts', async () => {
  expect(await twice(slowBank, { run: './shop.ts' }, [])).toBe(true);
  expect(await twice(slowBank, { run: './mended-shop.ts' }, [])).toBe(false);
});
