/** Puts an anomaly into words, with a sentence for each dependency of its cycle. */
import { listed } from '../../listed.ts';
import type { Operation } from '../history.ts';
import { interval } from '../linearizability/explain/explain.ts';
import { timesFor } from '../linearizability/explain/times.ts';
import type { Anomaly, Cycle, Dependency } from './anomaly.ts';
import { nameOf } from './anomaly-names.ts';
import type { IsolationResult } from './check-isolation.ts';
import { implies, type Level } from './levels.ts';
import { NONE, type Key, type TransactionTable } from './transaction-table.ts';
import { keyWords, operationOf, stepsOf, transactionWords, valueWords } from './transaction-words.ts';
import { paddedCells } from '../../../core/text/table.ts';

/** Of a longer cycle, only the beginning is explained. */
const EDGES_MAX = 12;

export interface ExplainedAnomaly {
  /** `write skew`, and `G2-item`. */
  readonly name: string;
  readonly code: string;
  /** One sentence, without its full stop. */
  readonly headline: string;
  /** `label` is `T1`, `T2` and so on. */
  readonly transactions: readonly {
    readonly label: string;
    readonly text: string;
    readonly operation: Operation;
  }[];
  /** The number of transactions in the cycle; 0 for an anomaly of one read. */
  readonly cycleLength: number;
  /** `from` and `to` are labels. */
  readonly dependencies: readonly ExplainedDependency[];
  /** Further sentences. */
  readonly remarks: readonly string[];
}

export interface ExplainedDependency {
  readonly from: string;
  readonly to: string;
  readonly type: Dependency['type'];
  /** The key, and the value that was read, missed or written later. */
  readonly key?: unknown;
  readonly value?: unknown;
  /** A few words for a drawing: `T1 missed x`. */
  readonly short: string;
  readonly sentence: string;
}

/** The transactions that a report names, in their order. */
export function transactionsIn(anomaly: Anomaly, { writers }: TransactionTable): readonly number[] {
  if ('dependencies' in anomaly) return anomaly.dependencies.map(({ from }) => from);
  const other = anomaly.kind === 'incompatible-order' ? anomaly.other : writers[anomaly.version]!;
  return other === NONE || other === anomaly.reader ? [anomaly.reader] : [other, anomaly.reader];
}

export function explainAnomaly(table: TransactionTable, { anomalies }: IsolationResult): ExplainedAnomaly {
  const anomaly = fromEarliest(anomalies[0]!, table);
  const all = transactionsIn(anomaly, table);
  const shown = all.slice(0, EDGES_MAX + 1);
  const labelOf = (txn: number): string => `T${shown.indexOf(txn) + 1}`;
  const edges = 'dependencies' in anomaly ? anomaly.dependencies.slice(0, EDGES_MAX) : [];
  const keys = new Set(
    [...edges, anomaly].flatMap((one) =>
      'key' in one ? one.key : 'version' in one ? (keyOf(table, one.version) ?? []) : [],
    ),
  );
  const [name, code] = nameOf(anomaly, table);
  const others = new Set(
    anomalies.map((one) => nameOf(one, table)).map(([usual, adya]) => `${usual} (${adya})`),
  );
  others.delete(`${name} (${code})`);
  const what = 'dependencies' in anomaly ? cycleWords(anomaly) : readWords(table, anomaly, labelOf);
  return {
    name,
    code,
    headline: `${name[0]!.toUpperCase()}${name.slice(1)} (${code}): ${what}`,
    transactions: shown.map((txn) => ({
      label: labelOf(txn),
      text: transactionWords(table, txn, keys),
      operation: operationOf(table, txn),
    })),
    cycleLength: edges.length === 0 ? 0 : all.length,
    dependencies: edges.map((edge) => explained(table, edge, labelOf)),
    remarks: [
      ...(all.length > EDGES_MAX ? [`Only the first ${EDGES_MAX} dependencies of the cycle are shown.`] : []),
      ...('isOneOfSeveral' in anomaly && anomaly.isOneOfSeveral
        ? [
            'The history does not show the order of all writes. Each possible order has a cycle, and this is one.',
          ]
        : []),
      ...(others.size > 0 ? [`The history also has: ${[...others].join(', ')}.`] : []),
    ],
  };
}

/** The transactions, one a line, and then the sentences of the cycle. */
export function anomalyLines({
  transactions,
  dependencies,
}: ExplainedAnomaly): readonly (readonly [head: string, text: string])[][] {
  const times = timesFor(
    transactions.flatMap(({ operation }) => [operation.invokedUs ?? NaN, operation.completedUs ?? NaN]),
  );
  const cells = transactions.map(({ label, operation }) => [
    label,
    interval(operation, times),
    `process ${operation.process}`,
  ]);
  const heads = paddedCells(cells).map((row) => `${row.join('  ')}  `);
  return [
    transactions.map(({ text }, i) => [heads[i]!, text] as const),
    dependencies.map(({ from, to, sentence }) => [`${from} before ${to}:  `, sentence] as const),
  ].filter((lines) => lines.length > 0);
}

/** Which weaker levels hold. Null if the level that was asked for has none below it. */
export function weakerLevelsWords({ level, holding, undecided }: IsolationResult): string | null {
  if (level.forbids === 'cycles without a miss') return null;
  const strongest = holding.filter((one) => !holding.some((other) => other !== one && implies(other, one)));
  const nouns = (all: readonly Level[]): string => listed(all.map(({ noun }) => noun));
  const isAll = strongest.length === holding.length;
  const holds =
    strongest.length === 0
      ? 'Not even read committed holds.'
      : `The history still keeps ${nouns(strongest)}${isAll ? '' : `, and so ${nouns(holding.filter((one) => !strongest.includes(one)))}`}.`;
  return undecided.length === 0 ? holds : `${holds} Not decided: ${nouns(undecided)}.`;
}

export function undecidedWords({ level }: IsolationResult): string {
  return `No anomaly was found, but ${level.noun} is not proved. The history does not show the order of all writes, and the search for one did not finish within its budget.`;
}

function keyOf(table: TransactionTable, version: number): Key | undefined {
  return table.keys[table.keyOfVersion[version] ?? NONE];
}

/** A cycle is told from the transaction that began first. */
function fromEarliest(anomaly: Anomaly, { invokedAt }: TransactionTable): Anomaly {
  if (!('dependencies' in anomaly)) return anomaly;
  const all = anomaly.dependencies;
  const first = all.reduce(
    (best, { from }, i) => (invokedAt[from]! < invokedAt[all[best]!.from]! ? i : best),
    0,
  );
  return { ...anomaly, dependencies: [...all.slice(first), ...all.slice(0, first)] };
}

function cycleWords({ kind, dependencies: { length } }: Cycle): string {
  if (kind === 'lost-update') return 'T1 and T2 both read the same state of a key, and both changed it';
  return length === 2
    ? 'T1 must come before T2, and T2 before T1'
    : `each of ${length} transactions must come before the next, and the last before the first`;
}

/** What a transaction has first read of a key. */
function readOf(table: TransactionTable, txn: number, key: Key): string {
  const read = stepsOf(table, txn).find((step) => step.key === key && !step.isWrite);
  return `read ${keyWords(key)} as ${valueWords(read?.value)}`;
}

function explained(
  table: TransactionTable,
  edge: Dependency,
  labelOf: (txn: number) => string,
): ExplainedDependency {
  const [from, to] = [labelOf(edge.from), labelOf(edge.to)];
  const { type } = edge;
  const key = keyOf(table, edge.version);
  if (key === undefined)
    return type === 'process'
      ? {
          from,
          to,
          type,
          short: 'same process',
          sentence: `Process ${table.processes[edge.from]} ran ${from}, and then ${to}.`,
        }
      : { from, to, type, short: `${from} had ended`, sentence: `${from} had ended before ${to} began.` };
  const value = table.values[edge.version];
  const [name, shown] = [keyWords(key), valueWords(value)];
  const wrote = table.kind === 'list-append' ? 'appended' : 'wrote';
  const about = { from, to, type, key: key.name, value };
  if (type === 'wr')
    return {
      ...about,
      short: `${to} saw ${name}`,
      sentence: `${to} ${readOf(table, edge.to, key)}, and so saw the ${shown} that ${from} ${wrote}.`,
    };
  if (type === 'rw')
    return {
      ...about,
      short: `${from} missed ${name}`,
      sentence: `${from} ${readOf(table, edge.from, key)}, and so missed the ${shown} that ${to} ${wrote}.`,
    };
  const place = key.list.indexOf(edge.version);
  const own = stepsOf(table, edge.from).findLast((step) => step.key === key && step.isWrite);
  const earlier = key.list.length === 0 ? own?.value : table.values[key.list.at(place < 0 ? -1 : place - 1)!];
  const isGuess = place < 0 && table.writers[key.list.at(-1) ?? NONE] !== edge.from;
  const first = valueWords(isGuess ? own?.value : earlier);
  const why = place < 0 && !isGuess ? `, because a read has ${first} and not ${shown}` : '';
  const sentence = `${from} ${wrote} ${first} to ${name}, and ${to} ${wrote} ${shown} after that${why}.`;
  return { ...about, short: `${to} wrote ${name} later`, sentence };
}

function readWords(
  table: TransactionTable,
  anomaly: Exclude<Anomaly, Cycle>,
  labelOf: (txn: number) => string,
): string {
  const reader = labelOf(anomaly.reader);
  if (anomaly.kind === 'incompatible-order') {
    const { key, values, position } = anomaly;
    const [own, other] = [values[position], table.values[key.list[position]!]].map(valueWords);
    return `${reader} read ${own} as element ${position + 1} of ${keyWords(key)}, but ${labelOf(anomaly.other)} read ${other} there. A list only grows at its end`;
  }
  const { kind, version } = anomaly;
  const key = keyOf(table, version)!;
  const [value, writer] = [valueWords(table.values[version]), labelOf(table.writers[version]!)];
  const saw = `${reader} read ${value} in ${keyWords(key)}`;
  switch (kind) {
    case 'aborted-read':
      return `${saw}, which only ${writer} has written, and ${writer} had failed`;
    case 'intermediate-read':
      return `${saw}, but not what ${writer} wrote there after it, in the same transaction`;
    case 'duplicate':
      return `${saw} twice, though it was appended only once`;
    case 'never-written':
      return `${saw}, which no transaction has written`;
    case 'appends-out-of-order':
      return `${saw}, without the ${valueWords(table.values[table.earlier[version]!])} before it that ${writer} had appended first`;
    case 'own-write-missed':
      return `${reader} wrote ${value} to ${keyWords(key)}, and its own later read does not end with its writes`;
    case 'own-later-write':
      return `${saw} before it wrote that itself`;
    case 'non-repeatable-read':
      return `${reader} read ${keyWords(key)} twice, and got different results without a write of its own`;
  }
}
