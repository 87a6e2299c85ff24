/** How far back the replicas must be able to begin a watch. */
import type { Entry } from './change-book.ts';

/** A long value takes one more place for each run of so many characters. */
function placesOf({ o }: Entry, perPlace: number): number {
  return o.kind === 'keyChanged' && typeof o.value === 'string'
    ? 1 + Math.floor(o.value.length / perPlace)
    : 1;
}

/** The log index after which all changes fit into a history of so many places. */
export function keptAfter(entries: readonly Entry[], places: number, perPlace = 4_096): number {
  let taken = 0;
  for (const entry of entries.toReversed()) {
    taken += placesOf(entry, perPlace);
    if (taken > places) return entry.o.index;
  }
  return 0;
}
