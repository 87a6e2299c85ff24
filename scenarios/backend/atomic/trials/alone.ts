/** The script of a world that sends each request of a trial alone. */
import type { TaskOf } from '../task.ts';
import type { Request } from '../trial.ts';
import type { Lab, Script } from '../world/lab.ts';
import { prepare, restore, withOwnIds } from '../world/starts.ts';
import { sendAlone } from '../world/trial-run.ts';
import { walkTo } from '../world/walk.ts';

/** @returns the routes that succeed. @throws Obstacle */
export function* routesThatWork(
  lab: Lab,
  { walk, roles, trial }: TaskOf<'alone'>,
): Script<readonly string[]> {
  if (requestsIn(trial.case.parties).length === 0) return [];
  yield* walkTo(lab, walk, trial.case.start);
  const given = withOwnIds(trial.case, lab);
  const saved = yield* prepare(lab, roles, given, false);
  const working = new Set<string>();
  for (const request of requestsIn(given.parties)) {
    if (working.has(request.route)) continue;
    const run = yield* sendAlone(lab, roles, request, given.quietUs);
    if (run.outcome([]).responses[0]?.result === 'succeeded') working.add(request.route);
    yield* restore(lab, saved);
  }
  return [...working];
}

/** Some kinds of trials wrap their requests. */
function requestsIn(party: unknown): readonly Request[] {
  if (typeof party !== 'object' || party === null) return [];
  return 'route' in party && 'client' in party
    ? [party as Request]
    : Object.values(party).flatMap(requestsIn);
}
