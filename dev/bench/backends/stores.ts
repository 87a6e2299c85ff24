/** The cost of a trial in each store, which must follow what changed and not what is stored. */
import { storeOf } from '../../../sim/server-data.ts';
import type { World } from '../../../sim/world.ts';
import { aroundPlan } from '../../../scenarios/programs/runtime/around-plan.ts';
import { inMacrotask } from '../../../scenarios/engine/run/macrotask.ts';
import { mongodb, postgres, redis, scenario, services } from '../../../scenarios/backends/index.ts';
import { makeProgramWorld } from '../../../scenarios/programs/runtime/program-world.ts';
import { breathe, figure, sized } from '../section.ts';
import type { Figure, Measured, Measuring } from '../section.ts';

export const name = 'stores';
export const about =
  'A trial saves the data, lets a connected client change ten rows, lists the changes, and puts the data back. "Store" leaves out the time of the ten changes. A hundred times the rows should cost at most 1.5 times as much.';

/** Relative to the package folder, which `npm run` makes the current one. */
const FOLDER = 'dev/bench/services';
const STORE_HOST = 0;
const SIZES = [1_000, 100_000];
const CHANGED_ROWS = 10;
/** A sample is the mean of this many trials. */
const TRIALS = 20;
const WARM_UP_SAMPLES = 5;
const servers = { postgres, mongodb, redis };

type Kind = keyof typeof servers;

interface Sample {
  readonly trialUs: number;
  readonly storeUs: number;
  readonly isRight: boolean;
}

export async function measure(measuring: Measuring): Promise<Measured> {
  const figures: Figure[] = [];
  const violations: string[] = [];
  for (const kind of Object.keys(servers) as Kind[])
    for (const size of SIZES) {
      const [id, label] = [`${kind}-${size}`, `${kind}, ${size.toLocaleString('en')} rows`];
      measuring.onProgress(label);
      await breathe(measuring.stop);
      const rows = Math.max(CHANGED_ROWS, sized(measuring, size));
      const samples = await inMacrotask(() => samplesOf(kind, rows, measuring));
      figures.push(
        figure(`${id}-trial`, `${label}: trial`, 'cpuUs', samples, ({ trialUs }) => trialUs),
        figure(`${id}-store`, `${label}: store`, 'cpuUs', samples, ({ storeUs }) => storeUs),
      );
      if (!samples.every(({ isRight }) => isRight)) violations.push(`${label}: each trial lists ten changes`);
    }
  return { figures, violations };
}

function samplesOf(kind: Kind, rows: number, measuring: Measuring): Sample[] {
  const writer = { run: './writer.mjs', env: { STORE: kind, ROWS: String(rows) } };
  const defined = scenario({
    name: 'bench/stores',
    nodes: 2,
    durationMs: 3_600_000,
    properties: [],
    process: services({ store: servers[kind](), writer }, { from: FOLDER }),
  });
  const run = { scenario: defined, seed: 1, plan: defined.plan(1), options: {} };
  return aroundPlan(run, () => {
    let isDone = false;
    const { world } = makeProgramWorld(run, (observation) => {
      isDone ||= observation.kind === 'printed' && observation.text === 'done';
    });
    const write = (): void => {
      isDone = false;
      while (!isDone || storeOf(world, STORE_HOST)!.obstacle() !== null)
        if (!world.step()) throw new Error(`The writer of ${kind} has ended.`, { cause: world.thrown });
    };
    write();
    const sample = (): Sample => sampleOf(world, write, sized(measuring, TRIALS));
    return Array.from({ length: WARM_UP_SAMPLES + measuring.repeats }, sample).slice(WARM_UP_SAMPLES);
  });
}

function sampleOf(world: World, write: () => void, trials: number): Sample {
  const beganUs = cpuUs();
  let writingUs = 0;
  let isRight = true;
  for (let trial = 0; trial < trials; trial += 1) {
    const state = storeOf(world, STORE_HOST)!.save();
    const savedUs = cpuUs();
    write();
    writingUs += cpuUs() - savedUs;
    if (state.changes().length !== CHANGED_ROWS) isRight = false;
    state.restore();
    state.release();
  }
  const allUs = cpuUs() - beganUs;
  return { trialUs: allUs / trials, storeUs: (allUs - writingUs) / trials, isRight };
}

function cpuUs(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}
