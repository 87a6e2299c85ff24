/** The property `isolation`: the transactions of all clients of a run keep an isolation level. */
import { checkedCount, countCheckedOperations } from '../../checked-count.ts';
import { side, type Violation } from '../../finding.ts';
import type { Property, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import type { RecordedOperation } from '../history.ts';
import { writesRegister } from '../linearizability/models/transaction-steps.ts';
import { recordedRun } from '../recorded-run.ts';
import { checkIsolation, defaultIsolationStates, type IsolationResult } from './check-isolation.ts';
import { explainAnomaly, undecidedWords, weakerLevelsWords } from './explain.ts';
import { defaultLevel, levelAdvice, levelNamed, type IsolationLevel } from './levels.ts';
import { TransactionTable } from './transaction-table.ts';

/**
 * Checks after the run that the clients' transactions keep an isolation level, and names the anomaly if they
 * do not. `transactionCalls()` generates such transactions.
 *
 * @param name default `strict-serializable`
 * @throws RangeError if there is no level of that name
 */
export function isolation(name: IsolationLevel = defaultLevel.name): Property {
  const level = levelNamed(name);
  if (level === undefined)
    throw new RangeError(
      `isolation() does not know the level ${JSON.stringify(name)}. ${levelAdvice(name)}.`,
    );
  return {
    id: 'isolation',
    sentence: `The transactions of all clients keep ${level.noun}.`,
    family: 'histories',
    assumes: ['damage<=f'],
    needs: 'nothing',
    watch(context) {
      const checked = checkedCount(context, 'reads in transactions');
      const run = recordedRun(context);
      return {
        on: {},
        end() {
          const { history } = run;
          const table = tableOf(history);
          const { onProgress } = context;
          const result = checkIsolation(table, level, {
            maxStates: defaultIsolationStates(table),
            onProgress,
          });
          checked.count += result.reads;
          countCheckedOperations(context, table.size, history.length);
          if (result.verdict === 'undecided') context.undecided(undecidedWords(result));
          if (result.verdict === 'violated') context.fail(violationOf(context, history, table, result));
        },
      };
    },
  };
}

/** Without any write, as in a shrunk run, a key reads as `null` or `[]`. Both are an empty list. */
function tableOf(history: readonly RecordedOperation[]): TransactionTable {
  const hasRegisters = history.some(({ op }) => writesRegister(op));
  const table = new TransactionTable(hasRegisters ? 'rw-register' : 'list-append');
  for (const operation of history) table.add(operation);
  return table;
}

function violationOf(
  context: WatchContext,
  history: readonly RecordedOperation[],
  table: TransactionTable,
  result: IsolationResult,
): Violation {
  const { name, headline, remarks, transactions, dependencies } = explainAnomaly(table, result);
  const named = transactions.map(({ label, text, operation: { id } }) => {
    const { node, outcome, invokedUs, completedUs } = history.find((one) => one.id === id)!;
    return { at: outcome === 'info' ? invokedUs : completedUs, node, operation: id, label, text };
  });
  return {
    rule: name.replaceAll(' ', '-'),
    message: [`${headline}.`, ...remarks, weakerLevelsWords(result) ?? []].flat().join(' '),
    headline,
    details: [
      ...named.map(({ label, node, text }) => `${label}, by ${hostNamer(context)(node)}: ${text}`),
      ...dependencies.map(({ from, to, sentence }) => `${from} before ${to}: ${sentence}`),
    ],
    detail: { kind: 'history', needsDetails: true },
    evidence: named
      .map(({ label, text, ...where }) => ({ ...where, text: `${label}: ${text}` }))
      .sort((a, b) => a.at - b.at),
    expected: side(result.level.noun, `The transactions keep ${result.level.noun}.`),
    observed: side(name, `${headline}.`),
  };
}
