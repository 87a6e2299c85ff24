/** What the command, the process of a trial and its thread tell each other. */
import type { Run, Surveyed } from './reaching-runs.ts';

export type Task =
  /** Runs the first seeds of every scenario, with all mutants switched off. */
  | { readonly kind: 'survey'; readonly seeds: number }
  | { readonly kind: 'hunt'; readonly switchedOn: string; readonly runs: readonly Surveyed[] };

export interface Job {
  /** The script of the thread. */
  readonly code: string;
  readonly cpuSecondsMax: number;
  readonly task: Task;
}

/** How a job ends. */
export type Ending =
  | { readonly kind: 'surveyed'; readonly surveyed: readonly Surveyed[] }
  | { readonly kind: 'violated'; readonly property: string }
  | { readonly kind: 'crashed'; readonly reason: string }
  | { readonly kind: 'endless' }
  | { readonly kind: 'survived' };

export type HuntMessage =
  | ({ readonly kind: 'started' } & Run)
  | { readonly kind: 'alive' }
  | { readonly kind: 'passed'; readonly hasChanged: boolean }
  | Ending;

export interface Outcome {
  readonly ending: Ending;
  /** Of the whole process, so the time to load the catalogue and to warm up counts, too. */
  readonly cpuSeconds: number;
  /** The last run that started; null if the catalogue did not even load. */
  readonly run: Run | null;
  /** How many runs have passed, and how many of them had another trace than without the mutant. */
  readonly passed: number;
  readonly changed: number;
}

/** The CPU time that all threads of this process have used. */
export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}
