/** Ends the search of `discovered()` by its count of requests, since a time limit would differ by machine. */

export interface Standing {
  readonly requests: number;
  /** The writes that work, and all writes. */
  readonly working: number;
  readonly all: number;
  /** The number of requests when the latest write began to work. */
  readonly latestAt: number;
  /** The search has not yet tried every kind of change on the main routes, such as a checkout. */
  readonly hasMainWork?: boolean;
}

/** @returns whether the search must end */
export type Limit = (standing: Standing) => boolean;

export const SEARCH_REQUESTS = 1_500;
/** The last writes cost the most requests. Trials need not wait for them. */
const STALLED = { requests: 600, sinceLatest: 150, share: 0.7 };

export function afterRequests(most: number): Limit {
  return ({ requests }) => requests >= most;
}

/** It also ends when most writes work, and no further one has come for a while. */
export function whenStalled({ requests, working, all, latestAt, hasMainWork }: Standing): boolean {
  const hasStalled =
    !hasMainWork && requests >= STALLED.requests && requests - latestAt >= STALLED.sinceLatest;
  return requests >= SEARCH_REQUESTS || (hasStalled && working > 0 && working >= STALLED.share * all);
}
