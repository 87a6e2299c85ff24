/** Carries out the moves of a trial, from a state that is prepared. It knows no kind of trial. */
import type { Outcome, Side, StepName } from '../../../../properties/atomic/outcome.ts';
import type { Roles } from '../../../../properties/atomic/roles.ts';
import type { Step } from '../../../../properties/atomic/steps.ts';
import { lateAnswer, lostAnswer } from '../../../../sim/nemesis/answers.ts';
import { crash } from '../../../../sim/nemesis/crashes.ts';
import { slowStatement } from '../../../../sim/nemesis/statements.ts';
import { RESTART_MS } from '../plan/task.ts';
import { WINNER, type Case, type Hold, type Request } from '../plan/trial.ts';
import type { Lab, Script } from './lab.ts';
import type { SavedData } from './server-data.ts';
import { TrialRun } from './trial-run.ts';
import { waitForPrograms } from './walk.ts';

/** All that the trials of one world share. */
export interface Bench {
  readonly lab: Lab;
  readonly roles: Roles;
  readonly comparesBody: (request: Request) => boolean;
}

export type StepFault = 'crash' | 'lost-answer' | 'stub-error';

export type Move =
  /** Starts a party that is a request. */
  | { readonly type: 'send'; readonly side: Side; readonly request: Request }
  /** Waits until all parties so far have ended, with their jobs. */
  | { readonly type: 'settle' }
  /** These two wait for a step to come. `job`: the step by which a worker takes a job. */
  | { readonly type: 'hold'; readonly at: Hold | 'job' }
  | { readonly type: 'inject'; readonly fault: StepFault; readonly at: StepName }
  /** Waits until the hold has begun, or the parties and their jobs have ended without that step. */
  | { readonly type: 'await-hold' }
  /** Waits until the latest party has ended, or is waiting for the held one. */
  | { readonly type: 'await-overtaking' }
  /** Waits until the programs that a fault has stopped listen again. */
  | { readonly type: 'await-restart' }
  | { readonly type: 'release' }
  /** The outcome of the trial is that of this moment. */
  | { readonly type: 'look' }
  /** A move that only one kind needs, such as the start of a party that is no request. */
  | { readonly type: 'script'; readonly script: (run: TrialRun, bench: Bench) => Script };

export interface Performed {
  /** It has settled. */
  readonly run: TrialRun;
  /** Set by the move `look`. */
  readonly looked: Outcome | null;
}

/** A party waits for a lock if it makes no progress for so long. A hold must stay below usual leases. */
const STALLED_US = 300_000;
const STALLS_MAX = 3;
/** A held job waits at most so long for the job of the other party. */
const JOB_US_MAX = 4_000_000;
/** Work that follows a response at once needs a few round trips. */
const AT_ONCE_US = 20_000;

/**
 * The same moves for a case with a loss. Its first party loses the race, and only then do the moves aim at
 * its steps. @param loses false: the winner runs before all other parties, as in a reference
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

export function* perform(
  bench: Bench,
  moves: readonly Move[],
  { parties, quietUs }: Pick<Case, 'parties' | 'quietUs'>,
  saved: SavedData,
): Script<Performed> {
  const { lab, roles } = bench;
  const run = new TrialRun(lab, roles, parties.length);
  let release = (): void => {};
  let looked: Outcome | null = null;
  const programs = new Set<number>();
  if (moves.some(({ type }) => type === 'await-restart')) yield* waitForPrograms(lab, programs);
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
        release = aimHold(lab, run, move.at);
        break;
      case 'inject':
        aimFault(lab, run, move.fault, move.at);
        break;
      case 'await-hold':
        yield* awaitHold(lab, run, quietUs);
        break;
      case 'await-overtaking':
        yield* awaitOvertaking(lab, run, quietUs);
        break;
      case 'await-restart':
        lab.listener = {};
        yield* waitForPrograms(lab, programs);
        break;
      case 'release':
        release();
        break;
      case 'script':
        yield* move.script(run, bench);
        break;
      case 'look':
        yield* lab.sleep(AT_ONCE_US);
        looked = run.outcome(saved.changes(run.answeredMs));
    }
  }
  lab.listener = {};
  return { run, looked };
}

function* awaitHold(lab: Lab, run: TrialRun, quietUs: number): Script {
  const isOver = (): boolean => run.hit !== null;
  yield* lab.until(() => isOver() || run.latestOwn !== null || !run.hasOpenRequest, 10 * JOB_US_MAX);
  yield* run.settle(quietUs, { isOver });
  lab.listener = {};
}

function* awaitOvertaking(lab: Lab, run: TrialRun, quietUs: number): Script {
  if (run.hit === null) return;
  if (run.latestOwn !== null) {
    const { overtakesUs } = run.latestOwn;
    return yield* run.settle(overtakesUs / STALLS_MAX, { maxUs: overtakesUs });
  }
  for (let stalls = 0; stalls < STALLS_MAX; stalls += 1) {
    const seen = lab.steps.answered.length;
    if (yield* lab.until(() => run.hasLatestEnded, STALLED_US)) break;
    const hasWorked = lab.steps.answered.slice(seen).some((step) => run.isWork(step));
    if (!lab.hasOpenStep('outside') && !hasWorked) break;
  }
  if (run.ownerOf(run.hit) === 'job') yield* run.settle(quietUs, { maxUs: JOB_US_MAX });
  else yield* lab.sleep(AT_ONCE_US);
}

/** @returns the function that ends the hold */
function aimHold(lab: Lab, run: TrialRun, at: Hold | 'job'): () => void {
  let release = (): void => {};
  const matches = at === 'job' ? (step: Step): boolean => run.ownerOf(step) === 'job' : run.matcherOf(at);
  if (at !== 'job' && at.isInside === true)
    lab.listener = {
      taken(step) {
        if (matches(step)) lab.steering.stopStatement(step.server, step.request);
      },
      stopped(step) {
        release = run.inject(slowStatement, step);
      },
    };
  else
    lab.listener = {
      answered(step) {
        if (run.hit === null && run.isWork(step) && matches(step)) release = run.inject(lateAnswer, step);
      },
    };
  return () => release();
}

export function aimFault(lab: Lab, run: TrialRun, fault: StepFault, at: StepName): void {
  const matches = run.matcherOf(at);
  const stubFails = (step: Step): boolean => {
    if (!matches(step)) return false;
    run.hit = step;
    return true;
  };
  const answered = (step: Step): void => {
    if (!run.isWork(step) || !matches(step)) return;
    if (fault === 'crash') lab.later(RESTART_MS * 1_000, run.inject(crash, step, [step.sender]));
    else run.inject(lostAnswer, step)();
  };
  lab.listener = fault === 'stub-error' ? { stubFails } : { answered };
}
