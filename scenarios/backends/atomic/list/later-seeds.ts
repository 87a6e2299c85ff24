/**
 * Reserves seeds for the routes that only a longer search of `discovered()` makes work. They come after the
 * first trial of each known pair of routes, so that no early finding waits for that search.
 */

/** The seeds of the later routes, by their places among the seeds of trials. */
export interface LaterSeeds {
  readonly first: number;
  readonly count: number;
}

export interface Batch {
  readonly isLater: boolean;
  /** In its own list. */
  readonly index: number;
}

/** @param wideBatches those that give pairs their first trial */
export function laterSeedsOf(batches: number, wideBatches: number, count: number): LaterSeeds {
  return { first: Math.min(batches, Math.max(1, wideBatches)), count };
}

export function batchAt(place: number, { first, count }: LaterSeeds): Batch {
  if (place < first) return { isLater: false, index: place };
  return place < first + count
    ? { isLater: true, index: place - first }
    : { isLater: false, index: place - count };
}
