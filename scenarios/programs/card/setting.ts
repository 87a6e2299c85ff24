/** The faults and the calls of a card are scaled to the times of this setting. */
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

/** For so many leases, callers begin new calls, and faults begin. */
export const LENGTH = 6;

/**
 * A lock without a lease is held, and its holder is paused, for up to this long. It finds hidden timeouts.
 */
export const LONGEST_US = 60_000_000;

export function drawUs([min, max]: Leases, unitUs: number, random: Random): number {
  return random.between(Math.round(min * unitUs), Math.round(max * unitUs));
}
