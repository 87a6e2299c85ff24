import { expect, test } from 'vitest';
import type { Property } from '../../../properties/property.ts';
import { atEnd, calls, scenario, services } from '../../backends/index.ts';
import type { Scenario } from '../../backends/index.ts';
import { withPhases } from '../../engine/replay/reduce.ts';
import { folderWith } from '../../../dev/build/folders.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { verifySeed } from '../../engine/run/verify-run.ts';

const from = folderWith({
  'worker.mjs': `setInterval(() => {}, 700); setTimeout(() => console.log('done'), 100_000);`,
  'client.mjs': `
    export const add = () => {};
    export const slow = () => new Promise((resolve) => setTimeout(resolve, 200_000));
    export const endless = () => new Promise(() => {});`,
});

function isDone(settleMs: number): Property {
  return {
    id: 'is-done',
    sentence: 'The worker prints a line.',
    assumes: [],
    needs: 'virtual-time',
    settleMs,
    watch(context) {
      let waits = true;
      return {
        on: { printed: () => (waits = false) },
        waits: () => waits,
        end: () => waits && context.fail('It never did.'),
      };
    },
  };
}

function worker(properties: readonly Property[], hasClients = true): Scenario {
  return scenario({
    name: 'worker',
    durationMs: 1_000,
    properties,
    process: services({ worker: './worker.mjs' }, { from, ...(hasClients && { client: './client.mjs' }) }),
    ...(hasClients && { workload: calls({ add: {} }) }),
  });
}

async function outcomeOf(world: Scenario): Promise<[seconds: number, ...rules: unknown[]]> {
  const { virtualUs, findings } = await inMacrotask(() => runSeed(world, 1));
  return [Math.floor(virtualUs / 1e6), ...findings.map(({ rule }) => rule)];
}

test.each([true, false])('a run ends when no watch waits (clients: %s)', async (hasClients) => {
  expect(await outcomeOf(worker([isDone(600_000)], hasClients))).toEqual([100]);
});

test('a watch waits no longer than its property says', async () => {
  expect(await outcomeOf(worker([isDone(20_000)]))).toEqual([22, 'end']);
});

test('an atEnd function may wait for minutes', async () => {
  expect(await outcomeOf(worker([atEnd('slow', { settleMs: 300_000 })]))).toEqual([202]);
  expect(await outcomeOf(worker([atEnd('endless', { settleMs: 100_000 })]))).toEqual([162, 'no-end']);
});

test('a run that is cut before the healing does not check the end', async () => {
  const world = worker([isDone(600_000)]);
  const plan = withPhases(world.plan(1), { allUs: 0 });
  const result = await inMacrotask(() => runSeed(world, 1, { plan }));
  expect(result).toMatchObject({ findings: [], switchedOff: ['is-done'] });
});

test('a run that has settled is found to be deterministic', async () => {
  const world = worker([isDone(600_000)]);
  const { hash, events } = await inMacrotask(() => runSeed(world, 1));
  expect(await inMacrotask(() => verifySeed(world, 1, hash, undefined, events))).toEqual({ same: true });
});
