/** Brings a world into the state in which a trial starts. */
import type { Background } from '../../../../properties/atomic/roles.ts';
import { wordsOf } from './gate.ts';
import type { Lab, Script } from './lab.ts';
import type { SavedData } from './server-data.ts';
import { sendAlone, TrialRun } from './trial-run.ts';
import type { Case, Link, Request } from '../trial.ts';
import { waitUntilFree } from './walk.ts';

const OBSTACLE_US_MAX = 10_000_000;

/** The data cannot be saved or put back in this world. */
export class Obstacle extends Error {}

/** Sends requests one after another, and waits for the jobs of each. */
export function* sendAll(
  lab: Lab,
  background: Background,
  requests: readonly Request[],
  quietUs: number,
): Script {
  for (const request of requests) yield* sendAlone(lab, background, request, quietUs);
}

/**
 * Goes on from the position of a case to its start.
 * @throws Obstacle
 */
export function* prepare(
  lab: Lab,
  background: Background,
  { start, quietUs }: Case,
  isRepeat: boolean,
): Script<SavedData> {
  // Jobs of the walk may still wait in their queue.
  if (background.jobs.length > 0) yield* new TrialRun(lab, background).settle(quietUs);
  yield* sendAll(lab, background, start.then, quietUs);
  yield* waitOrThrow(lab, () => lab.data.obstacle());
  lab.data.moveSequences(isRepeat);
  return lab.data.save();
}

/** @throws Obstacle */
export function* restore(lab: Lab, saved: SavedData): Script {
  yield* waitOrThrow(lab, () => saved.obstacle());
  saved.restore();
}

/** @throws Obstacle */
export function* waitOrThrow(lab: Lab, obstacleOf: () => string | null): Script {
  const obstacle = yield* waitUntilFree(lab, obstacleOf, OBSTACLE_US_MAX);
  if (obstacle !== null) throw new Obstacle(obstacle);
}

/** @param ids as in `Gate.ids` */
export function linksOf(
  requests: readonly Request[],
  ids: readonly (readonly string[])[],
  calls: number,
): readonly Link[] {
  const words = new Set(wordsOf(JSON.stringify(requests)));
  return ids
    .slice(0, calls)
    .flatMap((own, call) => own.flatMap((id, nth): Link[] => (words.has(id) ? [[id, call, nth]] : [])));
}

/** The case with the ids of this world. */
export function withOwnIds(given: Case, { gate }: Lab): Case {
  const ids = new Map(given.links.map(([id, call, nth]) => [id, gate.ids[call]?.[nth] ?? id]));
  const text = JSON.stringify(given).replace(/[\w-]+/g, (word) => ids.get(word) ?? word);
  return JSON.parse(text) as Case;
}
