/**
 * An operation as the search handles it: the request, what is known of the answer, and what follows from
 * these. A completed operation has an action of its own, open from invocation to return. Interchangeable
 * operations of unknown result share one.
 */
export class Action {
  readonly op: unknown;
  /** `undefined`: unknown. */
  readonly value: unknown;
  /** Whether it never changes the state. */
  readonly isRead: boolean;
  /** The version that it shows, or Infinity. */
  readonly rank: number;
  readonly serial: number;
  /** The only state in which it is legal, and the only state that it leaves. −1: several, or unknown. */
  from = -1;
  to = -1;
  /** Legal in every state, and always leaves `to`. */
  isBlind = false;
  /** How often `from` and `to` were compared with the model's `step`. */
  looks = 0;
  /** Completed: its bit in the masks while it is open. Unknown result: its number among those. */
  slot = -1;
  /** Completed: its position among the returns. */
  returns = 0;
  /** Completed: shared by all with the same request and answer. `null` until it is needed. */
  likeness: Likeness | null = null;
  /**
   * Unknown result: how many interchangeable ones were invoked, without those that every configuration has
   * used.
   */
  invoked = 0;
  /** Unknown result: whether another operation needed it. */
  isUseful = false;

  constructor(op: unknown, value: unknown, isRead: boolean, rank: number, serial: number) {
    this.op = op;
    this.value = value;
    this.isRead = isRead;
    this.rank = rank;
    this.serial = serial;
  }

  /** Whether `from` and `to` describe it completely. */
  get isPlain(): boolean {
    return this.isBlind || (this.from >= 0 && (this.isRead || this.to >= 0));
  }

  /** Applies new state numbers. @param now the new number by old number; −1: forgotten */
  renumber(now: Int32Array): void {
    if (this.from >= 0) this.from = now[this.from]!;
    if (this.to >= 0) this.to = now[this.to]!;
  }
}

/** Shared by actions with the same request and answer. */
export interface Likeness {
  /** The last expansion of a configuration in which one of them occurred. */
  metIn: number;
}
