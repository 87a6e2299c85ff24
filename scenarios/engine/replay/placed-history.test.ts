/** Runs of planted bugs, checked again for the page. */
import { describe, expect, test } from 'vitest';
import { HistoryRecorder } from '../../../properties/history/history.ts';
import { linearizable } from '../../../properties/index.ts';
import { catalogued } from '../../bugs/catch.ts';
import { placedHistory } from './placed-history.ts';
import { placedRun, isInOrder, isViolated } from './placed-history.test-support.ts';

describe('after a violation of another property, the run continues until its clients have their answers', () => {
  test('a write with a stale token has no place among the uses of a lock', () => {
    const { finding, placed } = placedRun('no-stale-write', 'no-fence', 'zombie-holder', 1);
    const odd = isViolated(placed);
    expect(placed).toMatchObject({ model: 'lock', key: 'l0', fit: 77 });
    expect(odd.text).toBe('use token 45 of l0 → passed');
    expect(placed.reason).toMatch(/held by c\d \(token 78/);
    // The operation was still running when the property was violated.
    expect(odd.fromUs).toBeLessThan(finding.at);
    expect(odd.toUs).toBeGreaterThan(finding.at);
  });

  test('an arrival that counted for another generation has no place at a barrier', () => {
    const { placed } = placedRun('barrier-not-early', 'barrier-generation-ignored', 'barrier-resets', 1);
    expect(isViolated(placed).text).toMatch(/arrives at b for 1 → queued$/);
  });

  test('if clients do not notice two leaders of one term, the history is linearizable', () => {
    const { finding, placed } = placedRun('election-safety', 'stale-vote-counted', 'lossy-and-slow', 46);
    expect(placed).toMatchObject({ verdict: 'ok', unplaced: [], history: [], smaller: 0, reason: '' });
    expect(placed.fit).toBe(placed.operations);
    isInOrder(placed.placed);
    expect(placed.placed.every((one) => one.fromUs <= finding.at)).toBe(true);
  });
});

test('a run of several groups that holds shows its busiest object', () => {
  const scenario = catalogued('three-groups');
  const placed = placedHistory(scenario, 1, null, [])!;
  expect(placed.verdict).toBe('ok');
  isInOrder(placed.placed);
});

test('models that did not check the run are ignored', () => {
  const scenario = catalogued('zombie-holder');
  const ids = scenario.properties.map((one) => one.id);
  expect(placedHistory(scenario, 1, null, ids)).toBeNull();
  const unchecked = scenario.properties.filter((one) => !one.id.startsWith('linearizable-'));
  expect(placedHistory({ ...scenario, properties: unchecked }, 1, null, [])).toBeNull();
});

test.each([
  ['ok', null],
  ['not-linearizable', 3],
])('concurrent enqueues stand in the order of their dequeues: %s', (verdict, last) => {
  const history = new HistoryRecorder();
  const envelope = { at: 0, node: 0, group: 0, boot: 1, seq: 0 };
  const invoke = (id: number, op: object) =>
    history.invoked({ kind: 'invoked', id, process: id, op }, envelope);
  const answer = { kind: 'completed', outcome: 'ok', place: 0, session: 0, number: 0 } as const;
  const complete = (id: number, value: unknown) =>
    history.completed({ ...answer, id, process: id, value }, envelope);
  for (const value of [1, 2]) invoke(value, { f: 'enqueue', value });
  for (const id of [1, 2]) complete(id, null);
  for (const [i, value] of [2, 1, last].entries()) {
    invoke(3 + i, { f: 'dequeue' });
    complete(3 + i, value);
  }
  const scenario = { ...catalogued('zombie-holder'), properties: [linearizable('queue')] };
  const placed = placedHistory(scenario, 1, null, [], {}, history)!;
  expect(placed.verdict).toBe(verdict);
  expect(placed.placed.slice(0, 4).map(({ id }) => id)).toEqual([2, 1, 3, 4]);
});
