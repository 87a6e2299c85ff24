/** Runs that a scenario needs before it can plan its experiments. Each is made once, when it is needed. */
import { slashed } from '../../../sim/platform/real-paths.ts';
import type { Read } from '../../../sim/platform/real-reads.ts';
import type { Learner } from '../types.ts';
import { cached } from '../schedule/cache.ts';
import { inPhase } from '../../engine/run/phases.ts';
import { inputsOf } from './run-inputs.ts';

export interface Lesson<T> {
  /** For people: `the baseline run`. */
  readonly what: string;
  /** Tells the lessons of a scenario apart that have the same `what`. */
  readonly tag?: string;
  /** From 0: the pass through the list of trials. Of the later ones, only the latest is kept. */
  readonly pass?: number;
  /**
   * All that decides the outcome besides the system and its files, as plain data. Only this may learn, too:
   * two runs that waited for each other would never end.
   */
  inputs(): unknown;
  /** Returns data that `structuredClone` keeps, and the same in every thread. */
  run(): T;
}

interface Caching {
  /** All reads since the thread began, because it reads a program's file only once. */
  readonly reads: () => readonly Read[];
  readonly mayStore: boolean;
  readonly folder?: string;
}

let caching: Caching | null = null;

/** Only a worker of a campaign calls it. Other threads do not know their reads, and learn for themselves. */
export function startCaching(next: Caching | null): void {
  caching = next;
}

/** The files outside of packages that this worker has read. */
export function filesRead(): readonly string[] {
  return caching?.reads().flatMap(([look, path]) => (look === 'content' ? slashed(path) : [])) ?? [];
}

export function stopStoring(): void {
  caching &&= { ...caching, mayStore: false };
}

/** Looks in memory, among the other workers and on disk. It must not be called inside a promise or a run. */
export function learn<T>(learner: Learner, lesson: Lesson<T>): T {
  const { learnt = new Map<string, never>() } = learner;
  const { what, tag = '', pass = 0 } = lesson;
  const name = JSON.stringify([what, tag, pass > 0]);
  const known = learnt.get(name);
  if (known?.pass === pass) return known.value as T;
  const value = cachedOrRun(learner, name, lesson);
  learnt.set(name, { pass, value });
  return value;
}

/**
 * Makes the run in any case, inside `around`. Its value serves this command, but is not stored on disk.
 * @param hasWorked false: `around` may be to blame, so the value serves nobody else
 */
export function learnAgain<T>(
  learner: Learner,
  lesson: Lesson<T>,
  around: (run: () => T) => T,
  hasWorked: (value: T) => boolean,
): T {
  // They may need runs of their own.
  const inputs = lesson.inputs();
  const value = inPhase('learn', lesson.what, () => around(lesson.run));
  if (!hasWorked(value)) return value;
  const usual = caching;
  stopStoring();
  try {
    learn(learner, { ...lesson, inputs: () => inputs, run: () => value });
  } finally {
    caching = usual;
  }
  return value;
}

function cachedOrRun<T>(learner: Learner, name: string, lesson: Lesson<T>): T {
  const inputs = lesson.inputs();
  const run = (): T => inPhase('learn', lesson.what, lesson.run);
  if (caching === null) return run();
  const { reads, mayStore, folder } = caching;
  const { text, isComplete } = inputsOf(learner, inputs);
  return cached(
    { name: ['run', learner.name, name], key: [text, lesson.pass], mayStore: mayStore && isComplete, folder },
    () => ({ value: run(), reads: reads() }),
  );
}
