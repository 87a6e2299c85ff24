/** Tests for partial writes: a request that a crash or a lost response interrupts must do all or nothing. */
import assert from 'node:assert';
import {
  checkHalfDone,
  partsOf,
  type HalfDone,
} from '../../../../properties/backends/atomic/all-or-nothing.ts';
import { risingIn } from '../../../../properties/backends/atomic/counters.ts';
import { describeHalfDone, nameOfSingle } from '../../../../properties/backends/atomic/findings.ts';
import { itemsOf } from '../../../../properties/backends/atomic/items.ts';
import { causedSteps, type Outcome, type StepName } from '../../../../properties/backends/atomic/outcome.ts';
import {
  handsOutToken,
  isFinishedByRepeat,
  isReissued,
} from '../../../../properties/backends/atomic/repeats.ts';
import type { Roles } from '../../../../properties/backends/atomic/roles.ts';
import { isWrite, namesOfSteps } from '../../../../properties/backends/atomic/steps.ts';
import { isJourney } from '../../../programs/services/journeys/journey.ts';
import type { Case, PlannedCall, Request, Trial } from '../plan/trial.ts';
import { isBefore, keyOfPosition } from '../plan/trial.ts';
import { textsOf } from '../requests/fields.ts';
import { followUpsOf } from '../requests/follow-ups.ts';
import type { Operation, Sample, Survey } from '../requests/operations.ts';
import * as cases from '../search/cases.ts';
import { faultsOf } from '../search/holds.ts';
import type { Asking, FirstRun, TrialChecker, Listed, TrialKind } from '../search/kind.ts';
import { checkByVerdict } from '../search/search.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import { afterLoss, aimFault, type Bench, type Move, type StepFault } from '../world/moves.ts';
import type { SavedData } from '../world/server-data.ts';
import { prepare, withOwnIds } from '../world/starts.ts';
import { TrialRun } from '../world/trial-run.ts';
import { walk } from '../world/walk.ts';
import { RANKS } from '../search/ranks.ts';

interface SingleCase extends Case<Request> {
  /** The areas that such a request always writes. */
  readonly usual: readonly string[];
  /** Other requests that its caller can send after a failure. */
  readonly followUps?: readonly Request[];
}

/** `halt`: the program only stands still, which shows what a crash would leave. */
interface Faulty {
  readonly type: 'fault';
  readonly fault: StepFault | 'halt';
  readonly at: StepName;
  /** The caller then sends the request again. */
  readonly isRepeated?: true;
  /** The caller sends this one of `followUps` in place of the repeat. */
  readonly followUp?: number;
}

type SingleTrial = Trial<SingleCase, Faulty | typeof WHOLE>;

/** The reference: the request without a fault. */
const WHOLE = { type: 'whole' } as const;
const MINUTE_US = 60_000_000;
/** The wait for a sweep that recovers half-done work. Only a system with few events gets the longer one. */
const RECOVERY_US = { least: 6 * MINUTE_US, most: 65 * MINUTE_US };
const RECOVERY_EVENTS_MAX = 20_000;

export const halfDone: TrialKind<SingleTrial> = {
  id: 'half-done',
  nameOf: (given) => nameOfSingle(cases.requestOf(given, 0).route),

  list: (survey) => survey.operations.flatMap((operation) => listed(operation, survey)),

  caseAfter({ given, later }, { roles }) {
    const parts = later.map((step) => partsOf(step, roles)).filter(({ length }) => length > 0);
    // A repeat of the request is the second participant.
    const parties = given.parties.with(1, cases.requestOf(given, 0));
    return parts.length < 2 ? null : { ...given, parties, usual: parts.flat() };
  },

  *trialsOf(listedCase, { checker, progress, seen }) {
    const plain = { kind: halfDone.id, case: listedCase, isOnOne: true, repeat: 0 };
    const breaksSerials =
      listedCase.loss === undefined && cases.breaksSerials(listedCase, yield { ...plain, schedule: WHOLE });
    const given: SingleCase = breaksSerials ? { ...listedCase, hasShortSerials: true } : listedCase;
    const trial = { ...plain, case: given };
    const whole = cases.afterWinner(yield { ...trial, schedule: WHOLE });
    if (given.loss === undefined && !cases.isAsExpected(given, whole)) return null;
    progress.hasVerdict = true;
    // The first number of a counter looks like any other 1, so a later state must tell the two apart.
    const isFirstNumber = risingIn(itemsOf(whole.changes, () => false)).some(({ to }) => to === 1);
    const path = [isFirstNumber, ...namesOfSteps(causedSteps(whole).filter(isWrite))].join();
    const faults = cases.isNew(path, seen) ? faultsOf(whole, checker.roles) : [];
    return faults.map(({ fault, at }) => ({ ...trial, schedule: { type: 'fault', fault, at } }));
  },

  *check(trial, { checker }) {
    // A quick trial does not wait for a recovery.
    const checked = yield* checkByVerdict(
      halfDone,
      { ...trial, isQuick: trial.case.loss !== undefined },
      checker,
    );
    const { schedule } = trial;
    if (typeof checked === 'string' || schedule.type === 'whole') return checked;
    const fault = schedule.fault === 'halt' ? 'crash' : schedule.fault;
    return { ...checked, trial: { ...trial, schedule: { ...schedule, fault } } };
  },

  moves({ case: given, schedule, isQuick }) {
    const recovery: Move = {
      type: 'script',
      script: (run, { harness, roles }) => waitForRecovery(harness, run, roles),
    };
    const waits =
      given.loss !== undefined &&
      schedule.type === 'fault' &&
      schedule.isRepeated !== true &&
      isQuick !== true;
    return [
      ...afterLoss(movesOf(given, schedule), given),
      ...(waits ? [{ type: 'settle' } as const, recovery] : []),
    ];
  },

  *verdict(trial, given, check) {
    const outcome = cases.afterWinner(given);
    // The finding names the line of a write that only the whole request makes.
    const whole = cases.afterWinner(yield { ...trial, schedule: WHOLE, repeat: 0, needsStacks: true });
    const { roles, settings } = check;
    const request = cases.requestOf(trial.case, 0);
    const { usual, loss } = trial.case;
    const found = checkHalfDone(outcome, whole, {
      roles,
      usual,
      isExcepted: settings.exceptsData,
      requests: textsOf([request]),
    });
    if (found === null)
      return loss === undefined ? cases.passedIfWorking(trial.case, whole) : { state: 'passed' };
    const isRepeatable = found.differs === 'read' && (yield* tryRepeat(trial, outcome, whole, check));
    const reissuer =
      found.differs === 'read' && !isRepeatable
        ? yield* tryFollowUps(trial, outcome, whole, found, roles)
        : undefined;
    const fault = `${faultWords(trial, outcome, check)}${loss === undefined ? '' : ' after a lost race'}`;
    return {
      state: 'found',
      described: describeHalfDone(cases.shown(request), found, fault, {
        isRepeatable,
        reissuer,
        roles,
      }),
      isHarmful: found.differs === 'read' && !isRepeatable && reissuer === undefined,
      unread: found.differs === 'unread' ? `without ${found.missing?.writes.join()}` : undefined,
    };
  },

  disturbanceOf: ({ schedule }) =>
    schedule.type === 'fault' && schedule.fault !== 'halt' ? 'fault' : undefined,
  variantOf: (schedule) => (schedule.type === 'whole' ? 1 : schedule.isRepeated === true ? 2 : 0),
  aimOf: (schedule) => (schedule.type === 'whole' ? null : schedule.at),
  isAccepted: (given, settings) =>
    settings.exceptsSubject(halfDone.nameOf(given), given.parties) ||
    settings.mayBeHalfDone(cases.requestOf(given, 0).call, given.usual),

  duringWalk: (trial, bench, calls) => {
    const { case: given, schedule } = trial;
    return schedule.type === 'whole' ||
      schedule.fault === 'halt' ||
      schedule.isRepeated === true ||
      given.loss !== undefined
      ? null
      : breakCall(bench, calls, trial, schedule.fault, schedule.at);
  },
};

function listed(operation: Operation, survey: Survey): readonly Listed<SingleCase>[] {
  const { name, samples, instances, usual, usesMemory, writingSteps, events } = operation;
  // A request with one write cannot be half done.
  if (samples.length === 0 || writingSteps < 2) return [];
  // The client's own call must make the request, so that its retries count.
  const isWalked = ({ start, request, refused }: Sample): boolean =>
    refused === undefined &&
    instances.some(
      ({ position, request: own }) =>
        keyOfPosition(position) === keyOfPosition(start) && own.http === request.http,
    );
  // Without a case, the summary names it as unfinished.
  const own = samples.filter(isWalked).map((sample) => {
    const followUps = followUpsOf(sample.request, operation, survey);
    return {
      ...cases.caseOf(sample, [], [operation], survey),
      usual,
      ...(followUps.length > 0 && { followUps }),
    };
  });
  // Later states mostly take the same steps, and then need only one trial.
  const trialsPerCase = Math.ceil((writingSteps + operation.steps / 2) / Math.max(1, own.length)) + 1;
  return [
    cases.listed(nameOfSingle(name), own, {
      rank: RANKS.halfDone,
      usesMemory,
      isUrgent: false,
      events,
      trialsPerCase,
    }),
  ];
}

function movesOf(given: SingleCase, schedule: SingleTrial['schedule']): readonly Move[] {
  const send = { type: 'send', side: 0, request: cases.requestOf(given, 0) } as const;
  if (schedule.type === 'whole') return [send];
  const { fault, at, isRepeated = false, followUp } = schedule;
  const repeat = (...moves: readonly Move[]): readonly Move[] => (isRepeated ? moves : []);
  const next = followUp === undefined ? undefined : given.followUps?.[followUp];
  const again = { ...send, side: 1, request: next ?? send.request };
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
}

/** Whether a repeat finishes the request. The caller of a job has had its response, and repeats nothing. */
function* tryRepeat(
  trial: SingleTrial,
  broken: Outcome,
  whole: Outcome,
  checker: TrialChecker,
): Asking<SingleTrial, boolean> {
  const { schedule } = trial;
  if (schedule.type === 'whole' || broken.hit?.owner !== 0) return false;
  const repeated = yield { ...trial, schedule: { ...schedule, isRepeated: true } };
  return isFinishedByRepeat(repeated, whole, {
    roles: checker.roles,
    isExcepted: checker.settings.exceptsData,
  });
}

/** @returns the route that gives the caller a new token in place of the lost one, if there is one */
function* tryFollowUps(
  trial: SingleTrial,
  broken: Outcome,
  whole: Outcome,
  found: HalfDone,
  roles: Roles,
): Asking<SingleTrial, string | undefined> {
  const { schedule } = trial;
  if (schedule.type === 'whole' || broken.hit?.owner !== 0 || !handsOutToken(whole, 0, found.done))
    return undefined;
  for (const [followUp, { route }] of (trial.case.followUps ?? []).entries()) {
    const followed = yield { ...trial, schedule: { ...schedule, isRepeated: true, followUp } };
    if (isReissued(followed, found, roles)) return route;
  }
  return undefined;
}

function faultWords({ schedule }: SingleTrial, { hit }: Outcome, { hosts }: TrialChecker): string {
  assert(hit !== null && schedule.type === 'fault', 'only a fault leaves a request half done');
  const { service: server } = hosts.roleOf(hit.server);
  if (schedule.fault === 'stub-error') return `${server} answers with 503`;
  if (schedule.fault === 'lost-answer') return `a response of ${server} gets lost`;
  return `${hosts.roleOf(hit.sender).service} crashes`;
}

/** The client's own call makes the request, and may repeat it. Its later requests never pass the gate. */
function* breakCall(
  { harness, roles }: Bench,
  calls: readonly PlannedCall[],
  trial: SingleTrial,
  fault: StepFault,
  at: StepName,
): Script<FirstRun | null> {
  const { case: given } = trial;
  const { start, quietUs } = given;
  // A journey repeats nothing, and all its requests of GraphQL have one target.
  const mayRepeat = !isJourney(calls.at(-1)?.op);
  let begun: { readonly run: TrialRun; readonly saved: SavedData; readonly sent: Request } | undefined;
  yield* walk(harness, calls, {
    *before(position, next) {
      if (isBefore(position, start)) return true;
      if (begun !== undefined) {
        const { http } = begun.sent;
        const isRepeat = next?.method === http?.method && next?.target === http?.target;
        return position.call === start.call && mayRepeat && isRepeat;
      }
      // A request that waits at the gate must not outlast its time limit.
      const saved = yield* prepare(harness, roles, { ...given, quietUs: next === null ? quietUs : 0 }, false);
      const run = new TrialRun(harness, roles);
      run.follow();
      harness.crashes.begin(trial);
      aimFault(harness, run, fault, at);
      harness.isInTrial = harness.needsLines;
      begun = { run, saved, sent: cases.requestOf(withOwnIds(given, harness), 0) };
      return true;
    },
  });
  if (begun === undefined) return null;
  const { run, saved } = begun;
  yield* run.settle(quietUs);
  harness.isInTrial = false;
  yield* waitForRecovery(harness, run, roles);
  return { outcome: run.outcome(saved.changes(run.answeredMs)), saved };
}

/** Ends early once something but a start-up has written after the fault, and the system has settled again. */
function* waitForRecovery(harness: TrialHarness, run: TrialRun, roles: Roles): Script {
  const { nowUs: fromUs, events } = harness;
  let hasWritten = false;
  while (run.hit !== null && harness.nowUs - fromUs < RECOVERY_US.most) {
    const steps = yield* harness.stepsDuring(MINUTE_US);
    const writes = steps.some(
      (step) =>
        run.ownerOf(step) === 'stray' &&
        step.root.kind !== 'boot' &&
        partsOf(step, roles).length > 0 &&
        !roles.routine.includes(step.name),
    );
    const isSpent =
      harness.nowUs - fromUs >= RECOVERY_US.least && harness.events - events > RECOVERY_EVENTS_MAX;
    if (isSpent || (hasWritten && !writes)) return;
    hasWritten ||= writes;
  }
}
