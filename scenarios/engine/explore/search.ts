/**
 * Tries all schedules within the bounds: first the calm one, then all with one deviation, with two, and so
 * on. So the first violation has the fewest deviations. The result does not depend on the number of workers.
 *
 * Each run begins at the start of the world. Going back instead would mean to rebuild hosts from their
 * inputs, and a run moves all hosts, so it would handle the same events again. One core makes some 3,000 runs
 * of 75 events a second.
 */
import { defined } from '../../../core/assert.ts';
import { holdsMessage, type Deviation } from '../../../sim/explore/schedule.ts';
import type { Bounds } from './bounds.ts';
import type { Explored } from './explorer.ts';

/** Schedules that a worker runs between two answers. */
const BATCH = 64;

/** Runs schedules. Answers in their order; null: the same as an earlier one. */
export type Ask = (schedules: readonly (readonly Deviation[])[]) => Promise<readonly (Explored | null)[]>;

export interface SearchOptions {
  /** Each runs schedules on its own. */
  readonly workers: readonly Ask[];
  readonly isOver?: () => boolean;
  readonly onProgress?: (found: SearchResult) => void;
}

export interface SearchResult {
  /** Different runs that were tried. */
  readonly runs: number;
  /** Schedules left out, because no host could tell them apart from another one. */
  readonly same: number;
  /** All schedules with fewer deviations than this were tried. */
  readonly level: number;
  /** Whether all schedules within the bounds were tried. */
  readonly complete: boolean;
  readonly violation: FoundSchedule | null;
  /** A schedule that did not run the same again: the first event that differs. */
  readonly difference: string | null;
  /** Properties that are not checked, or not in the end. */
  readonly switchedOff: readonly string[];
  /** The properties that had nothing to check in any run. */
  readonly idle: readonly string[];
}

/** The first schedule that violates a property, and when it does: in virtual microseconds. */
export interface FoundSchedule {
  readonly deviations: readonly Deviation[];
  readonly untilUs: number;
}

interface Parent {
  readonly deviations: readonly Deviation[];
  readonly possible: readonly Deviation[];
}

function* childrenOf(parents: readonly Parent[]): Generator<readonly Deviation[]> {
  for (const { deviations, possible } of parents) for (const one of possible) yield childOf(deviations, one);
}

function childOf(deviations: readonly Deviation[], next: Deviation): readonly Deviation[] {
  if (!holdsMessage(next)) return [...deviations, next];
  return deviations.map((one) => (one.point === next.point ? next : one));
}

export async function search(
  bounds: Bounds,
  { workers, isOver, onProgress }: SearchOptions,
): Promise<SearchResult> {
  let found: SearchResult = {
    runs: 0,
    same: 0,
    level: 0,
    complete: false,
    violation: null,
    difference: null,
    switchedOff: [],
    idle: [],
  };
  const isDecided = (): boolean => found.violation !== null || found.difference !== null;
  const known = new Set<number>();
  // The children of `deeper` have one more deviation. In those of `sameLevel`, a lost message arrives late.
  const deeper: Parent[] = [];
  const sameLevel: Parent[] = [];
  const take = (deviations: readonly Deviation[], explored: Explored | null): void => {
    if (isDecided()) return;
    if (explored === null || known.has(explored.digest)) {
      found = { ...found, same: found.same + 1 };
      return;
    }
    known.add(explored.digest);
    const { possible, violatedUs, difference, switchedOff } = explored;
    const holding = possible.filter(holdsMessage);
    const added = possible.filter((one) => !holdsMessage(one));
    if (holding.length > 0) sameLevel.push({ deviations, possible: holding });
    if (added.length > 0) deeper.push({ deviations, possible: added });
    found = {
      ...found,
      runs: found.runs + 1,
      violation: violatedUs === null ? null : { deviations, untilUs: violatedUs },
      difference,
      idle: found.runs === 0 ? explored.idle : found.idle.filter((id) => explored.idle.includes(id)),
      ...(deviations.length === 0 && { switchedOff }),
    };
  };
  /** @returns whether the search goes on */
  const tryAll = async (schedules: Iterator<readonly Deviation[]>): Promise<boolean> => {
    const isCut = await runInOrder(schedules, workers, take, () => {
      onProgress?.(found);
      return isDecided() || isOver?.() === true;
    });
    return !isCut && !isDecided();
  };
  for (let level = 0; level <= bounds.crashes + bounds.deviations; level += 1) {
    let goesOn = await tryAll(level === 0 ? [[]].values() : childrenOf(deeper.splice(0)));
    while (goesOn && sameLevel.length > 0) goesOn = await tryAll(childrenOf(sameLevel.splice(0)));
    if (!goesOn) return found;
    found = { ...found, level: level + 1 };
  }
  return { ...found, complete: true };
}

/**
 * Spreads schedules over workers, and takes their answers in the order of the schedules.
 * @returns whether it was stopped
 */
async function runInOrder(
  schedules: Iterator<readonly Deviation[]>,
  workers: readonly Ask[],
  take: (deviations: readonly Deviation[], explored: Explored | null) => void,
  isOver: () => boolean,
): Promise<boolean> {
  const answers = new Map<number, () => void>();
  let asked = 0;
  let taken = 0;
  let isCut = false;
  const work = async (ask: Ask): Promise<void> => {
    for (;;) {
      const batch = nextOf(schedules);
      if (batch.length === 0) return;
      isCut ||= isOver();
      if (isCut) return;
      const place = asked;
      asked += 1;
      const explored = await ask(batch);
      answers.set(place, () => explored.forEach((one, i) => take(defined(batch[i], 'it was asked'), one)));
      for (let next = answers.get(taken); next !== undefined; next = answers.get(taken)) {
        next();
        answers.delete(taken);
        taken += 1;
      }
    }
  };
  await Promise.all(workers.map(work));
  return isCut;
}

function nextOf(schedules: Iterator<readonly Deviation[]>): (readonly Deviation[])[] {
  const batch: (readonly Deviation[])[] = [];
  while (batch.length < BATCH) {
    const { value, done } = schedules.next();
    if (done === true) break;
    batch.push(value as readonly Deviation[]);
  }
  return batch;
}
