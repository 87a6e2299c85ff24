/** Lists the actions of a race test in which one participant is a timer's tick or a scheduled job. */
import { partsOf } from '../../../../../properties/backends/atomic/all-or-nothing.ts';
import { common } from '../../../../../properties/backends/atomic/areas.ts';
import type { Response, Side } from '../../../../../properties/backends/atomic/outcome.ts';
import type { Roles } from '../../../../../properties/backends/atomic/roles.ts';
import { certainAreas, type Step } from '../../../../../properties/backends/atomic/steps.ts';
import type { Request } from '../../plan/trial.ts';
import { sentTo } from '../../search/cases.ts';
import { logInAgain } from '../../search/log-in.ts';
import { pairMoves, type PairSchedule } from '../../search/pairs.ts';
import { QUIET_US } from '../../survey/pace.ts';
import type { TrialHarness, Script } from '../../world/harness.ts';
import type { Bench, Move } from '../../world/moves.ts';
import { timersOf } from '../../world/programs.ts';
import * as ticks from '../../world/ticks.ts';
import type { TrialRun } from '../../world/trial-run.ts';
import type { JobTick, Tick, TimerCase, TimerTick } from './timer-cases.ts';
import { isJob, isTick, requestsOf, tickAt, tickSideOf } from './timer-cases.ts';

/** A hold must stay below usual leases. */
const OVERTAKES_US = 900_000;
/** A held request waits so long for the time of a cron job. */
const LEAD_MS = 300;
const RESPONSE_MS_MAX = 2_000;
/** Other scheduled jobs are due, too. They get time for a poll and for their work. */
const OTHER_JOBS = { quietUs: 2_500_000, maxUs: 10_000_000 };
/** The body of a tick that has not come when the trial wanted it to. */
export const LATER = 'later';

const script = (own: (run: TrialRun, bench: Bench) => Script): Move => ({ type: 'script', script: own });

export function movesOfTicks(given: TimerCase, schedule: PairSchedule): readonly Move[] {
  const tick = tickAt(given);
  const startTick = (participant: Tick, side: Side, isAgain: boolean): Move =>
    script((run, bench) =>
      isJob(participant)
        ? startJob(run, bench, participant, side, isAgain)
        : startTimer(run, bench, participant, side, isAgain),
    );
  const start = (side: Side): Move => {
    const participant = given.parties[side] as Tick | Request;
    return isTick(participant)
      ? startTick(participant, side, false)
      : { type: 'send', side, request: participant };
  };
  const waitsForRequest = schedule.type === 'order' && schedule.order.sides[0] !== tickSideOf(given);
  const leadMs = waitsForRequest ? RESPONSE_MS_MAX + given.quietUs / 1_000 : LEAD_MS;
  const approach = script((run, { harness }) =>
    isJob(tick) ? approachJob(run, harness, given, tick) : approachTimer(run, harness, given, tick, leadMs),
  );
  // The second tick must come within the second in which both are due.
  const briefly = script((run) => run.settle(QUIET_US / 2));
  if (requestsOf(given).length === 0) return [approach, ...pairMoves(schedule, start, briefly)];
  // What the next tick mends does not count.
  return [
    approach,
    ...pairMoves(schedule, start),
    { type: 'settle' },
    startTick(tick, tickSideOf(given), true),
  ];
}

function* approachTimer(
  run: TrialRun,
  harness: TrialHarness,
  given: TimerCase,
  tick: TimerTick,
  leadMs: number,
): Script {
  const loginMs = given.labels === undefined ? 0 : RESPONSE_MS_MAX;
  yield* ticks.approach(harness, tick, harness.hosts.replicasOf(tick.host), leadMs + loginMs);
  const endUs = harness.nowUs + loginMs * 1_000;
  yield* logIn(run, harness, given);
  if (tick.slots !== null && loginMs > 0) yield* harness.sleep(Math.max(0, endUs - harness.nowUs));
}

/** A worker takes the job whenever it likes. So the job's first step waits on its way. */
function* approachJob(
  run: TrialRun,
  harness: TrialHarness,
  given: TimerCase,
  { slots, send, others }: JobTick,
): Script {
  const { sends, hosts } = harness;
  sends.aim({ name: send, nth: 1 });
  yield* ticks.skipToRun(harness, slots, (given.ageMs ?? 0) - timersOf(harness).skippedMs);
  yield* harness.until(() => sends.delayed !== null, ticks.JOB_START_US);
  const worker = sends.delayed?.host;
  if (worker === undefined) return sends.release();
  if (others.length > 0)
    yield* harness.settle({ ...OTHER_JOBS, isWork: ({ commits }) => commits.length > 0 });
  // The requests of that replica may need the connection that is delayed.
  const other = hosts.replicasOf(worker).find((host) => host !== worker) ?? worker;
  run.renew = (request) => (request.http?.host === worker ? sentTo(request, other) : request);
  yield* logIn(run, harness, given);
}

/** A login may have expired since the walk. */
function* logIn(
  run: TrialRun,
  harness: TrialHarness,
  { parties: [, , participant], labels }: TimerCase,
): Script {
  const { renew } = run;
  const login = participant === undefined || isTick(participant) ? undefined : renew(participant);
  if (login?.http === undefined || labels === undefined) return;
  const withTokens = yield* logInAgain(harness, { request: login, labels });
  run.renew = (request) => withTokens(renew(request));
}

/** @param isAgain it follows the trial, and has no response of its own */
function* startTimer(
  run: TrialRun,
  { harness, roles }: Bench,
  tick: TimerTick,
  side: Side,
  isAgain: boolean,
): Script {
  const isNear = ticks.isNear(harness, tick, tick.host);
  // Time is not skipped while the other participant is held.
  const canCome = isNear || isAgain || run.hit === null;
  if (isAgain || (!isNear && canCome)) yield* ticks.approach(harness, tick, [tick.host], 0);
  if (canCome) yield* ticks.awaitSlot(harness, tick);
  const owns = (step: Step): boolean =>
    step.sender === tick.host &&
    !step.blocks &&
    step.root.kind !== 'call' &&
    (step.root.kind === 'timer' || !isOfOthers(step, tick, roles));
  const responseTo = responderOf(harness, roles, isNear ? '' : LATER);
  run.begin({ side, owns, overtakesUs: OVERTAKES_US, ...(!isAgain && { responseTo }) });
  if (canCome) yield* ticks.runRound(harness, tick.key, tick.host, owns);
}

function* startJob(
  run: TrialRun,
  { harness, roles }: Bench,
  job: JobTick,
  side: Side,
  isAgain: boolean,
): Script {
  const { steps, sends } = harness;
  const from = steps.answered.length;
  const ofRun = (): readonly Step[] =>
    stepsOfRun([...steps.answered.slice(from), ...steps.open.values()], job);
  const owns = (step: Step): boolean =>
    !step.blocks &&
    common(certainAreas(step), roles.queues).length === 0 &&
    !isOfOthers(step, job, roles) &&
    ofRun().includes(step);
  // With one replica, the request before it may still wait for the connection that is delayed.
  const isInTime = sends.delayed !== null && (run.hit !== null || !run.hasOpenRequest);
  const responseTo = responderOf(harness, roles, isInTime ? '' : LATER);
  const isNextRun = run.hasBegun(side);
  run.begin({ side, owns, overtakesUs: OVERTAKES_US, ...(!isAgain && { responseTo }) });
  if (sends.delayed === null) return;
  if (isNextRun) yield* ticks.skipToRun(harness, job.slots, 0);
  else sends.release();
  yield* harness.until(() => ofRun().length > 0, ticks.JOB_START_US);
}

/** The steps of its worker, from the first one of the job until that of another scheduled job. */
function stepsOfRun(steps: readonly Step[], { names, others }: JobTick): readonly Step[] {
  const first = steps.find(({ name }) => name === names[0]);
  if (first === undefined) return [];
  const own = steps.filter(({ sender, takenUs }) => sender === first.sender && takenUs >= first.takenUs);
  const endUs = own.find(({ name }) => others.includes(name))?.takenUs ?? Infinity;
  return own.filter(({ takenUs }) => takenUs < endUs);
}

function isOfOthers({ name }: Step, { names }: Tick, { idle, jobs }: Roles): boolean {
  return !names.includes(name) && (idle.includes(name) || jobs.includes(name));
}

/** A tick that finds its lock taken counts as not made. */
function responderOf(
  { nowUs }: TrialHarness,
  roles: Roles,
  body: string,
): (steps: readonly Step[]) => Response {
  return (steps) => ({
    status: 'ticked',
    result: steps.some((step) => step.takenUs >= nowUs && partsOf(step, roles).length > 0)
      ? 'succeeded'
      : 'refused',
    body,
  });
}
