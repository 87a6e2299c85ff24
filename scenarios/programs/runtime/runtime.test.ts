import { expect, test } from 'vitest';
import { scenario } from '../scenario.ts';
import { programKind } from './runtime.ts';

test('a plan gives ordinary programs right clocks and a good network, unless the author or a fault changes them', () => {
  const programs = {
    name: 'programs',
    kind: programKind(),
    servers: 4,
    process: () => ({ receive() {}, wake() {} }),
  };
  const spec = { name: 'test/programs', durationMs: 5_000, process: programs, properties: [] };
  const { clocks, network } = scenario(spec).plan(1).world;
  const offsets = clocks.map(({ wallOffsetUs }) => wallOffsetUs);
  expect(Math.max(...offsets) - Math.min(...offsets)).toBeLessThan(5_000);
  expect(clocks.every(({ driftPpm }) => Math.abs(driftPpm) <= 1)).toBe(true);
  expect(Math.max(network.lossPpm, network.duplicationPpm, network.reorderPpm)).toBeLessThanOrEqual(100);
  const drifting = scenario({ ...spec, rhoPpm: 10_000 }).plan(1).world;
  expect(drifting.clocks.some(({ driftPpm }) => Math.abs(driftPpm) > 100)).toBe(true);
});
