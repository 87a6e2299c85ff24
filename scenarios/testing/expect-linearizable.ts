/**
 * `expectLinearizable(history, kv)` for any test runner: passes, or throws an error. Its message has the
 * structure of fast-check's: what failed, the smallest counterexample, what is wrong with it, and how to see
 * more.
 */
import { badOption } from '../../core/text/bad-option.ts';
import type { Operation } from '../../properties/history/history.ts';
import { checkLinearizable } from '../../properties/history/linearizability/check.ts';
import type {
  CheckOptions,
  CheckResult,
  NotLinearizable,
  Undecided,
} from '../../properties/history/linearizability/check.ts';
import { modelOf, type ModelName } from '../../properties/history/linearizability/models-by-name.ts';
import { describeOperation } from '../../properties/history/linearizability/model.ts';
import type { AnyModel, Model } from '../../properties/history/linearizability/model.ts';
import { decide } from '../../reports/result/verdict.ts';
import { counted, exact } from '../../reports/words/figures.ts';
import { handOverHistory } from './vitest-histories.ts';

export interface ExpectLinearizableOptions extends CheckOptions {
  /**
   * Least number of answered operations (default 1). A history in which no response could have been wrong is
   * always linearizable, and proves nothing. It passes only if this is 0.
   */
  readonly minAnswered?: number;
  /**
   * List every operation on the key of the violation (the last 1,000), not only those that matter. Default:
   * no.
   */
  readonly verbose?: boolean;
}

/** A history, or a recorder of one. */
export type CheckedHistory<Op = unknown, Value = unknown> =
  | readonly Operation<Op, Value>[]
  | { operations(): readonly Operation<Op, Value>[] };

/**
 * Thrown by `expectLinearizable`. `NOT_LINEARIZABLE`: no order explains the history. `UNDECIDED`: the budget
 * was spent before an answer was found. `TOO_FEW_ANSWERS`: the history is linearizable, but has too few
 * answered operations, or none whose response could have been wrong.
 */
export class LinearizabilityError extends Error {
  readonly code: 'NOT_LINEARIZABLE' | 'UNDECIDED' | 'TOO_FEW_ANSWERS';
  /** The result of the checker, as data. */
  readonly result: CheckResult;
  constructor(code: LinearizabilityError['code'], message: string, result: CheckResult) {
    super(message);
    this.name = 'LinearizabilityError';
    this.code = code;
    this.result = result;
  }
}

const listedMax = 1_000;
const namedMax = 4;
/** Factor by which the message suggests to raise the budget. */
const raise = 10;

/**
 * Passes if the history is linearizable with respect to the model. The message of a violation also names
 * failed operations that would explain the history if they had taken effect.
 *
 * With the reporter `stormglass/vitest-reporter`, a history that does not pass gets a report page.
 *
 * @param history of `recordHistory`, or operations in any order; open operations count as unknown
 * @param model your own model, or the name of a built-in one: `expectLinearizable(history, 'queue')`
 * @throws LinearizabilityError if it is not linearizable, if that was not decided within `maxStates`, if
 *   fewer than `minAnswered` operations of the model were answered, or if no response could have been wrong
 * @throws RangeError if `maxStates` or `minAnswered` is not a whole number within its bounds
 * @throws UnknownModel if there is no built-in model of that name
 * @throws Error as `checkLinearizable` does, for an invalid history
 */
export function expectLinearizable(
  history: CheckedHistory,
  model: ModelName,
  options?: ExpectLinearizableOptions,
): void;
export function expectLinearizable<State, Op, Value>(
  history: CheckedHistory<Op, Value>,
  model: Model<State, Op, Value>,
  options?: ExpectLinearizableOptions,
): void;
export function expectLinearizable(
  history: CheckedHistory,
  named: ModelName | AnyModel,
  options: ExpectLinearizableOptions = {},
): void {
  const model = modelOf(named);
  const { minAnswered = 1, verbose = false, ...checking } = options;
  if (!Number.isSafeInteger(minAnswered) || minAnswered < 0) {
    throw badOption(`minAnswered must be a whole number of at least 0; got ${String(minAnswered)}.`);
  }
  const all = 'operations' in history ? history.operations() : history;
  const checked = all.filter((o) => model.handles?.(o.op) ?? true);
  const result = checkLinearizable(model, all, checking);
  const fail = (code: LinearizabilityError['code'], message: string): never => {
    handOverHistory({ model, operations: all, checked, result, message });
    throw new LinearizabilityError(code, message, result);
  };
  const untested = whyUntested(model, checked, result, minAnswered);
  const verdict = decide({
    violated: result.verdict === 'violation',
    undecided: result.verdict === 'undecided',
    untested,
  });
  if (verdict === 'held') return;
  if (result.verdict === 'violation') {
    const doubted = failuresInDoubt(model, all, checking);
    fail('NOT_LINEARIZABLE', formatViolation(model, checked, result, doubted, verbose));
  }
  if (result.verdict === 'undecided') {
    const spent = Math.max(result.states, options.maxStates ?? 0);
    fail('UNDECIDED', formatUndecided(model, checked, result, spent));
  }
  fail('TOO_FEW_ANSWERS', untested.join('\n'));
}

/** The message for a history that has tested too little, if it has. */
function whyUntested(
  model: AnyModel,
  checked: readonly Operation[],
  result: CheckResult,
  minAnswered: number,
): readonly string[] {
  const answered = checked.filter((o) => o.outcome === 'ok').length;
  if (answered < minAnswered) return [formatTooFew(model, checked, answered, minAnswered)];
  const isUntested = result.verdict === 'ok' && result.isUntested === true;
  return isUntested && minAnswered > 0 ? [formatUntested(model, checked)] : [];
}

/**
 * Finds failed operations that explain the violation. A common mistake is to record an operation as failed
 * although its result is unknown. Returns all failed operations that may have had an effect, if the history
 * is linearizable with them as unknown; else none.
 */
function failuresInDoubt(
  model: AnyModel,
  all: readonly Operation[],
  checking: CheckOptions,
): readonly Operation[] {
  const suspected = (o: Operation): boolean =>
    o.outcome === 'fail' && model.handles?.(o.op) !== false && model.readOnly?.(o.op, undefined) !== true;
  const suspects = all.filter(suspected);
  if (suspects.length === 0) return [];
  const unknown = all.map((o): Operation =>
    suspected(o) ? { ...o, outcome: 'info', completedAt: Infinity, value: undefined } : o,
  );
  return checkLinearizable(model, unknown, checking).verdict === 'ok' ? suspects : [];
}

/**
 * @param checked the operations of the model
 * @param doubted failed operations among them that would explain the history
 */
function formatViolation(
  model: AnyModel,
  checked: readonly Operation[],
  result: NotLinearizable,
  doubted: readonly Operation[],
  verbose: boolean,
): string {
  const { operation, key, history } = result;
  const before = checked.filter((o) => o.outcome !== 'fail' && o.invokedAt <= operation.completedAt).length;
  const where = key === null ? '' : `key: ${JSON.stringify(key)}, `;
  return [
    `Property failed after ${counted(before, 'operation')}: linearizable-${model.name}`,
    `{ ${where}operation: ${operation.id}, process: ${operation.process}, ${summary(checked)} }`,
    `Counterexample: ${counted(history.length, 'operation')}`,
    ...result.details.map((line) => `  ${line}`),
    `Got error: ${result.message}`,
    '',
    ...(doubted.length === 0 ? [] : [formatDoubt(model, doubted)]),
    ...(verbose ? listing(model, checked, result) : [verboseHint]),
  ].join('\n');
}

function formatDoubt(model: AnyModel, doubted: readonly Operation[]): string {
  const named = doubted
    .slice(0, namedMax)
    .map((o) => `#${o.id} ${describeOperation(model, o.op, undefined)} by process ${o.process}`);
  const more = doubted.length - named.length;
  if (more > 0) named.push(`${exact(more)} more`);
  return (
    `Hint: the history would be linearizable if ${counted(doubted.length, 'failed operation')} counted as unknown. ` +
    `Is it certain that nothing was changed? ${named.join('; ')}`
  );
}

const verboseHint =
  'Hint: expectLinearizable(history, model, { verbose: true }) lists every operation on the key; the error holds the finding as data in `result`.';

function formatUndecided(
  model: AnyModel,
  checked: readonly Operation[],
  result: Undecided,
  spent: number,
): string {
  return [
    `Property undecided after ${counted(spent, 'state')}: linearizable-${model.name}`,
    `{ ${summary(checked)} }`,
    result.message,
    '',
    `Hint: raise the budget, expectLinearizable(history, model, { maxStates: ${spent * raise} }), or make the history easier: ` +
      'fewer operations whose outcome is unknown, distinct values, more keys.',
  ].join('\n');
}

function formatTooFew(
  model: AnyModel,
  checked: readonly Operation[],
  answered: number,
  least: number,
): string {
  return [
    `Too little was checked: ${counted(answered, 'answered operation')} of ${model.name}, at least ${exact(least)} expected`,
    `{ ${summary(checked)} }`,
    '',
    'Hint: a history without responses is always linearizable. Let the test run longer, find out why ' +
      'operations get no response, or set minAnswered to a lower number.',
  ].join('\n');
}

function formatUntested(model: AnyModel, checked: readonly Operation[]): string {
  return [
    `Nothing was tested: no response could have contradicted the model ${model.name}`,
    `{ ${summary(checked)} }`,
    '',
    'Hint: any system would pass this history. Record one in which reads succeed. If you generate many ' +
      'short histories, and some may test nothing, set minAnswered to 0.',
  ].join('\n');
}

function summary(checked: readonly Operation[]): string {
  const ended = (outcome: string): number => checked.filter((o) => o.outcome === outcome).length;
  return `operations: ${checked.length}, ok: ${ended('ok')}, failed: ${ended('fail')}, unknown: ${ended('info')}`;
}

/**
 * Every operation on the key of the violation: `✗ #12  process 3  24–31  get x → 1`, in order of invocation.
 */
function listing(model: AnyModel, checked: readonly Operation[], result: NotLinearizable): string[] {
  const { key, operation, history } = result;
  const matter = new Set(history.map((o) => o.id));
  const onKey = checked
    .filter((o) => key === null || model.key?.(o.op) === key || matter.has(o.id))
    .sort((a, b) => a.invokedAt - b.invokedAt || a.id - b.id);
  const listed = onKey.slice(-listedMax);
  const rows = listed.map((o) => {
    const end = o.outcome === 'info' ? 'unknown' : o.outcome === 'fail' ? 'failed' : '';
    const mark = o.id === operation.id ? '✗' : matter.has(o.id) ? '•' : ' ';
    const span = `${o.invokedAt}–${o.completedAt === Infinity ? '' : o.completedAt}`;
    const text = describeOperation(model, o.op, o.outcome === 'ok' ? o.value : undefined);
    return `  ${mark} #${o.id}  process ${o.process}  ${span}  ${text}${end === '' ? '' : ` → ${end}`}`;
  });
  const where = key === null ? 'All operations' : `All operations on ${JSON.stringify(key)}`;
  const cut = onKey.length - listed.length;
  return [
    `${where}, in order of invocation, from–to in the order in which they were seen:`,
    ...(cut > 0 ? [`  … and ${counted(cut, 'earlier operation')}`] : []),
    ...rows,
  ];
}
