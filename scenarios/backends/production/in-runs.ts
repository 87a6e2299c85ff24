/** Groups the tests of the fault sweep into runs, so that a crash cannot hide the damage of another fault. */
import type { Pair } from './pairs.ts';

/** Programs start in this time. */
export const START_US = 1_000_000;

/** A restart would hide what other faults have left behind. After an answer that stops, a call may hang. */
export function kindOf({ how }: Pair): string {
  return how === 'crash' || how === 'stop' ? how : 'answer';
}

/** Each run has items of one kind, in their order. @param hasRoom gets a run with its next item */
export function inRuns<T>(
  items: readonly T[],
  kind: (item: T) => string,
  hasRoom: (run: T[]) => boolean,
): T[][] {
  const runs: T[][] = [];
  const open = new Map<string, T[]>();
  for (const item of items) {
    const run = open.get(kind(item));
    if (run !== undefined && hasRoom([...run, item])) run.push(item);
    else {
      const next = [item];
      runs.push(next);
      open.set(kind(item), next);
    }
  }
  return runs;
}
