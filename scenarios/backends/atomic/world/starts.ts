/** Prepares the starting state of a race test: makes its set-up calls, and saves or restores the data. */
import type { Background } from '../../../../properties/backends/atomic/roles.ts';
import { tokensIn } from '../requests/needed-calls.ts';
import type { Case, Link, PlannedCall, Position, Request } from '../plan/trial.ts';
import { isBefore, keyOfPosition } from '../plan/trial.ts';
import type { SeenId } from '../requests/operations.ts';
import type { TrialHarness, Script } from './harness.ts';
import type { SavedData } from './server-data.ts';
import { sendAlone, TrialRun } from './trial-run.ts';
import { waitUntilFree, walk, type Walked } from './walk.ts';

const OBSTACLE_US_MAX = 10_000_000;

/** The data cannot be saved or put back in this world. */
export class Obstacle extends Error {}

/** Sends requests one after another, and waits for the jobs of each. */
export function* sendAll(
  harness: TrialHarness,
  background: Background,
  requests: readonly Request[],
  quietUs: number,
): Script {
  for (const request of requests) yield* sendAlone(harness, background, request, quietUs);
}

/**
 * Goes on from the position of a case to its start.
 * @throws Obstacle
 */
export function* prepare(
  harness: TrialHarness,
  background: Background,
  given: Case,
  isRepeat: boolean,
): Script<SavedData> {
  const { start, quietUs } = given;
  // Jobs of the walk may still wait in their queue. But after a skip, a scheduled job would use up its work.
  const hasSkipped = (harness.timers?.skippedMs ?? 0) > 0;
  if (background.jobs.length > 0 && !hasSkipped) yield* new TrialRun(harness, background).settle(quietUs);
  yield* sendAll(harness, background, start.then, quietUs);
  yield* waitOrThrow(harness, () => harness.data.obstacle());
  harness.data.moveSequences(given, isRepeat);
  return harness.data.save();
}

/** @throws Obstacle */
export function* restore(harness: TrialHarness, saved: SavedData): Script {
  yield* waitOrThrow(harness, () => saved.obstacle());
  saved.restore();
}

/** @throws Obstacle */
export function* waitOrThrow(harness: TrialHarness, obstacleOf: () => string | null): Script {
  const obstacle = yield* waitUntilFree(harness, obstacleOf, OBSTACLE_US_MAX);
  if (obstacle !== null) throw new Obstacle(obstacle);
}

/**
 * Makes the walk as far as the last of these positions, or whole if there is none.
 * @param walked gets its requests
 * @returns the data at each of them, by `keyOfPosition`
 */
export function* statesAt(
  harness: TrialHarness,
  calls: readonly PlannedCall[],
  positions: readonly Position[],
  walked: Walked[] = [],
): Script<ReadonlyMap<string, SavedData>> {
  const wanted = new Set(positions.map(keyOfPosition));
  const states = new Map<string, SavedData>();
  yield* walk(harness, calls, {
    *before(position) {
      const key = keyOfPosition(position);
      if (wanted.has(key) && harness.data.obstacle() === null) states.set(key, harness.data.save());
      return positions.length === 0 || positions.some((other) => isBefore(position, other));
    },
    after: (call) => walked.push(call),
  });
  return states;
}

/** The ids in these requests that the first calls of the walk have seen. */
export function linksOf(
  requests: readonly Request[],
  ids: readonly SeenId[],
  calls: number,
): readonly Link[] {
  const words = new Set(tokensIn(JSON.stringify(requests)));
  return ids.flatMap(({ word, call, place }): Link[] =>
    call < calls && words.has(word) ? [[word, call, place]] : [],
  );
}

/** The case with the ids of this world. */
export function withOwnIds<C extends Case>(given: C, { gate }: TrialHarness): C {
  const ids = new Map(given.links.map((link) => [link[0], gate.idAt(link)]));
  const own = <T>(part: T): T =>
    JSON.parse(JSON.stringify(part), (_, value: unknown) =>
      typeof value === 'string' ? value.replace(/[\w-]+/g, (word) => ids.get(word) ?? word) : value,
    ) as T;
  return { ...given, start: own(given.start), parties: own(given.parties) };
}
