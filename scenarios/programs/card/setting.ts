/**
 * The `Setting` has what is needed to plan the runs of a report card: the promises of the user's lock
 * (`Terms`), and a few times of its servers. Calls and faults are scaled to the lease, so that the same runs
 * suit a lease of one second and one of a minute.
 */
import type { Random } from '../../../core/ports.ts';
import type { Terms } from '../../../properties/programs/card/terms.ts';

export interface Setting extends Terms {
  /** When the first call begins. */
  readonly startUs: number;
  /** How long a server must be away until another takes its place; 0: none does. */
  readonly failoverUs: number;
  /** The server that would be replaced. */
  readonly masterHost: number;
}

/** A range of times, as multiples of the lease. */
export type Leases = readonly [min: number, max: number];

/** The length of a random run, in leases. After it, no new call and no new fault begins. */
export const LENGTH = 6;

/**
 * A lock without a lease is held, or its holder is paused, for up to this long. That finds a timeout in the
 * library which ends the lock after all.
 */
export const LONGEST_US = 60_000_000;

export function drawUs([min, max]: Leases, unitUs: number, random: Random): number {
  return random.between(Math.round(min * unitUs), Math.round(max * unitUs));
}
