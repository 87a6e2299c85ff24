/** Scenarios with services, as users write them, and the errors for mistakes. */
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { atEnd, calls, inMacrotask, linearizable, pauses, services, stub } from '../../../backends/index.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { verifySeed } from '../../../engine/run/verify-run.ts';
import { holds, planArbitrary } from '../../../testing/fast-check.ts';
import { from, shop, run } from './authoring.test-support.ts';

test('an atEnd function checks the outcome of a run after all faults are healed', async () => {
  const checked = { properties: [atEnd('everyOrderIsPaidOnce')] };
  expect((await run(shop(checked))).findings).toEqual([]);
  const careless = shop({ ...checked, faults: [pauses()], workload: calls({ payTwice: { order: 7 } }) });
  const result = await run(careless);
  const [finding] = result.findings;
  expect(finding).toMatchObject({
    property: 'everyOrderIsPaidOnce',
    message: expect.stringMatching(/^order 7 was paid \d+ times$/),
  });
  expect(finding!.details).toEqual([`at everyOrderIsPaidOnce (${join(from, 'customer.ts')}:12)`]);
  expect(finding!.at).toBeGreaterThan(2_000_000);
  expect((await run(careless)).hash).toBe(result.hash);
  expect(await inMacrotask(() => verifySeed(careless, 1))).toEqual({ same: true });
});

test('an atEnd function that hangs is a violation', async () => {
  const { findings } = await run(shop({ properties: [atEnd('hangs')], durationMs: 1_000 }));
  expect(findings.map(({ message }) => message)).toEqual([
    'hangs() did not end, although all faults were healed. Add a timeout to what it waits for.',
  ]);
});

test('an atEnd function that does not await its request: the assertion behind it still counts', async () => {
  const { findings } = await run(shop({ properties: [atEnd('doesNotWait')], durationMs: 1_000 }));
  expect(findings).toMatchObject([
    {
      message: 'client-1 failed an assertion: too late',
      details: expect.arrayContaining(['try: await its promise']),
    },
  ]);
});

test('a misspelt host gets the names that exist', async () => {
  const reported = '"shpo" is not a host here; the hosts are shop';
  const { findings } = await run(shop({ properties: [atEnd('misspells')], durationMs: 1_000 }));
  expect(findings[0]!.details).toEqual(expect.arrayContaining([`${reported}.`, 'try: connect to shop']));
  const { unserved } = await run(shop({ workload: calls({ misspells: {} }), durationMs: 1_000 }));
  expect(unserved).toBe(reported);
});

test('models check the results of calls', async () => {
  const properties = [linearizable('counter')];
  const workload = calls({ count: { f: 'addAndGet', value: 1 } });
  const held = await run(shop({ workload, properties }));
  expect([held.findings, held.counts.operationsOk > 50]).toEqual([[], true]);
  const wrong = calls({ count: { f: 'addAndGet', value: 2 } });
  expect((await run(shop({ workload: wrong, properties }))).findings).toHaveLength(1);
});

test.each([
  ['refuses', 'operationsFail'],
  ['marks', 'operationsFail'],
  ['fails', 'operationsInfo'],
  ['count', 'operationsOk'],
] as const)('the promise of %s() decides the outcome', async (name, counted) => {
  const { counts, findings } = await run(shop({ workload: calls({ [name]: {} }), durationMs: 2_000 }));
  expect(findings).toEqual([]);
  const others = counts.operationsOk + counts.operationsFail + counts.operationsInfo - counts[counted];
  expect([counts[counted] > 5, others]).toEqual([true, 0]);
});

test('an assertion that fails in a call is a violation', async () => {
  const { findings } = await run(shop({ workload: calls({ asserts: {} }) }));
  expect(findings[0]).toMatchObject({ property: 'process-alive', rule: 'failed-assertion' });
  expect(findings[0]!.message).toMatch(/^client-\d failed an assertion: /);
  expect(findings[0]!.details![0]).toContain('customer.ts:21');
});

test('a run inside a promise is refused with the correction, with which fast-check works, too', async () => {
  await Promise.resolve();
  const world = shop({ durationMs: 500, clients: 1 });
  expect(() => runSeed(world, 1)).toThrow('Write await inMacrotask(() => …) around the call');
  const property = fc.property(planArbitrary(world), (plan) => holds(world, plan));
  await inMacrotask(() => fc.assert(property, { numRuns: 2 }));
});

test.each<[string, () => unknown, string]>([
  ['no service', () => services({}), 'it has no service'],
  ['a missing file', () => services({ shop: './shpo.ts' }), 'there is no file ./shpo.ts for service "shop"'],
  ['a wrong option', () => services({ a: { run: './a.ts', replica: 2 } as never }), 'has no "replica"'],
  ['a wrong name', () => services({ 'my shop': './a.ts' }), '"my shop" is not a valid host name'],
  ['a wrong number of hosts', () => shop({ nodes: 3 }), 'its system has 1 hosts, and nodes says 3'],
  [
    'a function that is not there',
    () => shop({ workload: calls({ pya: {} }) }),
    'customer.ts exports no function "pya"; it exports asserts, count, doesNotWait, everyOrderIsPaidOnce',
  ],
  ['the same at the end', () => shop({ properties: [atEnd('everyOrder')] }), 'no function "everyOrder"'],
  ['answers of a stub that are in no file', () => stub({} as never), 'stub() takes the path of a module'],
  [
    'reads of a stub without a method',
    () => stub('./authoring.test.ts', { reads: ['/search'] }),
    'reads of stub() takes a list',
  ],
  ['calls of nothing', () => calls({}), 'calls() needs at least one function'],
])('%s is refused before the run, with the next step', (_name, make, message) => {
  const thrown = (() => {
    try {
      return make();
    } catch (error) {
      return error;
    }
  })();
  expect(thrown).toMatchObject({ message: expect.stringContaining(message), next: expect.any(String) });
});
