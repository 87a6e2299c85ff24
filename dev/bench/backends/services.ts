/** Ordinary programs in a simulated world. The programs themselves take most of the time. */
import { crashes } from '../../../sim/faults/nemesis/crashes.ts';
import { partitions } from '../../../sim/faults/nemesis/partitions.ts';
import { scenario } from '../../../scenarios/programs/scenario.ts';
import type { Scenario } from '../../../scenarios/engine/author/scenario.ts';
import { inMacrotask } from '../../../scenarios/engine/run/macrotask.ts';
import { calls } from '../../../scenarios/programs/services/clients/calls.ts';
import { services } from '../../../scenarios/programs/services/services.ts';
import { heapFlags, runManyWorlds } from '../live-heap.ts';
import { runSeeds, violationsOf } from '../pass.ts';
import { figure, repeated, sized } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';
import type { Pass } from '../pass.ts';

export const name = 'services';
export const about =
  'Three express servers with 35 requests a virtual second, under crashes and partitions: seeds 1–8 of 50 virtual seconds, then a thousand worlds of one virtual second. Then a thousand worlds with a program that leaves contexts and hooks on. Neither time nor heap must grow.';
export const nodeFlags = heapFlags;

/** Relative to the package folder, which `npm run` makes the current one. */
const FOLDER = 'dev/bench/services';
const SEEDS = 8;

function shop(durationMs: number): Scenario {
  return scenario({
    name: 'bench/shop',
    nodes: 3,
    clients: 7,
    durationMs,
    properties: [],
    process: services(
      { shop: { run: './shop.mjs', replicas: 3 } },
      { client: './customer.mjs', from: FOLDER },
    ),
    workload: calls({ order: ({ random }) => ({ item: random.below(20), count: 1 }) }, { perSecond: 35 }),
    faults: [crashes(), partitions()],
  });
}

const leavesOn = (): Scenario =>
  scenario({
    name: 'leaves-on',
    nodes: 1,
    durationMs: 100,
    properties: [],
    process: services({ program: './leaves-on.mjs' }, { from: FOLDER }),
  });

export async function measure(measuring: Measuring): Promise<Measured> {
  const world = shop(sized(measuring, 50_000));
  const passes = await repeated(measuring, name, () => inMacrotask(() => runSeeds(world, SEEDS)));
  const speed = ({ virtualS, cpuMs }: Pass): number => virtualS / (cpuMs / 1e3);
  return {
    figures: [
      figure('speed', 'speed', 'virtualSecondsPerCpuSecond', passes, speed),
      ...(await runManyWorlds(measuring, shop(1_000))),
      ...(await runManyWorlds(measuring, leavesOn(), 'leaves-on-')),
    ],
    violations: violationsOf(world, passes),
  };
}
