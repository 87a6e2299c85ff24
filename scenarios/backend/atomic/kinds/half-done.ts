/** One request with a fault at one of its steps must do all or nothing. */
import assert from 'node:assert';
import { judgeHalfDone, partsOf, type HalfDone } from '../../../../properties/atomic/all-or-nothing.ts';
import { describeHalfDone, nameOfSingle } from '../../../../properties/atomic/findings.ts';
import type { Outcome, StepName } from '../../../../properties/atomic/outcome.ts';
import { isFinishedByRepeat } from '../../../../properties/atomic/repeats.ts';
import type { Roles } from '../../../../properties/atomic/roles.ts';
import { isJourney } from '../../services/journeys/journey.ts';
import type { Settings } from '../plan/options.ts';
import * as cases from '../search/cases.ts';
import { type Operation, type Survey, callOf } from '../requests/operations.ts';
import { faultsOf } from '../search/holds.ts';
import { isBefore, type Case, type PlannedCall, type Request, type Trial } from '../plan/trial.ts';
import type { Lab, Script } from '../world/lab.ts';
import { aimFault, type Bench, type Move, type StepFault } from '../world/moves.ts';
import type { SavedData } from '../world/server-data.ts';
import { prepare, withOwnIds } from '../world/starts.ts';
import { TrialRun } from '../world/trial-run.ts';
import { walk } from '../world/walk.ts';
import type { Asking, FirstRun, Judge, Listed, TrialKind } from '../search/kind.ts';

interface SingleCase extends Case<Request> {
  /** The areas that such a request always writes. */
  readonly usual: readonly string[];
}

/** `halt`: the program only stands still, which shows what a crash would leave. */
interface Faulty {
  readonly type: 'fault';
  readonly fault: StepFault | 'halt';
  readonly at: StepName;
  /** The caller then sends the request again. */
  readonly isRepeated?: true;
}

type SingleTrial = Trial<SingleCase, Faulty | typeof WHOLE>;

/** The reference: the request without a fault. */
const WHOLE = { type: 'whole' } as const;
/** They come after all pairs, because the wait for a recovery makes each confirmation long. */
const RANK = 1_000;
const MINUTE_US = 60_000_000;
/** The wait for a sweep that recovers half-done work. Only a system with few events gets the longer one. */
const RECOVERY_US = { least: 6 * MINUTE_US, most: 65 * MINUTE_US };
const RECOVERY_EVENTS_MAX = 20_000;

export const halfDone: TrialKind<SingleTrial> = {
  id: 'half-done',
  counter: 'atomic-singles',

  list: (survey, settings) => survey.operations.flatMap((one) => listed(one, survey, settings)),

  *search({ cases: all }, judge, progress) {
    for (const listedCase of all) {
      const plain = { kind: halfDone.id, case: listedCase, isOnOne: true, repeat: 0 };
      const breaksSerials = cases.breaksSerials(listedCase, yield { ...plain, schedule: WHOLE });
      const given: SingleCase = breaksSerials ? { ...listedCase, hasShortSerials: true } : listedCase;
      const trial = { ...plain, case: given };
      const whole = yield { ...trial, schedule: WHOLE };
      if (!cases.isAsExpected(given, whole)) continue;
      for (const { fault, at } of faultsOf(whole, judge.roles)) {
        const faulty: SingleTrial = { ...trial, schedule: { type: 'fault', fault, at } };
        const broken = yield faulty;
        const found = compare(broken, whole, given, judge);
        if (found === null) continue;
        const isRepeatable = found.differs === 'read' && (yield* tryRepeat(faulty, broken, whole, judge));
        progress.suspects.push({
          trial: { ...trial, schedule: { type: 'fault', fault: fault === 'halt' ? 'crash' : fault, at } },
          isHarmful: found.differs === 'read' && !isRepeatable,
          unread: found.differs === 'unread' ? `without ${found.missing?.writes.join()}` : undefined,
        });
      }
      progress.hasVerdict = true;
      progress.left.delete(listedCase);
    }
  },

  moves({ case: given, schedule }) {
    const send = { type: 'send', side: 0, request: cases.requestOf(given, 0) } as const;
    if (schedule.type === 'whole') return [send];
    const { fault, at, isRepeated = false } = schedule;
    const repeat = (...moves: readonly Move[]): readonly Move[] => (isRepeated ? moves : []);
    const again = { ...send, side: 1 };
    if (fault !== 'halt')
      return [
        { type: 'inject', fault, at },
        send,
        ...repeat({ type: 'settle' }, { type: 'await-restart' }, again),
      ];
    const meanwhile = repeat(again, { type: 'await-overtaking' });
    return [
      { type: 'hold', at },
      send,
      { type: 'await-hold' },
      ...meanwhile,
      { type: 'look' },
      { type: 'release' },
    ];
  },

  *verdict(trial, outcome, judge) {
    // The finding names the line of a write that only the whole request makes.
    const whole = yield { ...trial, schedule: WHOLE, repeat: 0, needsStacks: true };
    const found = compare(outcome, whole, trial.case, judge);
    if (found === null) return cases.passedIfWorking(trial.case, whole);
    const request = cases.shown(cases.requestOf(trial.case, 0));
    const isRepeatable = found.differs === 'read' && (yield* tryRepeat(trial, outcome, whole, judge));
    const facts = { isDriver: cases.isDriver, isRepeatable };
    return {
      state: 'found',
      described: describeHalfDone(request, found, faultWords(trial, outcome, judge), facts),
      isHarmful: found.differs === 'read' && !isRepeatable,
    };
  },

  variantOf: ({ schedule }) => (schedule.type === 'whole' ? 1 : 2 * Number(schedule.isRepeated === true)),
  namesOf: (trial) => cases.namesOfRequests(trial.case),
  aimOf: ({ schedule }) => (schedule.type === 'whole' ? null : schedule.at),

  isAccepted({ case: given }, settings) {
    const { route, call } = cases.requestOf(given, 0);
    return settings.exceptsRoute(route, call) || settings.exceptsSingle(route, call, given.usual);
  },

  duringWalk: ({ case: given, schedule }, bench, calls) =>
    schedule.type === 'whole' || schedule.fault === 'halt' || schedule.isRepeated === true
      ? null
      : breakCall(bench, calls, given, schedule.fault, schedule.at),
};

function listed(operation: Operation, survey: Survey, settings: Settings): readonly Listed<SingleCase>[] {
  const { name, samples, instances, usual, usesMemory, writingSteps } = operation;
  const call = callOf(operation);
  const isExcepted = settings.exceptsRoute(name, call) || settings.exceptsSingle(name, call, usual);
  // A request with one write cannot be half done.
  if (samples.length === 0 || writingSteps < 2 || isExcepted) return [];
  // The client's own call must make the request, so that its retries count.
  const walked = samples.filter(
    ({ start, request, refused }) =>
      refused === undefined &&
      instances.some(
        ({ position, request: own }) =>
          position.call === start.call && position.request === start.request && own.http === request.http,
      ),
  );
  // Without a case, the summary names it as unfinished.
  const own = walked
    .slice(0, 1)
    .map((sample) => ({ ...cases.caseOf(sample, [], [operation], survey), usual }));
  return [
    {
      name: nameOfSingle(name),
      cases: own,
      firstCases: own,
      usesMemory,
      rank: RANK,
      depth: 'all',
      events: operation.events + cases.TRIAL_EVENTS,
      trialsPerCase: 1 + writingSteps + Math.ceil(operation.steps / 2),
    },
  ];
}

function compare(broken: Outcome, whole: Outcome, { usual }: SingleCase, judge: Judge): HalfDone | null {
  return judgeHalfDone(broken, whole, { roles: judge.roles, usual, isExcepted: judge.settings.exceptsData });
}

/** Whether a repeat finishes the request. The caller of a job has had its response, and repeats nothing. */
function* tryRepeat(
  trial: SingleTrial,
  broken: Outcome,
  whole: Outcome,
  judge: Judge,
): Asking<SingleTrial, boolean> {
  const { schedule } = trial;
  if (schedule.type === 'whole' || broken.hit?.owner !== 0) return false;
  const repeated = yield { ...trial, schedule: { ...schedule, isRepeated: true } };
  return isFinishedByRepeat(repeated, whole, { roles: judge.roles, isExcepted: judge.settings.exceptsData });
}

function faultWords({ schedule }: SingleTrial, { hit }: Outcome, { hosts }: Judge): string {
  assert(hit !== null && schedule.type === 'fault', 'only a fault leaves a request half done');
  const { service: server } = hosts.roleOf(hit.server);
  if (schedule.fault === 'stub-error') return `${server} answers with 503`;
  if (schedule.fault === 'lost-answer') return `a response of ${server} gets lost`;
  return `${hosts.roleOf(hit.sender).service} crashes`;
}

/** The client's own call makes the request, and may repeat it. Its later requests never pass the gate. */
function* breakCall(
  { lab, roles }: Bench,
  calls: readonly PlannedCall[],
  given: SingleCase,
  fault: StepFault,
  at: StepName,
): Script<FirstRun | null> {
  const { start, quietUs } = given;
  // A journey repeats nothing, and all its requests of GraphQL have one target.
  const mayRepeat = !isJourney(calls.at(-1)?.op);
  let begun: { readonly run: TrialRun; readonly saved: SavedData; readonly sent: Request } | undefined;
  yield* walk(lab, calls, {
    *before(position, next) {
      if (isBefore(position, start)) return true;
      if (begun !== undefined) {
        const { http } = begun.sent;
        const isRepeat = next?.method === http?.method && next?.target === http?.target;
        return position.call === start.call && mayRepeat && isRepeat;
      }
      // A request that waits at the gate must not outlast its time limit.
      const saved = yield* prepare(lab, roles, { ...given, quietUs: next === null ? quietUs : 0 }, false);
      const run = new TrialRun(lab, roles);
      run.follow();
      aimFault(lab, run, fault, at);
      lab.isInTrial = lab.isTold;
      begun = { run, saved, sent: cases.requestOf(withOwnIds(given, lab), 0) };
      return true;
    },
  });
  if (begun === undefined) return null;
  const { run, saved } = begun;
  yield* run.settle(quietUs);
  lab.isInTrial = false;
  yield* waitForRecovery(lab, run, roles);
  return { outcome: run.outcome(saved.changes(run.answeredMs)), saved };
}

/** Ends early once something but a start-up has written after the fault, and the system has settled again. */
function* waitForRecovery(lab: Lab, run: TrialRun, roles: Roles): Script {
  const { nowUs: fromUs, events } = lab;
  let hasWritten = false;
  while (run.hit !== null && lab.nowUs - fromUs < RECOVERY_US.most) {
    const steps = yield* lab.stepsDuring(MINUTE_US);
    const writes = steps.some(
      (step) =>
        run.ownerOf(step) === 'stray' &&
        step.root.kind !== 'boot' &&
        partsOf(step, roles).length > 0 &&
        !roles.routine.includes(step.name),
    );
    const isSpent = lab.nowUs - fromUs >= RECOVERY_US.least && lab.events - events > RECOVERY_EVENTS_MAX;
    if (isSpent || (hasWritten && !writes)) return;
    hasWritten ||= writes;
  }
}
