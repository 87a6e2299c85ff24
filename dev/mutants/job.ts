/** What the command, the process of a trial and its thread tell each other. */
import type { Surveyed, Turn } from './turns.ts';

export interface Run {
  readonly scenario: string;
  readonly seed: number;
}

export type Task =
  /** Runs the core with all mutants switched off: this run, or else seed 1 of every scenario. */
  | { readonly kind: 'survey'; readonly only?: Run | undefined }
  | { readonly kind: 'hunt'; readonly switchedOn: string; readonly turns: Turn[] };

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
  | { readonly kind: 'passed'; readonly turn: Turn }
  | Ending;

export interface Outcome {
  readonly ending: Ending;
  /** Of the whole process, so the time to load the catalogue and to warm up counts, too. */
  readonly cpuSeconds: number;
  /** The last run that started; null if the catalogue did not even load. */
  readonly run: Run | null;
  /** The scenarios that have passed a seed. */
  readonly turns: readonly Turn[];
}

/** The CPU time that all threads of this process have used. */
export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}
