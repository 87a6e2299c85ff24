/** The script of a fresh run: the walk up to one state, and one trial. Nothing is put back. */
import { partsOf } from '../../../../properties/atomic/all-or-nothing.ts';
import type { Outcome } from '../../../../properties/atomic/outcome.ts';
import { isJourney } from '../../services/journeys/journey.ts';
import type { Lab, Script } from '../world/lab.ts';
import type { Bench } from '../world/schedules.ts';
import { aimFault, runSchedule } from '../world/schedules.ts';
import type { SavedData } from '../world/server-data.ts';
import { prepare, withOwnIds } from '../world/starts.ts';
import type { TaskOf } from '../task.ts';
import { TrialRun } from '../world/trial-run.ts';
import type { PlannedCall, Position, Trial } from '../trial.ts';
import { isBefore } from '../trial.ts';
import { walk } from '../world/walk.ts';

const MINUTE_US = 60_000_000;
/** Times in whole seconds differ between two runs, and from those of the walk. */
const VARIANTS_APART_US = 1_100_000;
const VARIANTS_MAX = 100;
/** A request may leave work to a timer or a delayed job. */
const LATE_WORK_US = 65_000_000;
/** The wait for a sweep that recovers half-done work. Only a system with few events gets the longer one. */
const [RECOVERY_US_LEAST, RECOVERY_US_MAX] = [6 * MINUTE_US, 65 * MINUTE_US];
const RECOVERY_EVENTS_MAX = 20_000;

/** @throws Obstacle */
export function* tryFreshly(bench: Bench, { walk: calls, trial }: TaskOf<'trial'>): Script<Outcome | null> {
  const { lab, roles, comparesBody } = bench;
  const { schedule } = trial;
  if (schedule.type === 'fault' && schedule.fault !== 'halt') return yield* breakCall(bench, calls, trial);
  yield* walkTo(lab, calls, trial.case.start);
  const own = { ...trial, case: withOwnIds(trial.case, lab) };
  const variant = variantOf(trial);
  yield* lab.sleep((variant + 1) * VARIANTS_APART_US);
  const saved = yield* prepare(lab, roles, own.case, trial.repeat > 0);
  lab.steering.reseed(variant + VARIANTS_MAX * kindOfOrder(trial));
  lab.wantsStacks = lab.isTold;
  const [run, halted] = yield* runSchedule(bench, own, saved);
  const outcome = halted ?? run.outcome(saved.changes(run.answeredMs), comparesBody);
  lab.wantsStacks = false;
  if (schedule.type === 'fault') return outcome;
  const seen = lab.steps.answered.length;
  yield* lab.sleep(LATE_WORK_US);
  // Otherwise the earlier look counts, at which keys with a short life were still there.
  if (!lab.steps.answered.slice(seen).some((step) => run.isWork(step) && partsOf(step, roles).length > 0))
    return outcome;
  yield* run.settle(own.case.quietUs);
  return run.outcome(saved.changes(run.answeredMs), comparesBody);
}

export function* walkTo(lab: Lab, calls: readonly PlannedCall[], end: Position): Script {
  yield* walk(lab, calls, {
    *before(position) {
      return isBefore(position, end);
    },
  });
}

/** The runs that are compared get other clocks and random numbers, so that only their meaning is the same. */
function variantOf({ schedule, repeat }: Trial): number {
  const sides = schedule.type === 'order' ? schedule.order.sides : [];
  return (sides.length === 0 ? 0 : 1 + sides[0]!) + 3 * repeat;
}

/** Orders that begin alike must still draw other ids, or those would seem to mean something. */
function kindOfOrder({ schedule }: Trial): number {
  if (schedule.type !== 'order') return 0;
  if (schedule.order.isJobLate === true) return 2;
  return schedule.order.sides.length === 1 ? 1 : 0;
}

/** The client's own call makes the request, and may repeat it. Its later requests never pass the gate. */
function* breakCall(
  { lab, roles }: Bench,
  calls: readonly PlannedCall[],
  { case: given, schedule }: Trial,
): Script<Outcome | null> {
  const {
    start,
    requests: [request],
    quietUs,
  } = given;
  let begun:
    | { readonly run: TrialRun; readonly saved: SavedData; readonly target: string | undefined }
    | undefined;
  yield* walk(lab, calls, {
    *before(position, next) {
      if (isBefore(position, start)) return true;
      if (begun !== undefined)
        return (
          position.call === start.call &&
          // A journey repeats nothing, and all its requests of GraphQL have one target.
          !isJourney(calls[start.call]!.op) &&
          next?.method === request!.http?.method &&
          next?.target === begun.target
        );
      // A request that waits at the gate must not outlast its time limit.
      const saved = yield* prepare(lab, roles, { ...given, quietUs: next === null ? quietUs : 0 }, false);
      const run = new TrialRun(lab, roles);
      run.follow();
      if (schedule.type === 'fault') aimFault(lab, run, schedule);
      lab.wantsStacks = lab.isTold;
      begun = { run, saved, target: withOwnIds(given, lab).requests[0]!.http?.target };
      return true;
    },
  });
  if (begun === undefined) return null;
  const { run, saved } = begun;
  yield* run.settle(quietUs);
  lab.wantsStacks = false;
  yield* waitForRecovery(lab, run, roles);
  return run.outcome(saved.changes(run.answeredMs));
}

/** Ends early once something has written after the fault, and the system has settled again. */
function* waitForRecovery(lab: Lab, run: TrialRun, roles: Bench['roles']): Script {
  const [fromUs, events] = [lab.nowUs, lab.events];
  let quietMinutes = 0;
  for (
    let seen = lab.steps.answered.length, hasWritten = false;
    run.hit !== null && lab.nowUs - fromUs < RECOVERY_US_MAX;
  ) {
    yield* lab.sleep(MINUTE_US);
    const writes = lab.steps.answered
      .slice(seen)
      .some(
        (step) =>
          run.ownerOf(step) === 'stray' &&
          partsOf(step, roles).length > 0 &&
          !roles.routine.includes(step.name),
      );
    seen = lab.steps.answered.length;
    hasWritten ||= writes;
    quietMinutes = writes ? 0 : quietMinutes + 1;
    const isSpent = lab.nowUs - fromUs >= RECOVERY_US_LEAST && lab.events - events > RECOVERY_EVENTS_MAX;
    if (isSpent || (hasWritten && quietMinutes > 0)) return;
  }
}
