/**
 * Each part of the core states what holds of its state between two inputs. A simulation checks all of it. A
 * real replica checks only Raft and the log on disk, and stops before it sends anything from a broken state.
 *
 * The checks read the state itself, and ask none of the rules that a planted bug can replace.
 */

/** The error with which a check reports an invariant that does not hold. */
export class BrokenInvariant extends Error {
  /** What should hold, as a sentence without its full stop. */
  readonly invariant: string;
  /** The values that contradict it: `term 3, before 4`. */
  readonly values: string;

  constructor(invariant: string, values: Readonly<Record<string, unknown>>) {
    const listed = Object.entries(values).map(([name, value]) => `${name} ${JSON.stringify(value)}`);
    super(`invariant broken: ${invariant} (${listed.join(', ')})`);
    this.invariant = invariant;
    this.values = listed.join(', ');
  }
}

/** Checks write `if (…) throw broken(…)`, so that one that passes allocates nothing. */
export function broken(invariant: string, values: Readonly<Record<string, unknown>>): BrokenInvariant {
  return new BrokenInvariant(invariant, values);
}
