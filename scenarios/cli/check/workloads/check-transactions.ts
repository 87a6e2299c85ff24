/** Checks the isolation of transactions that append to lists, or that read and write registers. */
import {
  checkIsolation,
  defaultIsolationStates,
  type IsolationResult,
} from '../../../../properties/history/isolation/check-isolation.ts';
import {
  explainAnomaly,
  undecidedWords,
  weakerLevelsWords,
  type ExplainedAnomaly,
} from '../../../../properties/history/isolation/explain.ts';
import {
  defaultLevel,
  implies,
  levelNamed,
  type Level,
} from '../../../../properties/history/isolation/levels.ts';
import { smallerHistory } from '../../../../properties/history/isolation/smaller-history.ts';
import type { TransactionTable } from '../../../../properties/history/isolation/transaction-table.ts';
import type { CheckResult } from '../../../../properties/history/linearizability/check.ts';
import { InputError } from '../../../engine/input/input-error.ts';
import { shownName } from '../history-input.ts';
import type { CheckedHistory } from '../check-operations.ts';
import { checkedWorkload, type WorkloadCheck } from './checked-workload.ts';
import { initialAdvice } from './initial-values.ts';

type Asked = Pick<WorkloadCheck, 'file' | 'history' | 'options'>;

/**
 * The level that was asked for, or else the strongest one that the history can show.
 * @throws InputError BAD_OPTION
 */
export function levelFor({ file, history: { layout }, options }: Asked): Level {
  if (layout?.hasNoInvocations !== true) return options.level ?? defaultLevel;
  const strongest = levelNamed(layout.hasNoProcesses ? 'serializable' : 'strong-session-serializable')!;
  const { level = strongest } = options;
  if (implies(strongest, level)) return level;
  throw new InputError(
    'BAD_OPTION',
    `${shownName(file)} has no invocations, so it does not show the order that ${level.noun} is about.`,
    [`try: … --isolation ${strongest.name}, or record an invocation before each transaction`],
  );
}

export function isolationOf(table: TransactionTable, asked: Asked): IsolationResult {
  const { maxStates = defaultIsolationStates(table), onProgress } = asked.options;
  return checkIsolation(table, levelFor(asked), { maxStates, onProgress });
}

function explained(
  { history, options }: WorkloadCheck,
  table: TransactionTable,
  found: IsolationResult,
): ExplainedAnomaly {
  const anomaly = explainAnomaly(table, found);
  const isGiven = (options.initial ?? history.initial) !== null;
  if (isGiven || found.anomalies[0]!.kind !== 'never-written') return anomaly;
  return { ...anomaly, remarks: [...anomaly.remarks, ...initialAdvice(table)] };
}

export function checkedTransactions(
  check: WorkloadCheck,
  table: TransactionTable,
  found: IsolationResult,
): CheckedHistory {
  const { level, verdict, holding, undecided, reads, states } = found;
  const weaker = verdict === 'holds' ? null : weakerLevelsWords(found);
  const workload = {
    promise: level.noun,
    isLinearizability: level === defaultLevel,
    fact: weaker === null ? null : (['isolation', weaker] as const),
    anomaly: verdict === 'violated' ? explained(check, table, found) : null,
    smaller: verdict === 'violated' ? smallerHistory(table, found) : null,
    flags: level === defaultLevel ? '' : ` --isolation ${level.name}`,
    levels: {
      checked: level.name,
      holding: holding.map(({ name }) => name),
      undecided: undecided.map(({ name }) => name),
    },
  };
  const operations = table.outcomes.reduce((count, outcome) => count + Number(outcome !== 'fail'), 0);
  const result: CheckResult =
    verdict === 'undecided'
      ? { verdict, states, message: undecidedWords(found) }
      : { verdict: 'ok', operations, searched: 0, states, ...(reads === 0 && { isUntested: true }) };
  return checkedWorkload(check, table.kind === 'list-append' ? table.kind : 'transactions', workload, result);
}
