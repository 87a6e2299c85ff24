/** Chooses the routes that may have a limit, such as the last seat, and searches for each of those limits. */
import { common } from '../../../../properties/backends/atomic/areas.ts';
import { itemsOf } from '../../../../properties/backends/atomic/items.ts';
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import { isTime } from '../../../../properties/backends/atomic/tokens.ts';
import { showProgress } from '../../../engine/run/phases.ts';
import type { LeftOutLog, LeftOutEntry } from '../plan/caps.ts';
import { type Request, keyOfPosition, type Start } from '../plan/trial.ts';
import type { Operation, Sample, Survey } from '../requests/operations.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import type { SavedData } from '../world/server-data.ts';
import { restore, sendAll, statesAt, waitOrThrow } from '../world/starts.ts';
import { sendAlone } from '../world/trial-run.ts';
import type { Ladder } from './ladders.ts';
import { climb, laddersOf, repeatsOf, sampleAtLimit, STEPS_PER_REQUEST, stepUp } from './ladders.ts';

export interface Wanted {
  /** The name of the operation. */
  readonly name: string;
  readonly sample: Sample;
  readonly ladders: readonly Ladder[];
  readonly operation: Pick<Operation, 'unique' | 'steps'>;
  readonly usesMemory: boolean;
}

export type LimitTask = Pick<Survey, 'walk'> &
  (
    | { readonly type: 'limits'; readonly roles: Roles; readonly wanted: readonly Wanted[] }
    | { readonly type: 'ladder'; readonly start: Start; readonly ladder: Ladder }
  );

export interface Limit {
  readonly name: string;
  /** Null: no state is known in which the next request is the last that succeeds. */
  readonly sample: Sample | null;
  readonly usesMemory: boolean;
  readonly leftOut?: readonly LeftOutEntry[];
}

/** A number that allows so many more requests is no limit. */
const FAR = 1 << 20;

export function limitsToFind(survey: Survey, leftOut: LeftOutLog): readonly Wanted[] {
  return survey.operations.flatMap((operation) => {
    const { name, samples, usesMemory, lookups, unique, steps } = operation;
    const [sample] = samples;
    const isWanted = checksFirst(operation, survey.roles) || (usesMemory && lookups.length === 0);
    if (sample === undefined || !isWanted) return [];
    return {
      name,
      sample,
      usesMemory,
      operation: { unique, steps },
      ladders: laddersOf(sample, operation, survey, leftOut),
    };
  });
}

/** Whether the operation checks something before it writes, so that repeats may reach a limit. */
function checksFirst({ samples: [first], lookups, writes }: Operation, { caches }: Roles): boolean {
  return first?.expected.writes === false || common(lookups, writes).some((area) => !caches.includes(area));
}

/**
 * @param found gets each limit at once, because a failure of a program may end the world. @throws Obstacle
 */
export function* findLimits(
  harness: TrialHarness,
  { walk, roles, wanted }: LimitTask & { type: 'limits' },
  found: Limit[],
): Script {
  const states = yield* statesAt(
    harness,
    walk,
    wanted.map(({ sample }) => sample.start),
  );
  for (const [i, limit] of wanted.entries()) {
    showProgress(`operation ${i + 1} of ${wanted.length}`);
    const saved = states.get(keyOfPosition(limit.sample.start));
    if (saved !== undefined) found.push(yield* findLimit(harness, roles, limit, saved));
  }
}

function* findLimit(harness: TrialHarness, roles: Roles, wanted: Wanted, saved: SavedData): Script<Limit> {
  const { name, operation } = wanted;
  const leftOut: LeftOutEntry[] = [];
  for (const ladder of wanted.ladders) {
    yield* restore(harness, saved);
    let climbed = yield* climb(harness, ladder);
    const far = climbed.end === 'gave up' ? yield* probeLimit(harness, ladder, saved) : null;
    const tooFar = far === null ? null : outOfReach(name, far, operation.steps, harness.leftOut);
    if (far !== null && tooFar === null) {
      const { request } = wanted.sample;
      yield* restore(harness, saved);
      climbed = yield* climb(harness, {
        ...ladder,
        requests: [request, ...repeatsOf(request, operation, far)],
      });
    }
    if (climbed.end === 'gave up') leftOut.push(tooFar ?? gaveUp(name, climbed.done));
    if (climbed.end !== 'limit') continue;
    const sample = sampleAtLimit(wanted.sample, climbed);
    yield* restore(harness, saved);
    yield* sendAll(harness, roles, sample.start.then, ladder.quietUs);
    const run = yield* sendAlone(harness, roles, sample.request, ladder.quietUs);
    // A limit that outlasts the data is in the memory of a program.
    const usesMemory = run.outcome([]).responses[0]?.status !== climbed.status;
    return { name, sample: usesMemory ? null : sample, usesMemory, leftOut };
  }
  return { name, sample: null, usesMemory: false, leftOut };
}

/** The warning about a limit that is `far` requests away. Null: the search may send that many. */
export function outOfReach(name: string, far: number, steps: number, caps: LeftOutLog): LeftOutEntry | null {
  if (far <= caps.most('toLimit', Math.max(1, steps / STEPS_PER_REQUEST))) return null;
  const reason = `it is refused after ${far} more requests, and no trial has gone to that limit`;
  return { subject: name, reason, cap: 'toLimit', isGuess: true };
}

export function gaveUp(subject: string, done: readonly Request[]): LeftOutEntry {
  return { subject, reason: `the search for a limit ended after ${done.length} requests`, cap: 'repeats' };
}

/**
 * Moves the stored numbers as far as many repeats would, and bisects until the request is refused. No request
 * has reached such a state, so it is thrown away. @returns how many requests succeed; null: all do
 */
function* probeLimit(harness: TrialHarness, ladder: Ladder, saved: SavedData): Script<number | null> {
  const [first, second, third] = ladder.requests;
  if (first === undefined || second === undefined || third === undefined) return null;
  yield* restore(harness, saved);
  yield* stepUp(harness, ladder, first);
  const { outcome } = yield* stepUp(harness, ladder, second, true);
  const numbers = itemsOf(outcome.changes, () => false)
    .filter(({ action, area }) => action === 'changed' && !ladder.roles.incidental.includes(area))
    .flatMap(({ change, fields }) =>
      fields.map(({ path, before, after }) => ({
        change,
        path,
        value: Number(after),
        step: Number(after) - Number(before),
      })),
    )
    .filter(({ value, step }) => Number.isFinite(step) && !isTime(String(value)));
  if (numbers.length === 0) return null;
  yield* waitOrThrow(harness, () => harness.data.obstacle());
  const start = harness.data.save();
  function* succeedsAfter(repeats: number, request: Request): Script<boolean> {
    yield* restore(harness, start);
    // A constraint of the store may be the limit.
    const isMoved = numbers.every(({ change, path, value, step }) =>
      harness.data.set(change, path, value + repeats * step),
    );
    return isMoved && (yield* stepUp(harness, ladder, request)).isStep;
  }
  // The column of a number may have only 32 bits.
  const far = Math.floor(Math.min(FAR, ...numbers.map(({ step }) => 2 ** 30 / Math.abs(step))));
  let succeeds = 0;
  let refused = far;
  const hasLimit = !(yield* succeedsAfter(far, third)) && (yield* succeedsAfter(0, third));
  while (hasLimit && refused - succeeds > 1) {
    const middle = Math.floor((succeeds + refused) / 2);
    if (yield* succeedsAfter(middle, third)) succeeds = middle;
    else refused = middle;
  }
  start.release();
  return hasLimit ? 2 + refused : null;
}
