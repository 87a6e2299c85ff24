/** Decides whether a history of transactions keeps an isolation level. Start here. */
import { isAllowedByReadCommitted, type Anomaly } from './anomaly.ts';
import { Cycles } from './cycles.ts';
import { Dependencies } from './dependencies.ts';
import { RW, WR, WW } from './graph.ts';
import { implies, levels, type Level } from './levels.ts';
import { OrderSearch, type Budget } from './order-search.ts';
import { Reads } from './reads.ts';
import { shortCycle } from './short-cycle.ts';
import type { TransactionTable } from './transaction-table.ts';

export interface IsolationResult {
  readonly level: Level;
  /** `undecided`: no anomaly was found, but the search for an order of the writes has not finished. */
  readonly verdict: 'holds' | 'violated' | 'undecided';
  /** The first one breaks the weakest level. */
  readonly anomalies: readonly Anomaly[];
  /** Unless it holds: the weaker levels that do, and those that stayed undecided, strongest first. */
  readonly holding: readonly Level[];
  readonly undecided: readonly Level[];
  /** The number of reads whose result is known. Without any, no level could have been broken. */
  readonly reads: number;
  /** The work of the searches for an order of the writes. */
  readonly states: number;
}

export interface IsolationLimits {
  /** For each level, in edges that are looked at, so that a verdict does not depend on the machine. */
  readonly maxStates: number;
  readonly onProgress?: Budget['onProgress'];
}

/** A round of the search looks at about 20 edges for each transaction. */
export function defaultIsolationStates({ size }: TransactionTable): number {
  return Math.max(40_000_000, 1_000 * size);
}

type Outcome = readonly Anomaly[] | 'holds' | 'undecided';

export function checkIsolation(
  table: TransactionTable,
  level: Level,
  limits: IsolationLimits,
): IsolationResult {
  const reads = new Reads(table);
  let dependencies: Dependencies | undefined;
  let states = 0;
  const decide = (one: Level): Outcome => {
    const wrong = [...reads.anomalies.values()].filter(
      (anomaly) => one.forbids !== 'cycles without a miss' || !isAllowedByReadCommitted(anomaly),
    );
    if (wrong.length > 0) return wrong;
    dependencies ??= new Dependencies(table, reads);
    const budget = { left: limits.maxStates, onProgress: limits.onProgress };
    const outcome = cycleIn(dependencies, one, budget);
    states += limits.maxStates - budget.left;
    return typeof outcome === 'string' ? outcome : [outcome];
  };

  const outcomes = new Map([[level, decide(level)]]);
  const own = outcomes.get(level)!;
  const weaker = own === 'holds' ? [] : levels.filter((one) => one !== level && implies(level, one));
  const violated: Level[] = [];
  for (const one of [...weaker, level]) {
    if (violated.some((weak) => implies(one, weak))) continue;
    if (!outcomes.has(one)) outcomes.set(one, decide(one));
    if (typeof outcomes.get(one) !== 'string') violated.push(one);
  }
  const holds = (one: Level): boolean =>
    weaker.some((some) => outcomes.get(some) === 'holds' && implies(some, one));
  return {
    level,
    verdict: violated.length > 0 ? 'violated' : own === 'holds' ? own : 'undecided',
    anomalies: violated.flatMap((one) => outcomes.get(one) as readonly Anomaly[]),
    holding: weaker.filter(holds).toReversed(),
    undecided: weaker.filter((one) => outcomes.get(one) === 'undecided' && !holds(one)).toReversed(),
    reads: reads.count + table.oddReads.size,
    states,
  };
}

function cycleIn(dependencies: Dependencies, level: Level, budget: Budget): Anomaly | 'holds' | 'undecided' {
  const { graph } = dependencies;
  const { forbids, order } = level;
  const ofOrder = dependencies.include(order);
  const types = WW | WR | (forbids === 'cycles without a miss' ? 0 : RW) | ofOrder;
  const cycles = new Cycles(graph, types, forbids === 'cycles without two misses in a row');
  if (!cycles.hasAny) return new OrderSearch(dependencies, level, budget).decide(types);
  // The fewer types of edges a cycle needs, the worse is its anomaly.
  for (const fewer of [WW | ofOrder, WW | WR | ofOrder]) {
    const worse = new Cycles(graph, fewer, false);
    if (worse.hasAny) return { kind: 'cycle', dependencies: shortCycle(graph, worse, fewer) };
  }
  return { kind: 'cycle', dependencies: shortCycle(graph, cycles, types) };
}
