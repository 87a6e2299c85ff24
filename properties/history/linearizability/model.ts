/**
 * The type of a sequential model: the behaviour of an object that is used by one client at a time. A history
 * is linearizable if its operations can be put into one order that the model allows, and that keeps the order
 * of operations that were not concurrent (Herlihy and Wing, 1990).
 */

import type { ResponseRules } from './allowed-response.ts';
import { forPeople } from './explain/for-people.ts';
import type { HistoryRules } from './history-rules.ts';
import { distinctJson } from './models/json-value.ts';
import { countStateChars } from './search/progress.ts';
import type { SearchHints } from './search-hints.ts';

/**
 * A sequential object. For example:
 *
 * ```ts
 * const counter: Model<number, 'add' | 'read', number> = {
 *   name: 'counter',
 *   init: () => 0,
 *   step: (n, op, value) => (op === 'add' ? n + 1 : value === undefined || value === n ? n : null),
 * };
 * ```
 *
 * States are immutable. `value` is `undefined` if the result is unknown (outcome `info`), or if there was no
 * response. Only `name`, `init` and `step` are required, and few models need an inherited member.
 */
export interface Model<State, Op, Value>
  extends SearchHints<State, Op, Value>, HistoryRules<State, Op, Value> {
  /** The property of this model is called `linearizable-NAME`. */
  readonly name: string;
  /** The state before the first operation. */
  init(): State;
  /** The same, in a run whose seed has shrunk limits of the built-in replica. @internal */
  readonly initWithLimits?: (limits: { readonly barrierOutcomes?: number }) => State;
  /**
   * The state after `op` was answered `value` in `state`; `null` if that response is impossible. With an
   * unknown result: the state after it took effect, or `null` if it cannot. (The checker always considers,
   * too, that it never took effect.)
   */
  step(state: State, op: Op, value: Value | undefined): State | null;
  /**
   * The object of an operation. Operations on different keys are independent and checked separately. `null`:
   * the object without a key. Default: one object.
   */
  key?(op: Op): string | number | null;
  /**
   * States with equal identity are the same. Default: the state itself if it is a string or number, otherwise
   * its JSON.
   */
  identity?(state: State): string | number;
  /**
   * Whether the operation with this result never changes the state. It is then placed as soon as it is legal.
   * Default: no.
   */
  readOnly?(op: Op, value: Value | undefined): boolean;
  /** The operation as readable text: `get k7 → 41`. */
  describe?(op: Op, value: Value | undefined): string;
  /**
   * The state as readable text: `41 (version 118)`.
   * @param asked an operation of that object, for details that the state does not hold
   */
  describeState?(state: State, asked?: Op): string;
  /** For locks and barriers: the responses that a report shows beside a wrong one. @internal */
  readonly responses?: ResponseRules<State, Op, Value>;
}

/** A model of any types, as the checker handles it. */
export type AnyModel = Model<unknown, unknown, unknown>;

export function identityOf(model: AnyModel, state: unknown): string | number {
  const identity = uncountedIdentityOf(model, state);
  if (typeof identity === 'string') countStateChars(identity.length);
  return identity;
}

function uncountedIdentityOf(model: AnyModel, state: unknown): string | number {
  if (model.identity !== undefined) return model.identity(state);
  if (typeof state === 'number') return state;
  if (typeof state !== 'string') return distinctJson(state);
  // The string "[1]" is not the list [1]. But `reaches` names a string by itself.
  return model.reaches === undefined && likeJson.test(state) ? JSON.stringify(state) : state;
}

const likeJson = /^(?:[[{"]|(?:true|false|null)$)/;

/**
 * A string that is equal for interchangeable operations. It distinguishes an unknown result from the answer
 * `null`.
 *
 * @param value the answer, as far as it is known
 */
export function nameOfLike(what: unknown, value: unknown): string {
  if (Array.isArray(what) && what.length === 2 && value !== undefined) {
    const [f, reported] = what as readonly unknown[];
    // The most frequent case, without JSON. No JSON text starts with `~`.
    if (typeof f === 'string' && typeof reported === 'string') return `~${f.length} ${f}${reported}`;
  }
  const text = distinctJson(what);
  return value === undefined ? `? ${text}` : text;
}

export function describeOperation(model: AnyModel, op: unknown, value: unknown): string {
  if (model.describe !== undefined) return forPeople(model.describe(op, value));
  const text = JSON.stringify(op) ?? 'undefined';
  return forPeople(value === undefined ? text : `${text} → ${JSON.stringify(value)}`);
}

/** The state as readable text. @param asked an operation of that object */
export function describeState(model: AnyModel, state: unknown, asked?: unknown): string {
  return forPeople(
    model.describeState === undefined
      ? (JSON.stringify(state) ?? 'undefined')
      : model.describeState(state, asked),
  );
}
