/** Keeps the outcomes of the runs that a scenario makes before it can draw plans. Threads may share them. */
import { deserialize, serialize } from 'node:v8';
import type { Scenario, SharedRuns } from './scenario.ts';

/** @param run returns data that `structuredClone` keeps, and the same in every thread */
export function baselineRun<T>({ baselineRuns }: SharedRuns, key: string, run: () => T): T {
  const outcome = (baselineRuns?.get(key) as T | undefined) ?? run();
  baselineRuns?.set(key, outcome);
  return outcome;
}

/** An outcome with a function in it, which a program may have noted, is left out. */
export function exportBaseline({ baselineRuns = new Map() }: Scenario): Uint8Array {
  const outcomes = [...baselineRuns].flatMap((entry) => {
    try {
      return [serialize(entry)];
    } catch {
      return [];
    }
  });
  return serialize(outcomes);
}

export function importBaseline(scenario: Scenario, baseline: Uint8Array): void {
  for (const entry of deserialize(baseline) as Uint8Array[]) {
    const [key, outcome] = deserialize(entry) as [string, unknown];
    baselineRun(scenario, key, () => outcome);
  }
}
