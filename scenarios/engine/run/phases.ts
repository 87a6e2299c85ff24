/** The phases of a campaign of programs. Long work says how far it is, so that the terminal can show it. */

/**
 * - `set up`: the jobs of `setup` run.
 * - `learn`: runs without faults show what the system does.
 * - `list`: the experiments are listed and ranked.
 * - `try`: a seed makes its experiments.
 * - `confirm`: a fresh run checks what a trial suspects.
 * - `explain`: a finding gets its timeline.
 */
export type Phase = 'set up' | 'learn' | 'list' | 'try' | 'confirm' | 'explain';

export interface Activity {
  readonly phase: Phase;
  /** `the baseline run` */
  readonly what: string;
  /** `call 40 of 121` */
  readonly progress?: string;
}

/** How many operations of the workload work without faults. */
export interface Operations {
  readonly working: number;
  readonly all: number;
  /** Why the others do not. */
  readonly failing: readonly string[];
  /** Default: `operation`. */
  readonly noun?: string;
  /** They follow as they are. */
  readonly lines?: readonly string[];
}

/** A program has failed at its first start. A restart may still cure that. */
interface FirstDeath {
  readonly message: string;
  readonly details: readonly string[];
}

export type Status =
  | ({ readonly type: 'death' } & FirstDeath)
  | ({ readonly type: 'activity' } & Activity)
  | ({ readonly type: 'operations' } & Operations);

let listener: (status: Status) => void = () => {};
let current: Activity | null = null;
let shownOperations: Operations | null = null;

/** A worker passes each status on to the main thread. No run may depend on whether anybody listens. */
export function onStatus(next: typeof listener): typeof listener {
  const previous = listener;
  listener = next;
  return previous;
}

/** Calls `work`, and then goes back to the activity that it has interrupted. */
export function inPhase<T>(phase: Phase, what: string, work: () => T): T {
  const outer = current;
  show({ phase, what });
  try {
    return work();
  } finally {
    show(outer);
  }
}

export function showProgress(progress: string): void {
  if (current !== null) show({ ...current, progress });
}

export function showOperations(operations: Operations): void {
  if (operations !== shownOperations) listener({ type: 'operations', ...operations });
  shownOperations = operations;
}

export function showDeath({ message, details }: FirstDeath): void {
  listener({ type: 'death', message, details });
}

function show(activity: Activity | null): void {
  current = activity;
  if (activity !== null) listener({ type: 'activity', ...activity });
}
