/**
 * How long the next lease of a lock is. Many renewals must fit into it at the client's round trips. It must
 * not be longer than needed, because others wait for all of it if the owner dies. The estimator is that of
 * TCP (Jacobson and Karels 1988; RFC 6298) in integers.
 *
 * TCP leaves out retried requests (Karn's rule). Then round trips above the 300 ms of an attempt would never
 * count. A reply names the attempt that it answers, and the client measures from there. So retries can count.
 */

/** The estimate for a session in microseconds: 8 × the smoothed round trip, and 4 × its mean deviation. */
export interface RoundTrips {
  readonly s8: number;
  readonly v4: number;
}

/** Longer round trips count as this. */
const longestUs = 60_000_000;
const shortestLeaseUs = 2_000_000;
const longestLeaseUs = 60_000_000;
/** How many of the longest usual round trips fit into a lease. */
const roundTripsPerLease = 20;

/** The estimate after one more round trip. @param before `null` for the first */
export function withRoundTrip(before: RoundTrips | null, roundTripUs: number): RoundTrips {
  const r = Math.min(roundTripUs, longestUs);
  if (before === null) return { s8: 8 * r, v4: 2 * r };
  const d = r - Math.floor(before.s8 / 8);
  return { s8: before.s8 + d, v4: before.v4 + Math.abs(d) - Math.floor(before.v4 / 4) };
}

/** The length of a lease: from 2 s to 60 s, and no longer than the session's time to live. */
export function leaseFor({ s8, v4 }: RoundTrips, sessionTtlUs: number): number {
  const wanted = roundTripsPerLease * (Math.floor(s8 / 8) + v4);
  return Math.max(shortestLeaseUs, Math.min(wanted, longestLeaseUs, sessionTtlUs));
}
