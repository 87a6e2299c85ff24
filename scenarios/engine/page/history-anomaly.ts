/** What the page of a history shows of an anomaly of transactions. */
import type { HistoryFault } from '../../../properties/history/history-fault.ts';
import type { ExplainedAnomaly } from '../../../properties/history/isolation/explain.ts';
import type { ShownAnomaly } from '../../../reports/page/history/history-page.ts';
import { drawnFaults, shownAs, timesOf } from './history-violation.ts';

export function historyAnomaly(anomaly: ExplainedAnomaly, faults: readonly HistoryFault[]): ShownAnomaly {
  const { transactions, dependencies, cycleLength } = anomaly;
  const operations = transactions.map(({ operation }) => operation);
  const times = timesOf(operations);
  return {
    transactions: transactions.map(({ label, text, operation }) => ({
      ...shownAs(text, operation, times),
      label,
    })),
    dependencies,
    isWhole: dependencies.length === cycleLength,
    faults: drawnFaults(faults, operations, times),
  };
}
