import { expect, test } from 'vitest';
import { explainRun } from '../explain/explain-run.ts';
import { calls, scenario, services } from '../../backends/index.ts';
import { makeRepro, pinnedOf } from '../../engine/replay/repro-file.ts';
import { shrinkRepro } from '../../engine/shrink/shrink-repro.ts';
import { expectHolds } from '../../testing/vitest.ts';
import { folderWith } from '../../../dev/build/folders.ts';
import { ignoring } from '../../engine/run/ignoring.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';

const from = folderWith({
  'shop.mjs': 'setInterval(() => {}, 500);',
  'client.mjs': `
    import assert from 'node:assert';
    export function pay({ n }) {
      assert(n !== 1, 'a known mistake');
      assert(n !== 3, 'a new mistake');
    }`,
});

const shop = scenario({
  name: 'shop',
  clients: 1,
  durationMs: 3_000,
  process: services({ shop: './shop.mjs' }, { from, client: './client.mjs' }),
  workload: calls({ pay: ({ calls: n }) => ({ n }) }),
  properties: [],
});

test('a finding behind an ignored one of the same property is replayed, shrunk and explained', () =>
  inMacrotask(() => {
    const world = ignoring(shop, ['known']);
    const result = runSeed(world, 1);
    expect(result.findings[0]!.message).toContain('a new mistake');
    expect(result.counters!['ignored']).toEqual({ known: 1 });
    const ref = { from: 'catalogue', name: 'shop', file: '', exportName: '' } as const;
    const repro = makeRepro(ref, result, world.plan(1), 0, true);
    const run = pinnedOf(repro);
    // The scenario itself ignores nothing.
    expect(runSeed(shop, 1, run).hash).toBe(result.hash);
    const quiet = { onSmaller() {}, onProgress() {} };
    expect(shrinkRepro(shop, run, repro.violation, { ...quiet, eventsMax: 200_000 })).toMatchObject({
      result: { findings: [{ message: expect.stringContaining('a new mistake') }] },
    });
    expect(explainRun(shop, run, repro.violation, { ...quiet, runsMax: 2 })).not.toBeNull();
  }));

test('expectHolds ignores what it is told to, and refuses an empty text', async () => {
  await expectHolds(shop, { seeds: 1, ignore: ['known', 'new'] });
  await expect(expectHolds(shop, { seeds: 1, ignore: [''] })).rejects.toThrow('ignore takes a list');
});
