/**
 * Hiccups of a machine: it stands still inside a callback, between two looks of a program at its clock. All
 * its programs stand still, and nothing leaves it until the hiccup is over. So no other program sees a time
 * that has not come yet, and no clock goes back.
 */
import type { Random } from '../../core/ports.ts';

/** One of this many looks is hit, so that a hiccup may lie between any two. */
const ONE_IN = 3;
/** After a hiccup, the machine works this many times as long before it has the next. */
const REST_FACTOR = 10;

/** An episode that causes hiccups of this length. */
export interface HiccupCause {
  readonly us: number;
  readonly random: Random;
  readonly touch: () => void;
}

export class Hiccups {
  /** The end of the last one, on the monotonic clock of the host. */
  untilUs = 0;
  #restsUntilUs = 0;
  #causes: readonly HiccupCause[] = [];

  add(cause: HiccupCause): void {
    this.#causes = [...this.#causes, cause];
  }

  remove(cause: HiccupCause): void {
    this.#causes = this.#causes.filter((one) => one !== cause);
  }

  /**
   * A program looks at its clock, not for the first time in this callback.
   * @returns the length of the hiccup that comes first; 0: there is none
   */
  beforeLook(nowUs: number): number {
    const cause = this.#causes.at(-1);
    if (cause === undefined || nowUs < this.#restsUntilUs || cause.random.below(ONE_IN) !== 0) return 0;
    this.untilUs = nowUs + cause.us;
    this.#restsUntilUs = this.untilUs + REST_FACTOR * cause.us;
    cause.touch();
    return cause.us;
  }
}
