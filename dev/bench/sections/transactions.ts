/** What the check of a long history of transactions costs. */
import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Operation } from '../../../properties/history/history.ts';
import {
  checkIsolation,
  defaultIsolationStates,
} from '../../../properties/history/isolation/check-isolation.ts';
import { defaultLevel } from '../../../properties/history/isolation/levels.ts';
import { storeHistory } from '../../../properties/history/isolation/small-store.ts';
import { TransactionTable } from '../../../properties/history/isolation/transaction-table.ts';
import { draws } from '../checker/draws.ts';
import { timedCheck } from '../checker/timed-check.ts';
import { figure, repeated, sized, type Figure, type Measured, type Measuring } from '../section.ts';

export const name = 'transactions';
export const about =
  'A strictly serializable store runs transactions of list-append for ten clients. Each has one to four steps, and a key is replaced after 32 appends, as in Jepsen. "After reading" checks the operations in memory. "Command" is all of `stormglass check` on an EDN file.';
export const needsFolder = true;

const SIZES = [100_000, 1_000_000];
const shape = { processes: 10, keys: 100, writesPerKey: 32, unknownPercent: 1 };

export async function measure(measuring: Measuring): Promise<Measured> {
  const figures: Figure[] = [];
  const violations: string[] = [];
  for (const size of SIZES) {
    const [transactions, label] = [sized(measuring, size), size.toLocaleString('en')];
    const history = (): Iterable<Operation> =>
      storeHistory(
        { below: draws() },
        { kind: 'list-append', level: defaultLevel.name, transactions, ...shape },
      );
    // This comes first, because the garbage of the whole file would be collected at its expense.
    const rates = await repeated(measuring, label, () => transactions / cpuSecondsToCheck(history()));
    const file = join(measuring.keepIn ?? measuring.folder, `list-append-${size}.edn`);
    await pipeline(jepsenLines([...history()]), createWriteStream(file));
    const commands = await repeated(measuring, `${label}, command`, () => timedCheck(file), 0);
    violations.push(...commands.filter(({ exitCode }) => exitCode !== 0).map(({ printed }) => printed));
    figures.push(
      figure(`rate-${size}`, `${label}, after reading`, 'transactionsPerCpuSecond', rates, Number),
      figure(`command-${size}`, `${label}, command`, 'cpuSeconds', commands, (one) => one.cpuSeconds),
      figure(`peak-${size}`, `${label}, command`, 'residentMegabytes', commands, (one) => one.residentMb),
    );
  }
  return { figures, violations };
}

/** In the form of Jepsen's own files, which has keywords in the steps, unlike the EDN that we export. */
function* jepsenLines(history: readonly Operation[]): Iterable<string> {
  const events = history.flatMap(({ process, op, invokedAt, completedAt, outcome, value }) => {
    const { ops } = op as { readonly ops: unknown };
    return [
      { process, time: invokedAt, type: 'invoke', steps: ops },
      {
        process,
        time: outcome === 'info' ? invokedAt + 100 : completedAt,
        type: outcome,
        steps: value ?? ops,
      },
    ];
  });
  for (const [index, { process, time, type, steps }] of events.sort((a, b) => a.time - b.time).entries()) {
    const value = JSON.stringify(steps)
      .replace(/"(\w+)"/g, ':$1')
      .replaceAll(',', ' ')
      .replaceAll('null', 'nil');
    yield `{:index ${index}, :time ${time * 100_000}, :type :${type}, :process ${process}, :f :txn, :value ${value}}\n`;
  }
}

/** As in the command, operations arrive in batches, and only the table stays in memory. */
function cpuSecondsToCheck(history: Iterable<Operation>): number {
  let cpuUs = 0;
  const timed = (work: () => void): void => {
    const before = process.cpuUsage();
    work();
    const { user, system } = process.cpuUsage(before);
    cpuUs += user + system;
  };
  const table = new TransactionTable('list-append');
  const batch: Operation[] = [];
  const addBatch = (): void => batch.splice(0).forEach((operation) => table.add(operation));
  for (const operation of history) if (batch.push(operation) === 1_000) timed(addBatch);
  timed(addBatch);
  timed(() => checkIsolation(table, defaultLevel, { maxStates: defaultIsolationStates(table) }));
  return cpuUs / 1e6;
}
