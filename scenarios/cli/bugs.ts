/**
 * `stormglass bugs`: measures how soon each planted bug is caught. In the scenarios that were chosen for it,
 * it counts seeds, in three separate ranges, and checks that the same seeds pass without the bug. In the
 * whole catalogue, it measures CPU time.
 */
import { median } from 'd3-array';
import { optimizeLater, tuneEngine } from '../engine/campaign/engine.ts';
import { bugs as ofCore } from '../bugs/all.ts';
import type { PlantedBug } from '../bugs/bug.ts';
import { catchBug, catchIn, violationsIn, withoutBug, type Catch } from '../bugs/catch.ts';
import { bugNamed } from '../bugs/planted-scenario.ts';
import { exitCodes } from '../../reports/result/exit-codes.ts';
import { inMacrotask } from '../engine/run/macrotask.ts';
import type { Outlet } from '../engine/output/outlet.ts';
import { seedRange } from './arguments.ts';
import type { ArgumentsOf } from './commands.ts';
import { DETECTION_SECONDS_MAX, timeDetection, type Detection } from './detection-time.ts';
import { loadBugs } from '../layer.ts';
import type { LayerBugs } from '../layer.ts';

/** A bug of the core, or one of a lower layer with the means to plant it. */
type Bug = PlantedBug | (LayerBugs['all'][number] & Pick<LayerBugs, 'scenario'>);

const firstSeeds = [1, 10_001, 20_001] as const;
const seedsMax = 2_000;

interface Hunt {
  readonly bug: string;
  readonly first: number;
  readonly seedsMax: number;
  /** `null`: the bug was not caught. */
  readonly caught: Catch | null;
  /** Violations that the same seeds reported without the bug. Any is a fault of the replica itself. */
  readonly withoutIt: readonly string[];
}

const columns = [33, 22, 26, 8, 6, 8] as const;
function row(...cells: readonly string[]): string {
  return cells
    .map((cell, i) => (i < 3 ? cell.padEnd(columns[i] ?? 0) : cell.padStart(columns[i] ?? 0)))
    .join(' ');
}

/**
 * Runs the given bugs, or all.
 * @returns 0 if each bug was caught in each range; 1 if one was not, or a seed failed without the bug. CPU
 *   time depends on the machine, so it never decides this
 * @throws InputError `UNKNOWN_BUG`
 */
export async function bugs(args: ArgumentsOf<'bugs'>, outlet: Outlet): Promise<number> {
  tuneEngine();
  const { ids = [] } = args;
  const { first } = seedRange({ first: args.first }, 1, Math.random);
  const ofLayers = (await loadBugs()).flatMap(({ all, scenario }) =>
    all.map((bug) => ({ ...bug, scenario })),
  );
  const planted: readonly Bug[] = [...ofCore, ...ofLayers];
  const named = ids.map((id) => planted.find((bug) => bug.id === id) ?? bugNamed(id));
  const wanted = ids.length === 0 ? planted : planted.filter((bug) => named.includes(bug));
  const hunts = args['only-catalogue'] ? [] : await inMacrotask(() => huntInOwnScenarios(wanted, outlet));
  const detections = await huntInCatalogue(wanted, first, outlet);
  if (args.json) outlet.document({ hunts, detections });
  const isFine =
    hunts.every(({ caught, withoutIt }) => caught !== null && withoutIt.length === 0) &&
    detections.every(({ failsWithoutIt }) => !failsWithoutIt);
  return isFine ? exitCodes.held : exitCodes.violated;
}

async function huntInCatalogue(wanted: readonly Bug[], first: number, outlet: Outlet): Promise<Detection[]> {
  // As `run` does for the whole catalogue.
  optimizeLater();
  const detections: Detection[] = [];
  outlet.say([
    `In the whole catalogue, as with run --fail-fast --workers 1 --first ${first}:`,
    row('bug', 'caught by', 'in scenario', 'at seed', 'CPU s'),
  ]);
  for (const { id } of wanted) {
    const detection = await timeDetection(id, first);
    detections.push(detection);
    const { property = 'not caught in time', scenario = '', seed = '' } = detection.caught ?? {};
    const warning = detection.failsWithoutIt ? ['  this seed also fails without the bug'] : [];
    outlet.say([row(id, property, scenario, `${seed}`, detection.cpuSeconds.toFixed(1), ...warning)]);
  }
  const times = detections.map(({ caught, failsWithoutIt, cpuSeconds }) =>
    caught === null || failsWithoutIt ? Infinity : cpuSeconds,
  );
  const within = (seconds: number): number => times.filter((time) => time < seconds).length;
  const middle = median(times) ?? Infinity;
  outlet.say([
    `Caught ${within(10)} of ${times.length} within 10 s of CPU time, and ${within(Infinity)} within ${DETECTION_SECONDS_MAX} s.` +
      (Number.isFinite(middle) ? ` The median is ${middle.toFixed(1)} s.` : ''),
  ]);
  return detections;
}

function huntInOwnScenarios(wanted: readonly Bug[], outlet: Outlet): Hunt[] {
  const hunts: Hunt[] = [];
  outlet.say([
    'In the scenarios that were chosen for each bug:',
    row('bug', 'caught by', 'in scenario', 'at seed', 'seeds', 'seconds', '  without the bug'),
  ]);
  for (const bug of wanted) {
    for (const first of firstSeeds) {
      const hunt = huntOf(bug, first);
      hunts.push(hunt);
      outlet.say([format(bug, hunt)]);
    }
  }
  const escaped = hunts.filter((hunt) => hunt.caught === null).length;
  const alarms = hunts.flatMap((hunt) => hunt.withoutIt).length;
  const all = escaped + alarms === 0;
  outlet.say([
    all
      ? 'Every bug was caught in every range of seeds, and the same seeds pass without it.'
      : `Not caught: ${escaped}. Violations without a planted bug: ${alarms}.`,
    '',
  ]);
  return hunts;
}

function huntOf(bug: Bug, first: number): Hunt {
  const hunt = { first, seedsMax };
  const caught =
    'parts' in bug
      ? catchBug(bug, hunt)
      : catchIn(
          bug.scenarios.map((name) => bug.scenario(name, bug.id)),
          bug,
          hunt,
        );
  const tried = { first, seedsMax: caught?.seeds ?? 0 };
  const withoutIt =
    'parts' in bug
      ? withoutBug(bug, tried)
      : violationsIn(
          bug.scenarios.map((name) => bug.scenario(name)),
          tried,
        );
  return { bug: bug.id, first, seedsMax, caught, withoutIt };
}

function format(bug: Bug, { first, caught, withoutIt }: Hunt): string {
  if (caught === null) {
    return row(bug.id, 'NOT CAUGHT', bug.scenarios.join(','), `${first}…`, `${seedsMax}`);
  }
  const { property, scenario, seed, seeds, seconds } = caught;
  const without = withoutIt.length === 0 ? 'passes' : withoutIt.join('; ');
  return row(bug.id, property, scenario, `${seed}`, `${seeds}`, seconds.toFixed(1), `  ${without}`);
}
