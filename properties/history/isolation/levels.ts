/**
 * The isolation levels, as Adya defines them ("Weak Consistency", 1999): each forbids some cycles of
 * dependencies between transactions. The rule for snapshot isolation is that of Cerone and Gotsman (2016).
 */
import type { Dependency } from './anomaly.ts';

/** What `--isolation` and `isolation()` take. */
export type IsolationLevel =
  | 'strict-serializable'
  | 'strong-session-serializable'
  | 'serializable'
  | 'strong-snapshot-isolation'
  | 'strong-session-snapshot-isolation'
  | 'snapshot-isolation'
  | 'read-committed';

/**
 * The cycles that a level forbids, by their _misses_, which Adya calls anti-dependencies. A transaction has
 * one on each transaction whose write it has missed.
 */
const cycleRules = ['cycles without a miss', 'cycles without two misses in a row', 'all cycles'] as const;
/** What else orders two transactions: nothing, that one process ran both, or that one ended first. */
const orders = ['none', 'process', 'real time'] as const;

export interface Level {
  readonly name: IsolationLevel;
  readonly forbids: (typeof cycleRules)[number];
  readonly order: (typeof orders)[number];
  /** For sentences: `snapshot isolation`. */
  readonly noun: string;
}

const level = (name: IsolationLevel, forbids: Level['forbids'], order: Level['order']): Level => ({
  name,
  forbids,
  order,
  noun: name.replaceAll('-', ' ').replace('serializable', 'serializability'),
});

/** No level comes before one that is weaker. */
export const levels: readonly Level[] = [
  level('read-committed', 'cycles without a miss', 'none'),
  level('snapshot-isolation', 'cycles without two misses in a row', 'none'),
  level('serializable', 'all cycles', 'none'),
  level('strong-session-snapshot-isolation', 'cycles without two misses in a row', 'process'),
  level('strong-session-serializable', 'all cycles', 'process'),
  level('strong-snapshot-isolation', 'cycles without two misses in a row', 'real time'),
  level('strict-serializable', 'all cycles', 'real time'),
];

export const defaultLevel = levels.at(-1)!;

export function levelNamed(name: unknown): Level | undefined {
  return levels.find((one) => one.name === name);
}

/** Whether each history that keeps the first level also keeps the second. */
export function implies(strong: Level, weak: Pick<Level, 'forbids' | 'order'>): boolean {
  return (
    cycleRules.indexOf(strong.forbids) >= cycleRules.indexOf(weak.forbids) &&
    orders.indexOf(strong.order) >= orders.indexOf(weak.order)
  );
}

/** @param types of the dependencies of a cycle, in their order */
export function levelsAllowing(types: readonly Dependency['type'][]): readonly Level[] {
  const forbids = hasTwoInARow(types)
    ? 'all cycles'
    : types.includes('rw')
      ? 'cycles without two misses in a row'
      : 'cycles without a miss';
  const order = types.includes('realtime') ? 'real time' : types.includes('process') ? 'process' : 'none';
  return levels.filter((one) => !implies(one, { forbids, order }));
}

export function hasTwoInARow(types: readonly Dependency['type'][]): boolean {
  return types.some((type, i) => type === 'rw' && types.at(i - 1) === 'rw');
}

/** Says what to write in place of a name that is no level. */
export function levelAdvice(given: unknown): string {
  return /^repeatable[-_ ]read$/i.test(String(given))
    ? 'Databases disagree on that name. Most mean snapshot-isolation, and Adya means serializable, for reads by key'
    : `The levels are ${levels
        .map(({ name }) => name)
        .toReversed()
        .join(', ')}`;
}
