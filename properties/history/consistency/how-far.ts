/**
 * Finds the strongest guarantee that a history satisfies: linearizability, sequential consistency, or at
 * least some of the session guarantees. Each implies the next, so the search goes from the strongest down.
 */
import { checkNotNegative } from '../../../core/text/bad-option.ts';
import type { Operation } from '../history.ts';
import { checkLinearizable, type CheckOptions, type CheckResult } from '../linearizability/check.ts';
import type { Model } from '../linearizability/model.ts';
import { checkSequential, type SequentialResult } from './sequential.ts';
import {
  checkSessionGuarantees,
  guaranteeNames,
  type Guarantee,
  type SessionGuarantees,
} from './session-guarantees.ts';

/** Bounds of the search for weaker guarantees. */
export interface HowFarOptions<Op = unknown, Value = unknown> extends CheckOptions {
  /** Budget of the search for sequential consistency, in states (default 1,000,000). */
  readonly maxSequentialStates?: number;
  /** The result of `checkLinearizable` for the same history, if it is known. */
  readonly linearizable?: CheckResult<Op, Value>;
}

/** The guarantees that a history satisfies. */
export interface HowFar<Op = unknown, Value = unknown> {
  readonly linearizable: CheckResult<Op, Value>;
  /**
   * `null`: the history is linearizable, and so sequentially consistent. If a violated session guarantee
   * excludes sequential consistency, this contains it as the reason.
   */
  readonly sequential: SequentialResult<Op, Value> | null;
  readonly sessionGuarantees: SessionGuarantees<Op, Value>;
  /** The result in one sentence, without reasons. */
  readonly summary: string;
}

const guarantees = Object.keys(guaranteeNames) as readonly Guarantee[];

/**
 * Checks linearizability, sequential consistency and the four session guarantees.
 *
 * @param operations as for `checkLinearizable`
 * @throws what `checkLinearizable` throws; RangeError if `maxSequentialStates` is not an integer of at least
 *   1
 */
export function howFar<State, Op, Value>(
  model: Model<State, Op, Value>,
  operations: readonly Operation<Op, Value>[],
  options: HowFarOptions<Op, Value> = {},
): HowFar<Op, Value> {
  checkNotNegative('maxSequentialStates', options.maxSequentialStates ?? 1);
  const linearizable = options.linearizable ?? checkLinearizable(model, operations, options);
  const sessionGuarantees = checkSessionGuarantees(model, operations);
  const sequential =
    linearizable.verdict === 'ok' ? null : decideSequential(model, operations, sessionGuarantees, options);
  return {
    linearizable,
    sequential,
    sessionGuarantees,
    summary: summaryOf(linearizable, sequential, sessionGuarantees),
  };
}

/**
 * If sessions are processes, an order that keeps the order of each process satisfies every session guarantee.
 */
function decideSequential<State, Op, Value>(
  model: Model<State, Op, Value>,
  operations: readonly Operation<Op, Value>[],
  sessions: SessionGuarantees<Op, Value>,
  { maxSequentialStates, onProgress }: HowFarOptions<Op, Value>,
): SequentialResult<Op, Value> {
  if (operations.every((o) => o.session === undefined || o.session === 0)) {
    for (const guarantee of guarantees) {
      const result = sessions[guarantee];
      if (result.verdict !== 'violated') continue;
      return { verdict: 'violated', states: 0, operations: result.operations, message: result.message };
    }
  }
  return checkSequential(model, operations, {
    ...(maxSequentialStates !== undefined && { maxStates: maxSequentialStates }),
    ...(onProgress !== undefined && { onProgress }),
  });
}

function summaryOf(
  linearizable: CheckResult,
  sequential: SequentialResult | null,
  sessions: SessionGuarantees,
): string {
  if (linearizable.verdict === 'ok') return 'Linearizable.';
  // A history that is not sequentially consistent is not linearizable either, because real time includes the
  // order of each process.
  const fallen =
    linearizable.verdict === 'violation' ||
    sequential?.verdict === 'violated' ||
    guarantees.some((g) => sessions[g].verdict === 'violated');
  const top = fallen ? 'Not linearizable' : 'Linearizability undecided';
  if (sequential === null || sequential.verdict === 'holds') {
    const stale = fallen
      ? ': one order of the operations explains what every process saw, but that order contradicts real time'
      : '';
    return `${top}; sequentially consistent${stale}.`;
  }
  const next =
    sequential.verdict === 'violated' ? 'not sequentially consistent' : 'sequential consistency undecided';
  const named = (verdict: string): readonly string[] =>
    guarantees.filter((g) => sessions[g].verdict === verdict).map((g) => guaranteeNames[g]);
  if (named('not-applicable').length === guarantees.length) {
    return `${top}; ${next}. The session guarantees cannot be checked: no response shows which write it read.`;
  }
  const unchecked = Math.max(
    ...guarantees.map((g) => {
      const result = sessions[g];
      return result.verdict === 'holds' ? result.unchecked : 0;
    }),
  );
  const asFar =
    unchecked === 0
      ? ''
      : ` (${unchecked} ${unchecked === 1 ? 'response was' : 'responses were'} not checked)`;
  const parts = [
    said(named('holds'), `passes${asFar}`, `pass${asFar}`),
    said(named('violated'), 'is violated', 'are violated'),
    said(named('undecided'), 'is undecided', 'are undecided'),
    said(named('not-applicable'), 'cannot be checked', 'cannot be checked'),
  ].filter((part) => part !== '');
  return `${top}; ${next}. Of the session guarantees, ${parts.join('; ')}.`;
}

/** `a, b and c hold`. */
function said(names: readonly string[], one: string, several: string): string {
  if (names.length === 0) return '';
  const last = names.at(-1)!;
  const list = names.length === 1 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
  return `${list} ${names.length === 1 ? one : several}`;
}
