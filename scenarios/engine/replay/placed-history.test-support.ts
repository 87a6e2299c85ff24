import { expect } from 'vitest';
import type { PlacedHistory, PlacedOperation } from '../../../reports/page/run-page.ts';
import { plant } from '../../bugs/bug.ts';
import { catalogued } from '../../bugs/catch.ts';
import { bugs } from '../../bugs/all.ts';
import { runSeed } from '../run/run-seed.ts';
import { placedHistory } from './placed-history.ts';

/**
 * Runs the bug from a seed on until the property reports it, and checks that history by all models of the
 * scenario.
 */
export function placedRun(property: string, bugId: string, name: string, known: number) {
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
export function isInOrder(placed: readonly PlacedOperation[]): void {
  expect(placed.length).toBeGreaterThan(0);
  let latest = 0;
  for (const one of placed) {
    expect(one.state).not.toBe('');
    expect(endOf(one)).toBeGreaterThanOrEqual(latest);
    latest = Math.max(latest, one.fromUs);
  }
}

/** Checks a history with an operation that has no place. */
export function isViolated(placed: PlacedHistory): PlacedOperation {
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
