/** Runs of planted bugs, judged again for the page. */
import { describe, expect, test } from 'vitest';
import type { PlacedHistory, PlacedOperation } from '../../reports/page/run-page.ts';
import { plant } from '../raft/bugs/bug.ts';
import { catalogued } from '../raft/bugs/catch.ts';
import { bugs } from '../raft/bugs/all.ts';
import { runSeed } from '../run/run-seed.ts';
import { placedHistory } from './placed-history.ts';

/**
 * Runs the bug from a seed on until the property reports it, and judges that history by all models of the
 * scenario.
 */
function placedRun(property: string, bugId: string, name: string, known: number) {
  const bug = bugs.find((one) => one.id === bugId)!;
  const scenario = plant(catalogued(name), bug);
  const watched = { ...scenario, properties: scenario.properties.filter((one) => one.id === property) };
  for (let seed = known; seed < known + 20; seed += 1) {
    const { findings, switchedOff } = runSeed(watched, seed);
    const [finding] = findings;
    if (finding === undefined) continue;
    return { finding, placed: placedHistory(scenario, seed, finding, switchedOff)! };
  }
  throw new Error(`${bugId} was not caught`);
}

function endOf({ toUs }: PlacedOperation): number {
  return toUs < 0 ? Infinity : toUs;
}

/**
 * Checks a linearization: the model allows each operation, and no operation comes after one that began when
 * it had ended.
 */
function isInOrder(placed: readonly PlacedOperation[]): void {
  expect(placed.length).toBeGreaterThan(0);
  let latest = 0;
  for (const one of placed) {
    expect(one.state).not.toBe('');
    expect(endOf(one)).toBeGreaterThanOrEqual(latest);
    latest = Math.max(latest, one.fromUs);
  }
}

/** Checks a history with an operation that has no place. */
function isViolated(placed: PlacedHistory): PlacedOperation {
  expect(placed).toMatchObject({ verdict: 'not-linearizable' });
  expect(placed.unplaced).toHaveLength(1);
  const [odd] = placed.unplaced as [PlacedOperation];
  isInOrder(placed.placed);
  expect(placed.placed.map((one) => one.id)).not.toContain(odd.id);
  // All placed operations began before the odd one ended.
  expect(placed.placed.every((one) => one.fromUs <= odd.toUs)).toBe(true);
  expect(placed.history.map((one) => one.id)).toContain(odd.id);
  expect(placed.history.length).toBeLessThanOrEqual(placed.smaller);
  expect(placed.smaller).toBeLessThanOrEqual(placed.operations);
  expect(placed.fit).toBeGreaterThanOrEqual(placed.placed.length);
  expect(placed.possible.length).toBeGreaterThan(0);
  expect(placed.reason).toContain(odd.text);
  return odd;
}

describe('after a violation of linearizability, the operation without a place is that of the finding', () => {
  test.each([
    ['linearizable-register', 'read-by-role', 'follower-reads', 2, /^get k0 → /],
    ['linearizable-lock', 'unlock-by-name', 'zombie-holder', 1, /^release l0, token 45, .* → held 0×$/],
  ] as const)('%s', (property, bug, name, seed, reported) => {
    const { finding, placed } = placedRun(property, bug, name, seed);
    const odd = isViolated(placed);
    expect(odd.text).toMatch(reported);
    expect(finding.message).toContain(`${odd.text} by process ${odd.process}`);
    const { toUs: at, host: node, id: operation, text } = odd;
    expect(finding.evidence).toContainEqual({ at, node, operation, text });
    expect(finding.wrongAnswer).toMatchObject({ operation });
    expect(finding.message).toContain(`The history of ${placed.key}`);
  });
});

describe('after a violation of another property, the run continues until its clients have their answers', () => {
  test('a write with a stale token has no place among the uses of a lock', () => {
    const { finding, placed } = placedRun('no-stale-write', 'no-fence', 'zombie-holder', 1);
    const odd = isViolated(placed);
    expect(placed).toMatchObject({ model: 'lock', key: 'l0', fit: 77 });
    expect(odd.text).toBe('use token 45 of l0 → done');
    expect(placed.reason).toContain('held by h0 in session 4 (token 78');
    // It was still running when the property was violated.
    expect(odd.fromUs).toBeLessThan(finding.at);
    expect(odd.toUs).toBeGreaterThan(finding.at);
  });

  test('an arrival that counted for another generation has no place at a barrier', () => {
    const { placed } = placedRun('barrier-not-early', 'barrier-generation-ignored', 'barrier-resets', 1);
    expect(isViolated(placed).text).toMatch(/arrives at b for 1 → waits$/);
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

test('models that did not judge the run are ignored', () => {
  const scenario = catalogued('zombie-holder');
  const ids = scenario.properties.map((one) => one.id);
  expect(placedHistory(scenario, 1, null, ids)).toBeNull();
  const unjudged = scenario.properties.filter((one) => !one.id.startsWith('linearizable-'));
  expect(placedHistory({ ...scenario, properties: unjudged }, 1, null, [])).toBeNull();
});
