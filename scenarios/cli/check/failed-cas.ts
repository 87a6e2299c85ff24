/**
 * A cas that ends `fail` without an error has two readings. For Jepsen it had no effect, and proves nothing.
 * In the strict reading it has found another value. The user is told if the verdict depends on that.
 */
import type { ParsedHistory } from '../../../properties/history/formats/parse-history.ts';
import type { Operation } from '../../../properties/history/history.ts';
import { checkLinearizable } from '../../../properties/history/linearizability/check.ts';
import type { CheckOptions } from '../../../properties/history/linearizability/check.ts';
import type { AnyModel } from '../../../properties/history/linearizability/model.ts';

const budget = { states: 500_000, statesPerOperation: 10 };

export const strictCasWarning =
  'A cas with :fail proves nothing here, as in Jepsen. If it means that the cas found another value, this history is not linearizable: add --strict-cas.';

/** @param history is linearizable as it was read */
export function failsIfStrict(model: AnyModel, history: ParsedHistory, limits: CheckOptions): boolean {
  const strict = withFailedCas(history, { outcome: 'ok', value: false });
  return strict !== null && quickVerdict(model, strict, limits) === 'violation';
}

/** @param history is not linearizable as it was read */
export function passesUnlessStrict(model: AnyModel, history: ParsedHistory, limits: CheckOptions): boolean {
  const lenient = withFailedCas(history, { outcome: 'fail', value: undefined });
  return lenient !== null && quickVerdict(model, lenient, limits) === 'ok';
}

/** The other reading only adds a remark, so by default it gets a small budget. */
function quickVerdict(model: AnyModel, operations: readonly Operation[], limits: CheckOptions): string {
  const maxStates = limits.maxStates ?? budget.states + budget.statesPerOperation * operations.length;
  return checkLinearizable(model, operations, { ...limits, maxStates, verdictOnly: true }).verdict;
}

/** `null` if that changes nothing. */
function withFailedCas(
  { operations, failedCas }: ParsedHistory,
  end: Pick<Operation, 'outcome' | 'value'>,
): readonly Operation[] | null {
  const changes = (o: Operation): boolean => failedCas?.has(o.id) === true && o.outcome !== end.outcome;
  return operations.some(changes) ? operations.map((o) => (changes(o) ? { ...o, ...end } : o)) : null;
}
