import { describe, expect, test } from 'vitest';
import type { Operation } from '../history.ts';
import { Draws } from '../linearizability/random-history.test-support.ts';
import { keepsLevel } from './all-orders.test-support.ts';
import { nameOf } from './anomaly-names.ts';
import { checkIsolation, defaultIsolationStates } from './check-isolation.ts';
import { explainAnomaly } from './explain.ts';
import { implies, levelNamed, levels, levelsAllowing, type Level } from './levels.ts';
import { smallerHistory } from './smaller-history.ts';
import { storeHistory, type Step, type StoreShape } from './small-store.ts';
import { TransactionTable, type TransactionKind } from './transaction-table.ts';

const kinds = ['list-append', 'rw-register'] as const;

function check(history: Iterable<Operation>, kind: TransactionKind, level: Level, maxStates?: number) {
  const table = new TransactionTable(kind);
  for (const operation of history) table.add(operation);
  return {
    table,
    ...checkIsolation(table, level, { maxStates: maxStates ?? defaultIsolationStates(table) }),
  };
}

/** A history of a store at any level. In half of them, one read returns some other values of its key. */
function smallHistory(seed: number, kind: TransactionKind): Operation[] {
  const draws = new Draws(-seed);
  const level = levels[draws.below(levels.length + 1)]?.name ?? 'read-uncommitted';
  const shape = { transactions: 3 + draws.below(5), processes: 1 + draws.below(4), keys: 1 + draws.below(3) };
  const history = [...storeHistory(new Draws(seed), { kind, level, ...shape, unknownPercent: 20 })];
  const reads = history.flatMap(({ value }) => (value ?? []) as Step[]).filter(([name]) => name === 'r');
  const read = reads[draws.below(2 * reads.length)];
  if (read === undefined) return history;
  const values = history
    .flatMap(({ op }) => (op as { ops: Step[] }).ops)
    .flatMap(([name, key, value]) => (name !== 'r' && key === read[1] ? [value] : []));
  const some = values.slice(0, draws.below(values.length + 1)).filter(() => draws.chance(85));
  read[2] = kind === 'list-append' ? some : (some.at(-1) ?? null);
  return history;
}

test.each(kinds)('%s: each verdict equals that of a search of all orders', (kind) => {
  const counts = { holds: 0, violated: 0 };
  for (let seed = 1; seed <= Number(process.env['ISOLATION_SEEDS'] ?? 1_500); seed += 1) {
    const history = smallHistory(seed, kind);
    const kept = levels.filter((level) => keepsLevel(history, kind, level));
    for (const level of levels) {
      const result = check(history, kind, level);
      const verdict = kept.includes(level) ? 'holds' : 'violated';
      const where = `seed ${seed}, ${level.name}`;
      expect(result.verdict, where).toBe(verdict);
      counts[verdict] += 1;
      if (verdict === 'holds') continue;
      expect(result.holding, where).toEqual(kept.filter((one) => implies(level, one)).toReversed());
      const [first] = result.anomalies;
      if (first?.kind === 'cycle') {
        const allowing = levelsAllowing(first.dependencies.map(({ type }) => type));
        expect(allowing, where).not.toContain(level);
      }
      expect(JSON.stringify(explainAnomaly(result.table, result)), where).not.toMatch(/undefined|T0|NaN/);
      const smaller = smallerHistory(result.table, result);
      if (smaller !== null) expect(keepsLevel(smaller, kind, level), where).toBe(false);
    }
  }
  expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(2_000);
});

describe.each(kinds)('a store of %s', (kind) => {
  const shape = { kind, transactions: 2_000, processes: 8, keys: 6, writesPerKey: 32, unknownPercent: 2 };
  const historyOf = (level: StoreShape['level'], seed: number) =>
    storeHistory(new Draws(seed), { ...shape, level });

  test.each(levels)('passes at its level $name', (level) => {
    for (const seed of [1, 2, 3])
      expect(check(historyOf(level.name, seed), kind, level).verdict).toBe('holds');
  });

  test.each([
    ['read-uncommitted', 'read-committed', /^(aborted read G1a|intermediate read G1b)$/],
    ['read-committed', 'snapshot-isolation', /^(lost update|non-repeatable read|read skew) G-single$/],
    ['snapshot-isolation', 'serializable', /^write skew G2-item$/],
    ['snapshot-isolation', 'strong-session-snapshot-isolation', /^stale read G-single-process$/],
    ['serializable', 'strong-session-serializable', /^stale read G-single-process$/],
    ['strong-session-snapshot-isolation', 'strong-snapshot-isolation', /^stale read G-single-realtime$/],
    ['strong-session-serializable', 'strict-serializable', /^stale read G-single-realtime$/],
    ['strong-snapshot-isolation', 'strict-serializable', /^write skew G2-item$/],
  ] as const)('at %s fails at %s', (own, next, name) => {
    for (const seed of [1, 2, 3]) {
      const { table, anomalies, holding } = check(historyOf(own, seed), kind, levelNamed(next)!);
      expect(nameOf(anomalies[0]!, table).join(' ')).toMatch(name);
      expect(holding[0]?.name ?? 'read-uncommitted').toBe(own);
    }
  });
});

test('a search for the order of writes that runs out of its budget claims nothing', () => {
  const shape = { transactions: 2_000, processes: 8, keys: 6, unknownPercent: 2 };
  const history = storeHistory(new Draws(1), { kind: 'rw-register', level: 'snapshot-isolation', ...shape });
  expect(check(history, 'rw-register', levelNamed('snapshot-isolation')!, 1)).toMatchObject({
    verdict: 'undecided',
    holding: [{ name: 'read-committed' }],
  });
});

/** Transactions such as `x+1 y=1,2`: append 1 to x, and read y as [1, 2]. All overlap. */
// A `!` marks one that has failed, and a `?` one with an unknown outcome.
function typed(...transactions: readonly string[]): Operation[] {
  return transactions.map((text, id) => {
    const steps = [...text.matchAll(/(\w)([+=])(\S*)/g)].map(([, key, sign, values]) =>
      sign === '+' ? ['append', key, Number(values)] : ['r', key, JSON.parse(`[${values}]`)],
    );
    const outcome = text.startsWith('!') ? 'fail' : text.startsWith('?') ? 'info' : 'ok';
    const times = { invokedAt: id, completedAt: 1e9 + id };
    return { id, process: id, op: { f: 'txn', ops: steps }, outcome, value: steps, place: 0, ...times };
  });
}

test.each([
  ['Aborted read (G1a): T2 read 1 in x, which only T1 has written, and T1 had failed', '! x+1', 'x=1'],
  ['Intermediate read (G1b)', 'x+1 x+2', 'x=1'],
  ['Duplicate element', 'x+1', 'x=1,1'],
  ['Impossible read (garbage-read)', 'x+1', 'x=7'],
  ['Impossible read (incompatible-order)', 'x+1', 'x+2', 'x=1,2', 'x=2,1'],
  ['Impossible read (internal)', 'x+1 x='],
  ['Lost update (G-single)', 'x= x+1', 'x= x+2'],
  ['Dirty write (G0)', 'x+1 y+1', 'x+2 y+2', 'x=1,2 y=2,1'],
  ['Circular information flow (G1c)', 'x+1 y=1', 'y+1 x=1'],
  ['Read skew (G-single)', 'x+1 y+1', 'x=1 y='],
  ['Read skew (G-single)', '? x+1 y+1', 'x=1 y='],
  ['Long fork (G-nonadjacent)', 'x+1', 'y+1', 'x=1 y=', 'x= y=1'],
  ['Write skew (G2-item)', 'x= y+1', 'y= x+1'],
])('%s', (headline, ...transactions) => {
  const result = check(typed(...transactions), 'list-append', levelNamed('serializable')!);
  expect(explainAnomaly(result.table, result).headline).toContain(headline);
});

test('a cycle through 50,000 transactions is found, and its beginning is shown', () => {
  const size = 50_000;
  const history = typed(...Array<string>(size).fill('')).map((operation, key) => {
    const steps = [
      ['r', key, []],
      ['append', (key + 1) % size, 1],
    ];
    return { ...operation, op: { f: 'txn', ops: steps }, value: steps };
  });
  const result = check(history, 'list-append', levelNamed('serializable')!);
  expect(explainAnomaly(result.table, result)).toMatchObject({
    cycleLength: size,
    dependencies: { length: 12 },
  });
});
