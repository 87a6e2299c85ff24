/** Shrinks a run of each planted bug, as `stormglass shrink` does. */
import { counted } from '../../../reports/words/figures.ts';
import { shareOf } from '../../../reports/words/shrunk-words.ts';
import { bugs } from '../../../scenarios/bugs/all.ts';
import type { PlantedBug } from '../../../scenarios/bugs/bug.ts';
import { knownRun } from '../../../scenarios/bugs/known-run.ts';
import { shrinkRepro } from '../../../scenarios/engine/shrink/shrink-repro.ts';
import type { SmallerRun } from '../../../scenarios/engine/shrink/shrink-repro.ts';
import { thoroughEventsMax } from '../../../scenarios/engine/shrink/limits.ts';
import { breathe, figure, sized } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';

export const name = 'shrink';
export const about =
  'A failing run of each planted bug, shrunk once on one core: what is left of it, and how long that takes. What is left is the same on every machine.';

interface Row {
  readonly note: string;
  readonly smallest: SmallerRun;
  readonly cpuS: number;
  readonly wallS: number;
}

export async function measure(measuring: Measuring): Promise<Measured> {
  const { bugIds, stop, onProgress } = measuring;
  const wanted = bugIds === undefined ? bugs : bugs.filter(({ id }) => bugIds.includes(id));
  const rows: Row[] = [];
  for (const [i, bug] of wanted.slice(0, sized(measuring, wanted.length)).entries()) {
    onProgress(`${bug.id}, ${i + 1} of ${wanted.length}`);
    await breathe(stop);
    rows.push(shrinkBug(bug, sized(measuring, thoroughEventsMax)));
  }
  const left = { unit: 'leftAfterShrinking' } as const;
  return {
    notes: rows.map(({ note }) => note),
    figures: [
      figure('faults', 'faults', left.unit, rows, ({ smallest }) => smallest.after.faults),
      figure('operations', 'operations', left.unit, rows, ({ smallest }) => smallest.after.operations),
      figure('servers', 'servers', left.unit, rows, ({ smallest }) => smallest.after.servers),
      figure('cpu', 'to shrink a run', 'cpuSeconds', rows, ({ cpuS }) => cpuS),
      figure('wall', 'to shrink a run', 'wallSeconds', rows, ({ wallS }) => wallS),
    ],
  };
}

/** @throws Error if the bug no longer shows itself */
function shrinkBug(bug: PlantedBug, eventsMax: number): Row {
  const { scenario, seed, plan, resolutions, finding } = knownRun(bug);
  const beganMs = performance.now();
  const cpu = process.cpuUsage();
  const shrunk = shrinkRepro(scenario, { plan, decisions: [], resolutions }, finding, {
    eventsMax,
    onSmaller: () => {},
    onProgress: () => {},
  });
  const { user, system } = process.cpuUsage(cpu);
  const [cpuS, wallS] = [(user + system) / 1e6, (performance.now() - beganMs) / 1e3];
  if (shrunk.answer !== 'shrunk') throw new Error(`${bug.id} cannot be shrunk: ${shrunk.answer}`);
  const { smallest, isSmallest, runs } = shrunk;
  const note = [
    `${bug.id} (${finding.property}, ${scenario.name} ${seed}): ${shareOf(smallest)};`,
    `${cpuS.toFixed(1)} s of CPU, ${wallS.toFixed(1)} s, ${counted(runs, 'run')}${isSmallest ? '' : ', ended by the limit'}`,
  ].join(' ');
  return { note, smallest, cpuS, wallS };
}
