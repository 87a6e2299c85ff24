/** Chooses the operations that may have a limit, and the script that looks for those on restored data. */
import { common } from '../../../../properties/atomic/areas.ts';
import type { Roles } from '../../../../properties/atomic/roles.ts';
import { showProgress } from '../../../engine/schedule/phases.ts';
import { keyOfPosition, type Start } from '../plan/trial.ts';
import type { Operation, Sample, Survey } from '../requests/operations.ts';
import type { Lab, Script } from '../world/lab.ts';
import type { SavedData } from '../world/server-data.ts';
import { restore, sendAll, statesAt } from '../world/starts.ts';
import { sendAlone } from '../world/trial-run.ts';
import { climb, laddersOf, sampleAtLimit, type Ladder } from './ladders.ts';

export interface Wanted {
  /** The name of the operation. */
  readonly name: string;
  readonly sample: Sample;
  readonly ladders: readonly Ladder[];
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
}

export function limitsToFind({ operations, roles }: Survey): readonly Wanted[] {
  return operations.flatMap((operation) => {
    const { name, samples, usesMemory, lookups } = operation;
    const [sample] = samples;
    const isWanted = checksFirst(operation, roles) || (usesMemory && lookups.length === 0);
    if (sample === undefined || !isWanted) return [];
    return { name, sample, usesMemory, ladders: laddersOf(sample, operation, operations, roles) };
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
  lab: Lab,
  { walk, roles, wanted }: LimitTask & { type: 'limits' },
  found: Limit[],
): Script {
  const states = yield* statesAt(
    lab,
    walk,
    wanted.map(({ sample }) => sample.start),
  );
  for (const [i, one] of wanted.entries()) {
    showProgress(`operation ${i + 1} of ${wanted.length}`);
    const saved = states.get(keyOfPosition(one.sample.start));
    const limit = saved === undefined ? null : yield* findLimit(lab, roles, one, saved);
    if (limit !== null) found.push(limit);
  }
}

function* findLimit(lab: Lab, roles: Roles, wanted: Wanted, saved: SavedData): Script<Limit | null> {
  const { name } = wanted;
  for (const ladder of wanted.ladders) {
    yield* restore(lab, saved);
    const climbed = yield* climb(lab, ladder);
    if (climbed === null) continue;
    const sample = sampleAtLimit(wanted.sample, climbed);
    yield* restore(lab, saved);
    yield* sendAll(lab, roles, sample.start.then, ladder.quietUs);
    const run = yield* sendAlone(lab, roles, sample.request, ladder.quietUs);
    // A limit that outlasts the data is in the memory of a program.
    const usesMemory = run.outcome([]).responses[0]?.status !== climbed.status;
    return { name, sample: usesMemory ? null : sample, usesMemory };
  }
  return null;
}
