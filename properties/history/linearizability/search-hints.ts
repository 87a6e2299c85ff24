/** The members of a model that give the search less to try. */
import type { Operation } from '../history.ts';

/**
 * Hints that make the search faster. The built-in models use them, and a model of your own needs none:
 * without them it gets the same verdict, unless the budget runs out. A wrong hint can make a verdict wrong.
 */
export interface SearchHints<State, Op, Value> {
  /**
   * In every legal order, operations with ranks are in ascending order of rank (equal ranks: in any order). A
   * version number is a rank. `undefined`: no rank. The search uses it to save work. `step` must still refuse
   * every illegal response.
   */
  rank?(op: Op, value: Value | undefined): number | undefined;
  /**
   * The order of operations with the same place, because one log entry performed them all. Smaller turns come
   * first, reads after all of them. Default: 0.
   */
  turn?(op: Op, value: Value | undefined): number;
  /**
   * Whether every continuation that is legal from `b` is legal from `a`. Default: only if they are the same
   * state.
   */
  covers?(a: State, b: State): boolean;
  /**
   * From which state to which operations lead, if that is known in advance. The search uses it to save work,
   * and compares it with `step` in a few states (`BAD_MODEL` if they differ). Default: unknown.
   */
  readonly reaches?: Reaches<Op, Value>;
  /**
   * The conclusions that a search may draw about writes of unknown result from the responses to other
   * operations. Default: nothing.
   */
  readonly hindsight?: HindsightRules<Op, Value>;
  /**
   * For an operation of unknown result, and a completed one (`follower`) that is legal both directly after it
   * and without it: whether the first can be moved behind the second. It must then have the same effect
   * directly before a later operation that needs it. Default: no.
   */
  postponable?(op: Op, value: Value | undefined, follower: Op, answer: Value | undefined): boolean;
  /**
   * May add to operations what later responses show, so that `step` refuses what could never be completed.
   * The search may call it with fewer operations, or with more unknown results. Keeps all positions. Default:
   * no change.
   *
   * @param doubted position of an operation whose response must not be used; −1: none
   */
  foresee?(operations: readonly Operation[], doubted: number): readonly Operation[];
  /**
   * Completed operations with equal results of this function are interchangeable in any legal order, as far
   * as real time allows. The one that returns first goes first. It may use what `foresee` added. Default:
   * request and response.
   */
  alike?(op: Op, value: Value | undefined): unknown;
}

/**
 * For objects whose responses show the value that a write left. Values are compared as JSON. The functions
 * must be right in every state: if no two operations leave the same value, a response that shows it proves
 * which of them took effect.
 */
export interface HindsightRules<Op, Value> {
  /**
   * Whether a write replaces the previous value, as in a register, but not in a queue. Explanations of
   * overwritten values, session guarantees, and parts of the search for sequential consistency need this.
   * Default: no.
   */
  readonly overwrites?: boolean;
  /** The value that the operation leaves if it takes effect; `undefined`: none that a response could show. */
  leaves(op: Op): unknown;
  /** The value in this response that an operation left; `undefined`: none. */
  shows(op: Op, value: Value): unknown;
  /** The response that `op` must have had, given a response that shows its value; `undefined`: any. */
  answerOf(op: Op, shown: Value): Value | undefined;
  /** The operation with a placeholder as its value, the same for all: for values that no response shows. */
  unseen(op: Op): Op;
}

/**
 * The effects of operations that do not depend on the state. States are given by `identity`. For an unknown
 * result, this describes the operation if it takes effect.
 */
export interface Reaches<Op, Value> {
  /** The only state in which the operation is legal with this result; `undefined`: several, or unknown. */
  from(op: Op, value: Value | undefined): string | number | undefined;
  /**
   * The only state that the operation leaves; `undefined`: several, or unknown. Not called for operations
   * that are `readOnly`. If this is defined and `from` is not, the operation is *blind*: legal in every
   * state.
   */
  to(op: Op, value: Value | undefined): string | number | undefined;
}
