/** Compares the search with a slow, obviously correct checker on the same random histories of barriers. */
import { expect, test } from 'vitest';
import type { Operation } from '../../../history.ts';
import { isLinearizableByBruteForce } from '../../brute-force.test-support.ts';
import { componentsOf } from '../../search/components.ts';
import type { AnyModel } from '../../model.ts';
import { Draws } from '../../random-history.test-support.ts';
import type { Techniques } from '../../search/search.ts';
import { search } from '../../search/search.ts';
import { barrier } from './barrier.ts';
import type { BarrierHistory, Fault } from './barrier-steps.test-support.ts';
import { spelledOut } from './barrier-spelled-out.test-support.ts';
import type { BarrierShape } from './barrier.test-support.ts';
import { barrierHistory, flipped } from './barrier.test-support.ts';

export const model = barrier as unknown as AnyModel;
const faults: readonly Fault[] = ['twice', 'childFirst', 'ghosts', 'carried', 'early'];
export const kinds: readonly BarrierShape['kind'][] = ['full', 'partial', 'timed', 'tree'];

export function isRight(history: BarrierHistory): boolean {
  const { operations, relation } = spelledOut(history);
  return isLinearizableByBruteForce(relation, operations);
}

/** A small history, maybe of incorrect barriers, maybe with one changed answer. */
export function draw(seed: number, wrongPercent: number, faultPercent = 0, places = false): BarrierHistory {
  const draws = new Draws(seed);
  const fault = draws.chance(faultPercent) ? faults[draws.below(faults.length)] : undefined;
  const history = barrierHistory(draws, {
    operations: 4 + draws.below(5),
    concurrency: 4,
    infoPercent: [0, 20, 20, 40][draws.below(4)]!,
    // Deadlines are 8 or 12 of them, sessions 30 seconds.
    tickUs: draws.chance(70) ? 1_000_000 : 4_000_000,
    kind: kinds[draws.below(kinds.length)]!,
    places,
    fault,
  });
  return draws.chance(wrongPercent) ? flipped(draws, history) : history;
}

/** The input of the search; `undefined` if no operation is on the barrier. */
export function partOf(history: BarrierHistory): readonly Operation[] | undefined {
  return componentsOf(model, model.prepare!(history))[0]?.operations;
}

/** The verdict of the search. A history without such an operation is right. */
export function searched(part: readonly Operation[] | undefined, without: Partial<Techniques> = {}): string {
  return part === undefined ? 'ok' : search(model, part, 1_000_000, without).verdict;
}

const withoutOne: readonly Partial<Techniques>[] = [
  {},
  { absorption: false },
  { rank: false },
  { symmetry: false },
  { hindsight: false },
  { goals: false },
  { dominance: false },
];

function shown(history: BarrierHistory): string {
  return history.map((o) => JSON.stringify(o)).join('\n');
}

/** Declares the comparisons for a range of seeds. */
export function testAgainstBruteForce(first: number, last: number): void {
  const histories = last - first + 1;
  const changed = histories / 2;

  test(`agrees with brute force on ${histories} small histories, and with each of its techniques off`, async ({
    annotate,
  }) => {
    let wrong = 0;
    let withInfo = 0;
    let waited = 0;
    for (let seed = first; seed <= last; seed += 1) {
      const history = draw(seed, 50, 40, seed % 3 === 0);
      const right = isRight(history);
      if (!right) wrong += 1;
      if (history.some((o) => o.outcome === 'info')) withInfo += 1;
      if (history.some((o) => o.op.phase === 'enqueue')) waited += 1;
      const part = partOf(history);
      for (const without of withoutOne) {
        const verdict = searched(part, without);
        if ((verdict === 'ok') !== right) {
          expect.fail(`seed ${seed}, without ${JSON.stringify(without)}: ${verdict}\n${shown(history)}`);
        }
      }
    }
    await annotate(
      `of ${histories} histories ${wrong} wrong, ${withInfo} with unknown results, ${waited} with arrivals that waited`,
    );
    expect(wrong / histories).toBeGreaterThan(0.3);
    expect(wrong / histories).toBeLessThan(0.7);
    expect(withInfo / histories).toBeGreaterThan(0.2);
    expect(waited / histories).toBeGreaterThan(0.2);
  });

  test(`agrees with brute force on ${changed} right histories with one changed answer, and refuses at least 30 % of them`, async ({
    annotate,
  }) => {
    let refused = 0;
    for (let seed = 10_000 + Math.ceil(first / 2); seed <= 10_000 + last / 2; seed += 1) {
      const history = draw(seed, 100);
      const verdict = searched(partOf(history));
      expect(verdict === 'ok', `seed ${seed}`).toBe(isRight(history));
      if (verdict === 'violation') refused += 1;
    }
    await annotate(`of ${changed} histories with one answer changed ${refused} refused`);
    expect(refused / changed).toBeGreaterThan(0.3);
  });
}
