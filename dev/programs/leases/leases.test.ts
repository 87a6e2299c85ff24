/** A typical replicated lease service, checked by a model. */
import { expect, test } from 'vitest';
import { leasedLockOf } from '../../../properties/index.ts';
import { calls, linearizable, scenario, services } from '../../../scenarios/backends/index.ts';
import { inMacrotask } from '../../../scenarios/engine/run/macrotask.ts';
import { runSeed } from '../../../scenarios/engine/run/run-seed.ts';

// Clocks drift, so half a second of a server may be a little less.
const lease = leasedLockOf({ leaseUs: 490_000, acquireRenews: true });

test('the timeline names the line of the timer that ends a renewed lease too early', async () => {
  const leases = scenario({
    name: 'leases',
    clients: 2,
    durationMs: 5_000,
    process: services({ keeper: { run: './keeper.ts', replicas: 3 } }, { client: './client.ts' }),
    workload: calls({ acquire: ({ client }) => ({ client }) }),
    properties: [linearizable(lease)],
  });
  const { findings, timeline } = await inMacrotask(() => runSeed(leases, 1));
  expect(findings[0]).toMatchObject({ property: 'linearizable-leased-lock' });
  const timers = timeline!.filter(({ text }) => text.startsWith('ran a timer of 500 ms'));
  expect(timers.map(({ place }) => place)).toContainEqual(expect.stringMatching(/keeper\.ts:34$/));
});
