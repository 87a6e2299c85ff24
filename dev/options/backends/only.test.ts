/** `only` also confines the faults that choose their host during the run. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import * as sg from '../../../scenarios/backends/index.ts';

const from = fileURLToPath(new URL('.', import.meta.url));
const run = './shop.mjs';

/** The faults that start in these seeds, each with the servers that it hits. */
function hitsOf(
  spec: Pick<sg.ScenarioSpec, 'process' | 'faults' | 'workload'>,
  seeds: number,
): Promise<string[]> {
  const made = sg.scenario({ name: 'only', durationMs: 4_000, properties: [], ...spec });
  const hits = new Set<string>();
  const onObservation = (seen: sg.Observation): void => {
    if (seen.kind !== 'faultStarted') return;
    const names = (seen.targets as number[]).flatMap((host) => made.system.hostNames?.[host] ?? []);
    for (const name of names) hits.add(`${seen.fault} ${name}`);
  };
  return sg.inMacrotask(() => {
    for (let seed = 1; seed <= seeds; seed += 1) sg.runSeed(made, seed, { onObservation });
    return [...hits];
  });
}

test.each([
  ['leader-crash', (only: sg.Only) => sg.crashes({ only, leader: 1 })],
  ['leader-pause', (only: sg.Only) => sg.pauses({ only, leader: 1 })],
  ['fsync-stall-leader', (only: sg.Only) => sg.fsyncStalls({ only, leader: 1 })],
  ['leader-link-cut', (only: sg.Only) => sg.leaderChurn({ only })],
])('%s hits the leader only if it is named', async (fault, make) => {
  const process = sg.services({ a: { run, env: { LEADS: '1' } }, b: run, c: run }, { from });
  expect(await hitsOf({ process, faults: [make(['a', 'b'])] }, 1)).toContain(`${fault} a`);
  expect((await hitsOf({ process, faults: [make(['b', 'c'])] }, 1)).join()).not.toContain(fault);
});

test.each(['shop-1', 'shop-2'])(
  'the sweep of production() hits %s, and not the other replica',
  async (only) => {
    const process = sg.services({ shop: { run, replicas: 2 } }, { client: './customer.mjs', from });
    const workload = sg.calls({ buy: ({ random }) => ({ at: `shop-${random.between(1, 2)}` }) });
    const faults = sg.production({ only, without: ['crashes', 'outages'] });
    const hits = await hitsOf({ process, workload, faults }, 4);
    expect(hits).toContain(`crash ${only}`);
    expect(hits.filter((hit) => !hit.endsWith(only))).toEqual([]);
  },
);
