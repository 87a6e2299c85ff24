/** Checks a history of Jepsen's bank workload. */
import {
  balanceWords,
  checkBank,
  isOfBank,
  type WrongBalances,
} from '../../../../properties/history/bank.ts';
import type { Operation } from '../../../../properties/history/history.ts';
import type { ExplainedAnomaly } from '../../../../properties/history/isolation/explain.ts';
import type { CheckedHistory } from '../check-operations.ts';
import { countOutcomes } from '../operation-counts.ts';
import { checkedWorkload, type WorkloadCheck } from './checked-workload.ts';

/** @throws Error with the code BAD_OPERATION */
export function checkedBank(
  check: Omit<WorkloadCheck, 'counts'>,
  operations: readonly Operation[],
): CheckedHistory {
  const { total: given, allowsNegative = false } = check.options.bank ?? {};
  const { reads, total, wrong } = checkBank(operations, { total: given, allowsNegative });
  const checked = operations.filter((one) => one.outcome !== 'fail' && isOfBank(one)).length;
  const source = given === undefined ? ', as in the first read' : '';
  const rule = `The balances of each read must add up to ${total ?? 'the same total'}${source}${allowsNegative ? '' : ', and none may be negative'}.`;
  const verdict = {
    promise: 'the rule of the bank',
    isLinearizability: false,
    fact: [
      'checked',
      `${rule} That is less than linearizability, because a stale read has the right total, too.`,
    ] as const,
    anomaly: wrong && anomalyOf(wrong),
    smaller: wrong?.reads ?? null,
    flags: `${given === undefined ? '' : ` --total ${given}`}${allowsNegative ? ' --negative-balances' : ''}`,
  };
  const isUntested = reads < (given === undefined ? 2 : 1);
  const result = {
    verdict: 'ok',
    operations: checked,
    searched: 0,
    states: 0,
    ...(isUntested && { isUntested }),
  } as const;
  return checkedWorkload({ ...check, counts: countOutcomes(operations, checked) }, 'bank', verdict, result);
}

function anomalyOf({ code, headline, remarks, reads }: WrongBalances): ExplainedAnomaly {
  const transactions = reads.map((operation, i) => ({
    label: i === reads.length - 1 ? '✗' : '•',
    text: `read → ${balanceWords(operation)}`,
    operation,
  }));
  const name = {
    'unexpected-key': 'unexpected account',
    'wrong-total': 'wrong total',
    'negative-value': 'negative balance',
    'nil-balance': 'missing balance',
  }[code];
  return { name, code, headline, remarks, transactions, cycleLength: 0, dependencies: [] };
}
