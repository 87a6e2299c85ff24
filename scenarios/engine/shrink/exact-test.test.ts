import { expect, test } from 'vitest';
import type { Process } from '../../../core/ports.ts';
import { processAlive } from '../../../properties/process-alive.ts';
import { scenario } from '../author/define.ts';
import { exactly } from '../author/exactly.ts';
import { runSeed } from '../run/run-seed.ts';
import { exactTest } from './exact-test.ts';

const idle: Process = { receive() {}, wake() {} };
const shop = scenario({
  name: 'shop',
  nodes: 1,
  clients: 1,
  durationMs: 100,
  process: {
    name: 'shop',
    process: () => idle,
    client: () => ({
      ...idle,
      invoke() {
        throw new Error('out of stock');
      },
    }),
  },
  properties: [processAlive],
});

test('an operation that began while hosts were healed stays in the test', () => {
  const operations = [{ atMs: 150, client: 'c0', op: { f: 'order' } }];
  const run = { servers: 1, untilMs: 100, healMs: { quorum: 0, all: 100 }, operations };
  const plan = exactly(shop, run).plan(1);
  const [finding] = runSeed(shop, 1, { plan }).findings;
  const pinned = { plan, decisions: [], resolutions: [] };
  expect(exactTest(shop, pinned, finding!, 10_000, () => {})?.run.operations).toHaveLength(1);
});
