/** Carries out the schedule of a trial, from a state that is prepared. */
import type { Outcome, Side } from '../../../../properties/atomic/outcome.ts';
import type { Roles } from '../../../../properties/atomic/roles.ts';
import type { Step } from '../../../../properties/atomic/steps.ts';
import { lateAnswer, lostAnswer } from '../../../../sim/nemesis/answers.ts';
import { crash } from '../../../../sim/nemesis/crashes.ts';
import { slowStatement } from '../../../../sim/nemesis/statements.ts';
import type { Hosts } from './hosts.ts';
import type { Lab, Script } from './lab.ts';
import type { SavedData } from './server-data.ts';
import { RESTART_MS } from '../task.ts';
import { TrialRun } from './trial-run.ts';
import type { Case, Hold, Request, Schedule, Trial } from '../trial.ts';

/** All that the trials of one world share. */
export interface Bench {
  readonly lab: Lab;
  readonly roles: Roles;
  readonly comparesBody: (request: Request) => boolean;
}

type FaultSchedule = Extract<Schedule, { readonly type: 'fault' }>;

/** B waits for a lock of A if it makes no progress for so long. The hold must stay below usual leases. */
const [STALLED_US, PATIENCE] = [300_000, 3];
/** A held job waits at most so long for the job of B. */
const JOB_US_MAX = 4_000_000;
/** Work that follows a response at once needs a few round trips. */
const AT_ONCE_US = 20_000;

/** @returns the run, after it has settled; for a `halt`, also the outcome at that moment */
export function* runSchedule(
  bench: Bench,
  trial: Trial,
  saved: SavedData,
): Script<[TrialRun, Outcome | null]> {
  const { lab, roles } = bench;
  const {
    schedule,
    case: { quietUs },
  } = trial;
  const requests = placed(trial, lab.hosts);
  const run = new TrialRun(lab, roles);
  let halted: Outcome | null = null;
  if (schedule.type === 'overlap') yield* overlap(lab, run, requests, schedule.first, schedule.hold, quietUs);
  else if (schedule.type === 'fault') {
    const end = aimFault(lab, run, schedule);
    const call = run.send(0, requests[0]!);
    if (schedule.fault === 'halt') {
      yield* waitForHit(lab, run, () => call.end !== null, quietUs);
      yield* lab.sleep(AT_ONCE_US);
      halted = run.outcome(saved.changes(run.answeredMs));
      end();
    }
  } else if (schedule.order.isJobLate === true)
    yield* overlap(lab, run, requests, schedule.order.sides[0]!, 'job', quietUs);
  else
    for (const [i, side] of schedule.order.sides.entries()) {
      if (i > 0) yield* run.settle(quietUs);
      run.send(side, requests[side]!);
      yield* run.waitForResponses();
    }
  yield* run.waitForResponses();
  lab.listener = schedule.type === 'fault' ? lab.listener : {};
  yield* run.settle(quietUs);
  lab.listener = {};
  return [run, halted];
}

/** Whether A and B can go to one replica, and to two. */
export function hasTwoPlacements({ requests: [a, b] }: Case, hosts: Hosts): boolean {
  if (a?.http === undefined || b?.http === undefined) return false;
  const replicas = hosts.replicasOf(a.http.host);
  return replicas.length > 1 && replicas.includes(b.http.host);
}

function placed(trial: Trial, hosts: Hosts): readonly Request[] {
  const [a, b] = trial.case.requests as [Request, Request | undefined];
  if (b === undefined) return [a];
  // A client's module may rely on making one call at a time.
  if (b.http === undefined)
    return [a, b.client === a.client ? { ...b, client: (b.client + 1) % hosts.clients } : b];
  if (a.http === undefined || !hasTwoPlacements(trial.case, hosts)) return [a, b];
  const { host } = a.http;
  const other = hosts.replicasOf(host).find((one) => one !== host)!;
  return [a, { ...b, http: { ...b.http, host: trial.isOnOne ? host : other } }];
}

/** @param hold `job`: at the step by which a worker takes the job of the first request */
function* overlap(
  lab: Lab,
  run: TrialRun,
  requests: readonly Request[],
  first: Side,
  hold: Hold | 'job' | null,
  quietUs: number,
): Script {
  const second = (1 - first) as Side;
  const release = hold === null ? null : aimHold(lab, run, hold);
  const held = run.send(first, requests[first]!);
  if (release !== null) yield* waitForHit(lab, run, () => held.end !== null, quietUs);
  lab.listener = {};
  const call = run.send(second, requests[second]!);
  if (run.hit === null) return;
  for (let round = 0; round < PATIENCE; round += 1) {
    const seen = lab.steps.answered.length;
    if (yield* lab.until(() => call.end !== null, STALLED_US)) break;
    if (!lab.hasOpenStep('outside') && !lab.steps.answered.slice(seen).some((step) => run.isWork(step)))
      break;
  }
  if (run.ownerOf(run.hit) === 'job') yield* run.settle(quietUs, { maxUs: JOB_US_MAX });
  else yield* lab.sleep(AT_ONCE_US);
  release!();
}

/** Ends when the aimed step has come, or the request and its jobs have ended without it. */
function* waitForHit(lab: Lab, run: TrialRun, hasResponse: () => boolean, quietUs: number): Script {
  const isOver = (): boolean => run.hit !== null;
  yield* lab.until(() => isOver() || hasResponse(), 10 * JOB_US_MAX);
  yield* run.settle(quietUs, { isOver });
}

/** @returns the function that ends the hold */
function aimHold(lab: Lab, run: TrialRun, hold: Hold | 'job'): () => void {
  let release = (): void => {};
  const isWanted = hold === 'job' ? (step: Step): boolean => run.ownerOf(step) === 'job' : run.finder(hold);
  if (hold !== 'job' && hold.isInside === true)
    lab.listener = {
      taken: (step) => isWanted(step) && lab.steering.stopStatement(step.server, step.request),
      stopped: (step) => void (release = run.inject(slowStatement, step)),
    };
  else
    lab.listener = {
      answered(step) {
        if (run.hit === null && run.isWork(step) && isWanted(step)) release = run.inject(lateAnswer, step);
      },
    };
  return () => release();
}

/** @returns the function that ends a `halt` */
export function aimFault(lab: Lab, run: TrialRun, { fault, at }: FaultSchedule): () => void {
  if (fault === 'halt') return aimHold(lab, run, at);
  const isWanted = run.finder(at);
  const stubFails = (step: Step): boolean => isWanted(step) && (run.hit = step) !== null;
  const answered = (step: Step): void => {
    if (!run.isWork(step) || !isWanted(step)) return;
    if (fault === 'crash') lab.later(RESTART_MS * 1_000, run.inject(crash, step, [step.sender]));
    else run.inject(lostAnswer, step)();
  };
  lab.listener = fault === 'stub-error' ? { stubFails } : { answered };
  return () => {};
}
