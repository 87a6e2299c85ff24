import { describe, expect, test } from 'vitest';
import type { Operation } from '../history.ts';
import { isLinearizableByBruteForce } from './brute-force.test-support.ts';
import type { HistoryVerdict } from './history-check.ts';
import { HistoryCheck } from './history-check.ts';
import type { AnyModel } from './model.ts';
import { lock } from './models/locks/lock.ts';
import { search } from './search/search.ts';
import type { Op } from './history-check.test-support.ts';
import { cell, relation, draw, withoutOne } from './history-check.test-support.ts';

/** Feeds a history to a check in real time. Unknown results are reported at times, or never. */
function checker(history: readonly Operation[], options = {}): HistoryVerdict {
  const check = new HistoryCheck(cell, options);
  const ends = history.flatMap((o) => [
    { at: o.invokedAt, tell: () => check.invoke(o.id, o.op as Op, o.process) },
    { at: o.completedAt, tell: () => check.complete(o.id, 'ok', o.value) },
    {
      at: o.id % 2 === 0 && o.outcome === 'info' ? o.invokedAt + 5.5 : Infinity,
      tell: () => check.complete(o.id, 'info'),
    },
  ]);
  for (const { tell } of ends.filter((e) => e.at < Infinity).sort((a, b) => a.at - b.at)) tell();
  return check.end();
}

describe('the check of a growing history', () => {
  test('agrees with brute force, and with each technique off, on 2,000 small histories', () => {
    let wrong = 0;
    let withInfo = 0;
    for (let seed = 1; seed <= 2_000; seed += 1) {
      const history = draw(seed, 75, 5 + (seed % 5));
      const right = isLinearizableByBruteForce(relation, history);
      if (!right) wrong += 1;
      if (history.some((o) => o.outcome === 'info')) withInfo += 1;
      expect(checker(history).verdict === 'ok', `seed ${seed}`).toBe(right);
      for (const without of withoutOne) {
        const { verdict } = search(cell as AnyModel, history, 1_000_000, without);
        expect(verdict === 'ok', `seed ${seed}, without ${JSON.stringify(without)}`).toBe(right);
      }
    }
    expect(wrong / 2_000).toBeGreaterThan(0.3);
    expect(wrong / 2_000).toBeLessThan(0.7);
    expect(withInfo / 2_000).toBeGreaterThan(0.2);
  });

  test('agrees with brute force on 1,000 right histories with one changed answer, and refuses at least 30 % of them', () => {
    let refused = 0;
    for (let seed = 5_001; seed <= 6_000; seed += 1) {
      const history = draw(seed, 100, 9);
      const { verdict } = checker(history);
      expect(verdict === 'ok', `seed ${seed}`).toBe(isLinearizableByBruteForce(relation, history));
      if (verdict === 'violation') refused += 1;
    }
    expect(refused).toBeGreaterThan(300);
  });

  test('checks each key as it grows; an open operation delays only its own key', () => {
    const check = new HistoryCheck(cell);
    check.invoke(1, { f: 'write', key: 1, value: 5 });
    for (let id = 10; id < 20; id += 1) {
      for (const key of [1, 2]) {
        check.invoke(id * 10 + key, { f: 'read', key });
        check.complete(id * 10 + key, 'ok', 0);
      }
    }
    expect(check.soFar()).toMatchObject({ verdict: 'ok', operations: 10, decided: 10, kept: 11, keys: 2 });
    check.complete(1, 'ok', null);
    expect(check.soFar()).toMatchObject({ verdict: 'ok', operations: 21, decided: 21, kept: 0 });
    check.invoke(2, { f: 'read', key: 1 });
    check.complete(2, 'ok', 0);
    expect(check.soFar()).toMatchObject({
      verdict: 'violation',
      violation: { key: 1, operation: { id: 2, value: 0 }, possible: ['5'], isFirst: true },
      message:
        'Process 2’s “read 1” returned 0, though at that point the state was 5 in every order that was tried.',
    });
  });

  test('reports the violation whose operation completed first', () => {
    const check = new HistoryCheck(cell);
    check.invoke(1, { f: 'write', key: 1, value: 1 });
    check.invoke(2, { f: 'read', key: 1 });
    check.complete(2, 'ok', 7);
    check.invoke(3, { f: 'read', key: 2 });
    check.complete(3, 'ok', 7);
    expect(check.soFar().violation?.operation.id).toBe(3);
    expect(check.end().violation?.operation.id).toBe(2);
  });

  test('keeps no checked operation: 40,000 on one key', () => {
    const check = new HistoryCheck(cell);
    for (let id = 0; id < 20_000; id += 1) {
      check.invoke(2 * id, { f: 'write', value: id });
      check.invoke(2 * id + 1, { f: 'read' });
      check.complete(2 * id, 'ok', null);
      check.complete(2 * id + 1, 'ok', id);
    }
    expect(check.end()).toMatchObject({ verdict: 'ok', operations: 40_000, decided: 40_000, kept: 0 });
  });

  test('ignores failed operations, and those that the model does not know', () => {
    const picky = new HistoryCheck<number, Op, unknown>({ ...cell, handles: (op) => op.f !== 'cas' });
    picky.invoke(1, { f: 'cas', from: 0, to: 9 });
    picky.complete(1, 'ok', true);
    picky.invoke(2, { f: 'write', value: 4 });
    picky.complete(2, 'fail');
    picky.invoke(3, { f: 'read' });
    picky.complete(3, 'ok', 0);
    expect(picky.end()).toMatchObject({ verdict: 'ok', operations: 1 });
  });

  test('allows more than 32 open operations', () => {
    const check = new HistoryCheck(cell);
    for (let id = 1; id <= 100; id += 1) check.invoke(id, { f: 'write', value: id });
    check.invoke(101, { f: 'read' });
    check.complete(101, 'ok', 40);
    for (let id = 1; id <= 100; id += 1) check.complete(id, 'ok', null);
    check.invoke(102, { f: 'read' });
    check.complete(102, 'ok', 0);
    expect(check.end()).toMatchObject({ verdict: 'violation', violation: { operation: { id: 102 } } });
  });

  test('is undecided when the budget is spent, and says so', () => {
    const history = draw(3, 0, 60);
    expect(checker(history, { maxStates: 20 })).toMatchObject({
      verdict: 'undecided',
      message: 'The linearizability of the history of 0 was not decided within 20 states.',
    });
  });

  test('keeps little for each of 20,000 idle keys', () => {
    const check = new HistoryCheck(cell);
    for (let id = 0; id < 20_000; id += 1) {
      check.invoke(id, { f: 'write', key: id, value: id });
      check.complete(id, 'ok', null);
    }
    expect(check.soFar()).toMatchObject({ verdict: 'ok', decided: 20_000, keys: 20_000 });
    // About 8 KB each.
    expect(check.soFar().searches).toBeLessThanOrEqual(2_000);
    for (let id = 0; id < 20_000; id += 1) {
      check.invoke(20_000 + id, { f: 'read', key: id });
      check.complete(20_000 + id, 'ok', id === 19_000 ? 1 : id);
    }
    expect(check.end()).toMatchObject({
      verdict: 'violation',
      violation: { key: 19_000, possible: ['19000'] },
    });
  });

  test('refuses invalid options', () => {
    expect(() => new HistoryCheck(lock)).toThrow('the model lock checks a history as a whole');
    expect(() => new HistoryCheck(cell, { beam: 0 })).toThrow(
      'beam must be a whole number of at least 1; got 0.',
    );
    const check = new HistoryCheck(cell);
    check.invoke(1, { f: 'read' });
    expect(() => check.invoke(1, { f: 'read' })).toThrow('operation 1 was invoked twice');
  });
});
