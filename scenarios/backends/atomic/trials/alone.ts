/** Sends each request of a race alone, to learn which routes must keep working in its regression test. */
import { causedSteps, hasSucceeded } from '../../../../properties/backends/atomic/outcome.ts';
import { areasIn } from '../../../../properties/backends/atomic/steps.ts';
import type { TaskOf, WorkingRoute } from '../plan/task.ts';
import { requestsIn } from '../plan/trial.ts';
import { isSafe } from '../requests/operations.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import { prepare, restore, withOwnIds } from '../world/starts.ts';
import { sendAlone } from '../world/trial-run.ts';
import { walkTo } from '../world/walk.ts';

/** @throws Obstacle */
export function* routesThatWork(
  harness: TrialHarness,
  { walk, roles, trial }: TaskOf<'alone'>,
): Script<readonly WorkingRoute[]> {
  if (requestsIn(trial.case.parties).length === 0) return [];
  yield* walkTo(harness, walk, trial.case.start);
  const given = withOwnIds(trial.case, harness);
  const saved = yield* prepare(harness, roles, given, false);
  const working: WorkingRoute[] = [];
  for (const request of requestsIn(given.parties)) {
    const { route } = request;
    if (working.some((known) => known.route === route)) continue;
    const outcome = (yield* sendAlone(harness, roles, request, given.quietUs)).outcome([]);
    // A fix may do without a cache.
    const isData = (area: string): boolean => ![...roles.incidental, ...roles.caches].includes(area);
    const writes = areasIn(causedSteps(outcome), 'commits').some(isData) && !isSafe(request);
    if (hasSucceeded(outcome, 0)) working.push({ route, writes });
    yield* restore(harness, saved);
  }
  return working;
}
