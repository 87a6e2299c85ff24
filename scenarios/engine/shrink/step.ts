/** A step of shrinking proposes smaller plans of one kind, such as plans with fewer faults. */
import type { Search } from './search.ts';

export interface Step {
  /** What it tries, for the progress line: `fewer faults`. */
  readonly name: string;
  /** Its share of the work, before it has gained anything. Default: 1. */
  readonly weight?: number;
  /**
   * Takes one turn. A step has many turns, and the search skips the runs that it has made before. So a step
   * may simply propose the same plans again. It proposes none if the run has nothing of its kind.
   */
  propose(search: Search): void;
}
