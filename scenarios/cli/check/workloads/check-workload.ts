/** Checks a whole history that is in memory, if it is of one of the workloads. */
import type { ParsedHistory } from '../../../../properties/history/formats/parse-history.ts';
import { defaultLevel } from '../../../../properties/history/isolation/levels.ts';
import {
  TransactionTable,
  UnfitHistory,
} from '../../../../properties/history/isolation/transaction-table.ts';
import { beginsWithZeros } from '../../../../properties/history/linearizability/models/transaction-steps.ts';
import { historyOrder } from '../../../engine/page/history-order.ts';
import type { CheckedHistory, HistoryCheckOptions } from '../check-operations.ts';
import { withFirstValue } from '../choose-model.ts';
import { builtInModel } from '../load-model.ts';
import { checkFit, checkReads, refused } from '../model-fit.ts';
import { countOutcomes } from '../operation-counts.ts';
import { checkedBank } from './check-bank.ts';
import { checkedTransactions, isolationOf, levelFor } from './check-transactions.ts';
import type { WorkloadCheck } from './checked-workload.ts';
import { firstValuesOf } from './initial-values.ts';
import { workloadOf } from './workload.ts';

/**
 * @returns null if a search with a model must decide
 * @throws InputError BAD_OPERATION, BAD_OPTION, UNFIT_MODEL
 */
export function checkWorkload(
  file: string,
  history: ParsedHistory,
  options: HistoryCheckOptions,
  readMs: number,
): CheckedHistory | null {
  const check = { file, history, options, readMs, startedMs: performance.now() };
  const workload = workloadOf(file, history, options);
  if (workload === undefined) return null;
  // For strict serializability, the model `transactions` also decides what dependencies cannot.
  const hasModel = workload === 'rw-register' && levelFor(check) === defaultLevel;
  try {
    const checked =
      workload === 'bank'
        ? checkedBank(check, history.operations)
        : byDependencies(check, history, workload, hasModel);
    if (checked !== null) checkFit(file, { name: checked.model }, checked.counts);
    return checked;
  } catch (error) {
    if (hasModel && error instanceof UnfitHistory) return null;
    throw refused(error, file, null);
  }
}

function byDependencies(
  check: Omit<WorkloadCheck, 'counts'>,
  history: ParsedHistory,
  kind: TransactionTable['kind'],
  hasModel: boolean,
): CheckedHistory | null {
  const { file, options } = check;
  const { operations, faults } = history;
  const initial = options.initial ?? history.initial;
  if (kind === 'rw-register') checkReads(file, history);
  if (hasModel && initial === null && beginsWithZeros(operations)) return null;
  const table = new TransactionTable(kind, firstValuesOf(initial));
  const known = operations.filter((one) => table.add(one) && one.outcome !== 'fail').length;
  const found = isolationOf(table, check);
  if (hasModel && found.verdict === 'undecided') return null;
  const checked = checkedTransactions(
    { ...check, counts: countOutcomes(operations, known, table.size > 0) },
    table,
    found,
  );
  if (!hasModel || found.verdict !== 'holds' || options.showsOrder !== true) return checked;
  return {
    ...checked,
    order: historyOrder(
      withFirstValue(builtInModel('transactions'), initial, null),
      operations,
      faults ?? [],
    ),
  };
}
