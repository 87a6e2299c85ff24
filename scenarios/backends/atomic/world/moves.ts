/**
 * Runs one trial of `atomicCalls()`, once its data is in place. A trial is described as a list of *moves*, so
 * that this file needs to know nothing about the kinds of trials. A race, for example, is: plan to pause A
 * after its SELECT, send A, wait for the pause, send B, wait for B, and let A go on.
 *
 * A *participant* is a request, a tick of a timer, or the start of a program. A *step*
 * is one request, statement or command that a program sends, and a *hold* is a pause at such a step.
 */
import type { Outcome, Side, StepName } from '../../../../properties/backends/atomic/outcome.ts';
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import { lateAnswer, lostAnswer } from '../../../../sim/faults/nemesis/answers.ts';
import { crash } from '../../../../sim/faults/nemesis/crashes.ts';
import { slowStatement } from '../../../../sim/faults/nemesis/statements.ts';
import { RESTART_MS } from '../plan/task.ts';
import { WINNER, type Case, type Hold, type Request } from '../plan/trial.ts';
import type { TrialHarness, Script } from './harness.ts';
import type { SavedData } from './server-data.ts';
import { TrialRun } from './trial-run.ts';
import { waitForPrograms } from './walk.ts';

/** What all trials in one simulation share: its harness, and what is known about its data. */
export interface Bench {
  readonly harness: TrialHarness;
  readonly roles: Roles;
  readonly comparesBody: (request: Request) => boolean;
}

export type StepFault = 'crash' | 'lost-answer' | 'stub-error';

export type Move =
  /** Sends a request, as the participant with the number `side`. */
  | { readonly type: 'send'; readonly side: Side; readonly request: Request }
  /** Waits until all participants so far have ended, and their background jobs, too. */
  | { readonly type: 'settle' }
  /**
   * `hold` and `inject` return at once, and take effect when their step occurs. `'job'` stands for the first
   * step of a background job, with which a worker takes that job.
   */
  | { readonly type: 'hold'; readonly at: Hold | 'job' }
  | { readonly type: 'inject'; readonly fault: StepFault; readonly at: StepName }
  /** Waits until the hold has begun, or until the participants and their jobs have ended without its step. */
  | { readonly type: 'await-hold' }
  /** Waits until the latest participant has ended, or seems blocked by the paused one, as by a row lock. */
  | { readonly type: 'await-overtaking' }
  /** Waits until the programs that a fault has stopped listen again. */
  | { readonly type: 'await-restart' }
  /** Ends the hold, so that the paused participant goes on. */
  | { readonly type: 'release' }
  /** Records the outcome now, for example while a request is still paused. See `Performed.looked`. */
  | { readonly type: 'look' }
  /** Runs code that only one kind of trial needs, for example to let a timer tick. */
  | { readonly type: 'script'; readonly script: (run: TrialRun, bench: Bench) => Script };

export interface Performed {
  /** The finished trial. Its requests and jobs have ended, or the wait for them has timed out. */
  readonly run: TrialRun;
  /** The outcome that the move `look` recorded. Null if the trial had no such move. */
  readonly looked: Outcome | null;
}

/**
 * A participant that makes no progress for this long is taken to be waiting for a lock of the paused one. The
 * time is short, because a long pause would make the application's leases expire.
 */
const STALLED_US = 300_000;
const STALLS_MAX = 3;
/** A paused job waits at most this long for the other participant's job to finish. */
const JOB_US_MAX = 4_000_000;
/** Time for the work that a program does right after its response, which takes a few round trips. */
const AT_ONCE_US = 20_000;

/**
 * Some code runs only in a request that has lost a race, such as a refund after a failed update. To test that
 * code, this function rewrites a trial's moves: the first request is paused at `loss`, the request `WINNER`
 * overtakes it, and only then do the original moves apply. A case without `loss` keeps its moves.
 * @param loses false for a serial run to compare with, in which the winner finishes before the others begin
 */
export function afterLoss(
  moves: readonly Move[],
  { loss, parties }: Case<Request>,
  loses = true,
): readonly Move[] {
  const winner = parties[WINNER];
  if (loss === undefined || winner === undefined) return moves;
  const wins: Move = { type: 'send', side: WINNER, request: winner };
  if (!loses) return [wins, { type: 'settle' }, ...moves];
  const at = moves.findIndex(({ type }) => type === 'send');
  const race: readonly Move[] = [
    { type: 'await-hold' },
    wins,
    { type: 'await-overtaking' },
    { type: 'release' },
  ];
  const forget: Move = {
    type: 'script',
    *script(run) {
      run.hit = null;
    },
  };
  return [{ type: 'hold', at: loss }, ...moves.slice(at, at + 1), ...race, forget, ...moves.toSpliced(at, 1)];
}

/**
 * Carries out the moves in order, and then waits until all requests and their jobs have ended.
 * @param saved the data from before the trial, with which the move `look` compares
 */
export function* perform(
  bench: Bench,
  moves: readonly Move[],
  { parties, quietUs }: Pick<Case, 'parties' | 'quietUs'>,
  saved: SavedData,
): Script<Performed> {
  const { harness, roles } = bench;
  const run = new TrialRun(harness, roles, parties.length);
  let release = (): void => {};
  let looked: Outcome | null = null;
  const programs = new Set<number>();
  if (moves.some(({ type }) => type === 'await-restart')) yield* waitForPrograms(harness, programs);
  for (const move of [...moves, { type: 'settle' } as const]) {
    switch (move.type) {
      case 'send':
        run.send(move.side, move.request);
        break;
      case 'settle':
        yield* run.waitForResponses();
        yield* run.settle(quietUs);
        break;
      case 'hold':
        release = aimHold(harness, run, move.at);
        break;
      case 'inject':
        aimFault(harness, run, move.fault, move.at);
        break;
      case 'await-hold':
        yield* awaitHold(harness, run, quietUs);
        break;
      case 'await-overtaking':
        yield* awaitOvertaking(harness, run, quietUs);
        break;
      case 'await-restart':
        harness.listener = {};
        yield* waitForPrograms(harness, programs);
        break;
      case 'release':
        release();
        break;
      case 'script':
        yield* move.script(run, bench);
        break;
      case 'look':
        yield* harness.sleep(AT_ONCE_US);
        looked = run.outcome(saved.changes(run.answeredMs));
    }
  }
  harness.listener = {};
  return { run, looked };
}

function* awaitHold(harness: TrialHarness, run: TrialRun, quietUs: number): Script {
  const isOver = (): boolean => run.hit !== null;
  yield* harness.until(() => isOver() || run.latestOwn !== null || !run.hasOpenRequest, 10 * JOB_US_MAX);
  yield* run.settle(quietUs, { isOver });
  harness.listener = {};
}

/**
 * Gives the latest participant time to run during the pause. For a request, the wait goes on only while the
 * trial's steps still complete or an outside service is being called, and for `STALLS_MAX` rounds at most.
 */
function* awaitOvertaking(harness: TrialHarness, run: TrialRun, quietUs: number): Script {
  if (run.hit === null) return;
  if (run.latestOwn !== null) {
    const { overtakesUs } = run.latestOwn;
    return yield* run.settle(overtakesUs / STALLS_MAX, { maxUs: overtakesUs });
  }
  for (let stalls = 0; stalls < STALLS_MAX; stalls += 1) {
    const seen = harness.steps.answered.length;
    if (yield* harness.until(() => run.hasLatestEnded, STALLED_US)) break;
    const hasWorked = harness.steps.answered.slice(seen).some((step) => run.isWork(step));
    if (!harness.hasOpenStep('outside') && !hasWorked) break;
  }
  if (run.ownerOf(run.hit) === 'job') yield* run.settle(quietUs, { maxUs: JOB_US_MAX });
  else yield* harness.sleep(AT_ONCE_US);
}

/**
 * Plans a pause at a step, by delaying the step's response or by stopping the statement in its server.
 * @returns the function that ends the pause
 */
function aimHold(harness: TrialHarness, run: TrialRun, at: Hold | 'job'): () => void {
  let release = (): void => {};
  const matches = at === 'job' ? (step: Step): boolean => run.ownerOf(step) === 'job' : run.matcherOf(at);
  if (at !== 'job' && at.isInside === true)
    harness.listener = {
      taken(step) {
        if (matches(step)) harness.steering.stopStatement(step.server, step.request);
      },
      stopped(step) {
        release = run.inject(slowStatement, step);
      },
    };
  else
    harness.listener = {
      answered(step) {
        if (run.hit === null && run.isWork(step) && matches(step)) release = run.inject(lateAnswer, step);
      },
    };
  return () => release();
}

/** Plans a fault at a step: its sender crashes, its response is lost, or the stub that it calls fails. */
export function aimFault(harness: TrialHarness, run: TrialRun, fault: StepFault, at: StepName): void {
  const matches = run.matcherOf(at);
  const stubFails = (step: Step): boolean => {
    if (!matches(step)) return false;
    run.hit = step;
    return true;
  };
  const answered = (step: Step): void => {
    if (!run.isWork(step) || !matches(step)) return;
    if (fault === 'crash') harness.later(RESTART_MS * 1_000, run.inject(crash, step, [step.sender]));
    else run.inject(lostAnswer, step)();
  };
  harness.listener = fault === 'stub-error' ? { stubFails } : { answered };
}
