/** Starts a program again that has exited because it could not join its peers, as a supervisor would. */
import type { Guest } from '../program/guest.ts';
import type { ProgramEnd } from '../program/life.ts';

const JOINS_WITHIN_US = 10_000_000;
const AGAIN_AFTER_US = 1_000_000;
/** After the faults, its peers need an election before they can let it in. Then it has no reason left. */
const TRIES_AFTER_FAULTS = 5;

export class Joining {
  #triesAfterFaults = 0;

  /**
   * Null: it stays down, and its end is a violation. That holds for a panic, and for an exit before it has
   * tried to reach anybody, as when it cannot read its log.
   */
  restartUsAfter(
    { failure, isClean }: ProgramEnd,
    guest: Guest,
    { hasDialed, isHealed }: { readonly hasDialed: boolean; readonly isHealed: boolean },
  ): number | null {
    if (guest.program.joinsAfterMs === undefined || failure?.how !== 'exited' || isClean) return null;
    if (!hasDialed || guest.uptimeUs() >= JOINS_WITHIN_US) return null;
    if (isHealed) this.#triesAfterFaults += 1;
    return this.#triesAfterFaults > TRIES_AFTER_FAULTS ? null : AGAIN_AFTER_US;
  }
}
