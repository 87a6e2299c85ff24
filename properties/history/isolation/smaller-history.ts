/**
 * Cuts a history down to an anomaly. It leaves out whole transactions, and with them their values in all
 * reads. That keeps a correct history correct, so the result cannot invent an anomaly.
 */
import type { Operation } from '../history.ts';
import { checkIsolation, type IsolationResult } from './check-isolation.ts';
import { transactionsIn } from './explain.ts';
import { NONE, TransactionTable } from './transaction-table.ts';
import { operationOf, stepsOf, type Step } from './transaction-words.ts';

const TRANSACTIONS_MAX = 200;
const limits = { maxStates: 100_000 };

/** Null if it would be large, or no longer shows an anomaly. */
export function smallerHistory(
  table: TransactionTable,
  { anomalies, level }: IsolationResult,
): readonly Operation[] | null {
  const named = transactionsIn(anomalies[0]!, table);
  // The order of two appends shows only in a read, and a missed write only beside the one that was read.
  const witnesses = named
    .slice(0, TRANSACTIONS_MAX)
    .flatMap((txn) => stepsOf(table, txn))
    .map(({ key, versions }) =>
      table.kind === 'list-append' ? key.listReader : table.writers[versions?.[0] ?? NONE],
    );
  for (const txns of [named, [...named, ...witnesses]]) {
    const kept = new Set(txns.filter((txn) => txn !== undefined).filter((txn) => txn !== NONE));
    if (kept.size > TRANSACTIONS_MAX) return null;
    const operations = [...kept].map((txn) =>
      operationOf(
        table,
        txn,
        stepsOf(table, txn).flatMap((step) => within(table, kept, step)),
      ),
    );
    const smaller = new TransactionTable(table.kind, table.firstValueOf);
    for (const operation of operations) smaller.add(operation);
    if (checkIsolation(smaller, level, limits).verdict === 'violated')
      return operations.sort((a, b) => a.invokedAt - b.invokedAt);
  }
  return null;
}

function within(
  { kind, writers, values }: TransactionTable,
  kept: ReadonlySet<number>,
  step: Step,
): readonly Step[] {
  if (step.isWrite || step.value === undefined) return [step];
  const isKept = (version: number): boolean => writers[version] === NONE || kept.has(writers[version]!);
  if (kind === 'rw-register') return step.versions?.every(isKept) === true ? [step] : [];
  const versions =
    step.versions ?? (step.value as unknown[]).map((one) => step.key.versions.get(one) ?? NONE);
  return [{ ...step, value: versions.flatMap((version) => (isKept(version) ? [values[version]] : [])) }];
}
