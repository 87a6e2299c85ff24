import type { Scenario } from '../author/scenario.ts';
import { runSeed } from '../run/run-seed.ts';
import { soughtOf } from '../run/same-violation.ts';
import type { Shrunk } from './search.ts';
import { shrinkRun } from './shrink-run.ts';
import { isShown, tryRun } from './try-run.ts';

export function shrink(scenario: Scenario, seed: number, eventsMax?: number): Shrunk {
  const plan = scenario.plan(seed);
  const { findings, resolutions } = runSeed(scenario, seed, { plan, withTimeline: false });
  const sought = soughtOf(findings[0]!);
  const shown = tryRun(scenario, sought, { plan, decisions: [], resolutions }, () => {});
  if (!isShown(shown)) throw new Error('the run holds when it is repeated');
  return shrinkRun(scenario, sought, shown, eventsMax === undefined ? {} : { eventsMax });
}
