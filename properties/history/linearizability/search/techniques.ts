/** Techniques and limits of a search. */

export const everyTechnique = {
  absorption: true,
  rank: true,
  symmetry: true,
  hindsight: true,
  goals: true,
  hiding: true,
  aim: true,
  dominance: true,
};

/** Switches for tests: without any one technique, a search must reach the same verdict. */
export type Techniques = Readonly<typeof everyTechnique>;

/** For explanations: with these techniques, a search would skip some states in which an operation fails. */
export const triesEveryState: Partial<Techniques> = { aim: false, hiding: false, hindsight: false };

export interface Bounds {
  /** The total work: visited configurations and their possible successors. */
  readonly maxStates: number;
  /**
   * The number of sharp configurations kept after a return; Infinity: all. The number of blurred ones follows
   * from it.
   */
  readonly beam: number;
  /**
   * The greatest number of configurations visited at one return, some 40 bytes each. Fewer if many operations
   * are open, because each then needs more memory.
   */
  readonly maxVisited: number;
}
