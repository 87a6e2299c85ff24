/** How far back the replicas must be able to begin a watch. */
import type { Entry } from './change-book.ts';

/** A long value takes one more place for each 4,096 characters. */
function placesOf({ o }: Entry): number {
  return o.kind === 'keyChanged' && typeof o.value === 'string' ? 1 + Math.floor(o.value.length / 4_096) : 1;
}

/** The log index after which all changes fit into a history of so many places. */
export function keptAfter(entries: readonly Entry[], places: number): number {
  let taken = 0;
  for (const entry of entries.toReversed()) {
    taken += placesOf(entry);
    if (taken > places) return entry.o.index;
  }
  return 0;
}
