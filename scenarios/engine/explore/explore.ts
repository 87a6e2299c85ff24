/** Explores a scenario in this thread. */
import { formatIdle } from '../../../reports/terminal/exploration.ts';
import type { Scenario } from '../author/scenario.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { boundsFor, type Bounds } from './bounds.ts';
import { Explorer, type Violating } from './explorer.ts';
import { search, type SearchResult } from './search.ts';

/** The coverage of an exploration, and the first schedule that violates a property. */
export interface Exploration extends Omit<SearchResult, 'level' | 'violation' | 'idle'> {
  /** The bounds with their defaults. */
  readonly bounds: Bounds;
  readonly violation: Violating | null;
}

/**
 * Tries every way to add crashes, early timers, and lost or late messages to a run, within the bounds. It
 * does not try duplicated messages, disk faults, slow fsyncs or clock drift.
 * @throws ScenarioError for bounds that do not fit the scenario, and for a system of programs.
 *   Error if a property had nothing to check
 */
export async function explore(scenario: Scenario, given: Partial<Bounds> = {}): Promise<Exploration> {
  const explorer = new Explorer(scenario, boundsFor(scenario, given));
  const { bounds } = explorer;
  const {
    level: _,
    idle,
    violation,
    ...found
  } = await search(bounds, {
    workers: [(schedules) => inMacrotask(() => schedules.map((deviations) => explorer.run(deviations)))],
  });
  if (idle.length > 0 && violation === null && found.difference === null) throw new Error(formatIdle(idle));
  return { ...found, bounds, violation: violation && explorer.explain(violation) };
}
