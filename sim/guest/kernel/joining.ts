/**
 * Decides whether a program has exited because it could not join its peers. A supervisor then starts it
 * again.
 */
import type { Guest } from '../program/guest.ts';
import type { ProgramEnd } from '../program/life.ts';

const JOINS_WITHIN_US = 10_000_000;
const AGAIN_AFTER_US = 1_000_000;

/**
 * Null: it stays down, and its end is a violation. That holds for a panic, and for an exit before it has
 * tried to reach anybody, as when it cannot read its log.
 * @param hasDialed whether it has tried to connect since its start
 */
export function rejoinUsAfter(
  { failure, isClean }: ProgramEnd,
  guest: Guest,
  hasDialed: boolean,
): number | null {
  if (guest.program.joinsAfterMs === undefined || failure?.how !== 'exited' || isClean) return null;
  return hasDialed && guest.uptimeUs() < JOINS_WITHIN_US ? AGAIN_AFTER_US : null;
}
