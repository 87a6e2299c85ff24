import { expect, test } from 'vitest';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { calls, scenario, services } from '../../index.ts';
import { folderWith } from '../files.test-support.ts';

const from = folderWith({
  'shop.mjs': 'setInterval(() => {}, 500);',
  'client.mjs': 'export function pay() {}',
});
const system = services({ shop: './shop.mjs' }, { from, client: './client.mjs' });
const shopOf = (process: object) =>
  scenario({
    name: 'shop',
    durationMs: 2_000,
    process: process as typeof system,
    workload: calls({ pay: () => ({}) }),
    properties: [],
  });

test('a system with the runtime of 0.7.0 runs through the members of that runtime, with the same hash', () =>
  inMacrotask(() => {
    const used = new Set();
    const older: Record<string, unknown> = {};
    for (const name of ['aroundRun', 'observer', 'beginWorld', 'reset'])
      older[name] = (...args: unknown[]) => {
        used.add(name);
        return Reflect.get(system.runtime!, name)(...args);
      };
    const { hash } = runSeed(shopOf({ ...system, runtime: older }), 1);
    expect(hash).toBe(runSeed(shopOf(system), 1).hash);
    expect([...used]).toEqual(['aroundRun', 'beginWorld', 'observer']);
  }));
