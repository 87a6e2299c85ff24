/** Decides whether runs prove a condition, and puts the evidence into words. */
import { inOrderOfRun } from '../../../reports/programs/log/line.ts';
import type { Letters } from '../../../reports/programs/steps.ts';
import { exact } from '../../../reports/words/figures.ts';
import type { ExperimentRun } from './experiment-runner.ts';
import type { Setup } from './setup.ts';

/** The number of sets of delays under which a change is repeated, with the original one. */
export const variants = 8;
/** Any change shifts the timing, so fewer runs than this on one side prove nothing. */
export const runsMin = 3;
/** A condition is proved if at least this share of the runs that meet it fail. */
const FAILURE_RATE_MIN = 1 / 2;
/** The control runs do not meet the condition. At most this share of them may fail all the same. */
const CONTROL_FAILURE_RATE_MAX = 1 / variants;

export interface Count {
  readonly failed: number;
  readonly runs: number;
}

/** The runs in which a condition is met, and those in which it is not. */
export interface Evidence {
  readonly inside: Count;
  readonly outside: Count;
}

/** The result of an experiment. Its sentences need the letters of the timeline, which is built from it. */
export interface Result {
  readonly outcome: 'condition' | 'no-race' | 'none';
  readonly sentences: (letters: Letters) => readonly string[];
  /** The same in short, without the counts of runs. Missing: nothing is proved. */
  readonly cause?: (letters: Letters) => string;
  /** Ids of lines: those that the sentences name, and the one that the experiment moved or removed. */
  readonly named: readonly string[];
  readonly decides: string | null;
  readonly nearest: {
    readonly change: (letters: Letters) => string;
    readonly experiment: ExperimentRun;
  } | null;
  /** Setups that fail, each under other delays. Further changes are tried on them. */
  readonly failing: readonly Setup[];
}

export function countOf(experiments: readonly ExperimentRun[]): Count {
  const valid = [...new Set(experiments)].filter(({ verdict }) => verdict !== 'void');
  return { failed: valid.filter(({ verdict }) => verdict === 'failed').length, runs: valid.length };
}

export function isProved({ inside, outside }: Evidence): boolean {
  const failsInside = inside.failed >= runsMin && inside.failed / inside.runs >= FAILURE_RATE_MIN;
  const passesOutside = outside.runs >= runsMin && outside.failed / outside.runs <= CONTROL_FAILURE_RATE_MAX;
  return failsInside && passesOutside;
}

/** Whether so many runs speak against the condition that more runs would be wasted. */
export function isRefuted({ inside, outside }: Evidence): boolean {
  const isEarly = outside.runs < variants / 2;
  const controlFailuresMax = isEarly ? 0 : 1;
  const passedInside = inside.runs - inside.failed;
  return outside.failed > controlFailuresMax || passedInside > variants * (1 - FAILURE_RATE_MIN);
}

export function formatEvidence({ inside, outside }: Evidence, when: string, otherwise: string): string {
  return `The scenario failed in ${formatCount(inside)} runs in which ${when}, and in ${formatCount(outside)} ${otherwise}.`;
}

export function formatCause(when: string, otherwise: string): string {
  return `The run failed when ${when}. It passed when ${otherwise}.`;
}

export function formatCount({ failed, runs }: Count): string {
  return `${exact(failed)} of ${exact(runs)}`;
}

/**
 * Whether one moment came before another. One that did not happen counts as the later one: a crash or the
 * violation may have prevented it. Null: neither happened.
 */
export function comesBefore({ moments }: ExperimentRun, first: string, second: string): boolean | null {
  const [a, b] = [moments.get(first), moments.get(second)];
  if (a === undefined || b === undefined) return a === b ? null : b === undefined;
  return inOrderOfRun(a, b) < 0;
}
