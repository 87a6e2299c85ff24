/**
 * Jepsen's workloads of transactions are not checked by a search with a model. This file recognises them, and
 * says what their verdicts have beside those of other histories.
 */
import { isTransfer, readsOnlyBalances, type BankRules } from '../../../../properties/history/bank.ts';
import type { FirstValue } from '../../../../properties/history/formats/history-event.ts';
import type { ParsedHistory } from '../../../../properties/history/formats/parse-history.ts';
import type { Operation } from '../../../../properties/history/history.ts';
import type { ExplainedAnomaly } from '../../../../properties/history/isolation/explain.ts';
import type { IsolationLevel, Level } from '../../../../properties/history/isolation/levels.ts';
import {
  appendsToList,
  readsOnlyLists,
} from '../../../../properties/history/linearizability/models/transaction-steps.ts';
import { InputError } from '../../../engine/input/input-error.ts';
import { shownName } from '../history-input.ts';
import type { LoadedModel } from '../load-model.ts';
import { workloadNames, type WorkloadName } from './names.ts';

export function asWorkload(name: unknown): WorkloadName | undefined {
  return workloadNames.find((one) => one === name);
}

export interface WorkloadOptions {
  readonly named: LoadedModel | null;
  readonly initial?: FirstValue | null;
  readonly workload?: WorkloadName | undefined;
  readonly level?: Level | undefined;
  readonly bank?: BankRules | undefined;
}

export interface WorkloadVerdict {
  /** What was checked, for a heading: `snapshot isolation`. */
  readonly promise: string;
  /** Whether that is linearizability, which for transactions is called strict serializability. */
  readonly isLinearizability: boolean;
  /** What a pass means, or which weaker levels hold. */
  readonly fact: readonly [heading: string, text: string] | null;
  readonly anomaly: ExplainedAnomaly | null;
  /** A few operations that are wrong by themselves; null if none were found. */
  readonly smaller: readonly Operation[] | null;
  /** The options that repeat the check, each with a space before it. */
  readonly flags: string;
  readonly levels?: {
    readonly checked: IsolationLevel;
    readonly holding: readonly IsolationLevel[];
    readonly undecided: readonly IsolationLevel[];
  };
}

/**
 * The workload that this request shows. A model of the user's own checks any history, and a built-in one
 * checks its own part of a mixed history, as that of a lock does.
 * @throws InputError UNFIT_MODEL if the named model would misread the request
 */
export function workloadShownBy(
  file: string,
  op: unknown,
  { named }: WorkloadOptions,
): WorkloadName | undefined {
  const workload = appendsToList(op) ? 'list-append' : isTransfer(op) ? 'bank' : undefined;
  if (workload === undefined || named === null) return workload;
  const { model } = named;
  if (named.file !== null || ['read', 'txn'].every((f) => model.handles?.({ f }) === false)) return undefined;
  if (workload === 'list-append' && model.name === 'transactions') return workload;
  throw new InputError(
    'UNFIT_MODEL',
    `${shownName(file)} is a history of Jepsen's ${workload} workload, which the model ${model.name} cannot check.`,
    [`try: … --model ${workload}`],
  );
}

/** @throws InputError UNFIT_MODEL; BAD_OPTION for an option of another workload */
export function workloadOf(
  file: string,
  history: ParsedHistory,
  options: WorkloadOptions,
): WorkloadName | undefined {
  const { named } = options;
  let workload =
    options.workload ??
    (named === null && history.modelFrom === 'file' ? asWorkload(history.model) : undefined);
  for (const { op } of history.operations) workload ??= workloadShownBy(file, op, options);
  const model = named === null ? history.model : (named.file ?? named.model.name);
  const hasInitial = (options.initial ?? history.initial) !== null;
  if (model === 'transactions')
    workload ??= !hasInitial && readsOnlyLists(history.operations) ? 'list-append' : 'rw-register';
  if (named === null && history.modelFrom !== 'file' && readsOnlyBalances(history.operations))
    workload ??= 'bank';
  requireFittingOptions(file, workload, options);
  return workload;
}

/** @throws InputError BAD_OPTION */
export function requireFittingOptions(
  file: string,
  workload: WorkloadName | undefined,
  { level, bank, initial = null }: WorkloadOptions,
): void {
  const unfit =
    level !== undefined && (workload === undefined || workload === 'bank')
      ? '--isolation is for transactions whose steps read, write or append'
      : bank !== undefined && workload !== 'bank'
        ? '--total and --negative-balances are for a bank'
        : initial !== null && (workload === 'bank' || workload === 'list-append')
          ? '--initial is for registers and counters'
          : null;
  if (unfit === null) return;
  const others = level !== undefined && workload === undefined;
  throw new InputError('BAD_OPTION', `${unfit}, but ${shownName(file)} is not checked as such a history.`, [
    `try: leave that option out${others ? '; if the history has transactions among other operations, add --model rw-register' : ''}`,
  ]);
}
