/** Tests whether a request races with work that it starts itself: jobs, callbacks and parallel branches. */
import { ascending } from 'd3-array';
import { common } from '../../../../properties/backends/atomic/areas.ts';
import {
  describeTwoSteps,
  nameOfPair,
  type Described,
} from '../../../../properties/backends/atomic/findings.ts';
import type { Outcome, OwnedStep, StepName } from '../../../../properties/backends/atomic/outcome.ts';
import { nameIn, responseIn } from '../../../../properties/backends/atomic/outcome.ts';
import {
  areInFlightAtOnce,
  isBeforeIn,
  checkOwnWork,
  laterRivalsOf,
  stepAt,
  withAllJobs,
} from '../../../../properties/backends/atomic/own-work.ts';
import type { Race } from '../../../../properties/backends/atomic/race.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import type { Row } from '../../../../properties/backends/atomic/table.ts';
import { wholeText } from '../../../../properties/programs/requests/requests.ts';
import type { Case, Request, Trial } from '../plan/trial.ts';
import { textsOf } from '../requests/fields.ts';
import * as cases from '../search/cases.ts';
import type { Asking, TrialChecker, TrialKind } from '../search/kind.ts';
import { UNSURE } from '../search/pairs.ts';
import { checkByVerdict } from '../search/search.ts';
import type { Script } from '../world/harness.ts';
import type { Bench, Move } from '../world/moves.ts';
import type { TrialRun } from '../world/trial-run.ts';
import { RANKS } from '../search/ranks.ts';

/**
 * A step is delayed on its way (`sent`), or the response before it is late (`hold`). Or so many `twins` with
 * its name are in flight at once, and their responses come in the order of their texts, or in the reverse
 * one.
 */
type Delay = { readonly step: StepName } & (
  | { readonly sent: StepName }
  | { readonly hold: StepName }
  | { readonly twins: number; readonly isReversed: boolean }
);

/**
 * The reference of a trial delays the `rival` instead, which is the step that has overtaken the slow one.
 * Without that, the two would come in either order by chance. Without `slow`, the request is undisturbed.
 */
interface Schedule {
  readonly slow?: Delay | undefined;
  readonly rival?: Delay | undefined;
  readonly isReference?: true;
}

type OwnTrial = Trial<Case<Request>, Schedule>;

/** Each trial lets several jobs and callbacks end. */
const COST = 3;
const REPEATS_MAX = 3;
/** A slow step must stay below usual timeouts and leases. */
const SLOW_US_MAX = 4_000_000;
/** Longer than the longest callback of a simulated program. */
const TWINS_APART_US = 15_000;
const MINUTE_US = 60_000_000;
/** Retries and sweeps get so long. */
const RETRY_MINUTES = 7;
const AROUND_MINUTE_US = 2_000_000;

const nameOf = (route: string): string => nameOfPair(route, 'its own work');

export const ownWork: TrialKind<OwnTrial> = {
  id: 'own-work',
  nameOf: (given) => nameOf(cases.requestOf(given, 0).route),
  cost: COST,
  retries: true,

  list: (survey) =>
    survey.operations.flatMap((operation) => {
      const { name, samples, traits, usesMemory, events } = operation;
      const own = samples.map((sample) => ({ ...cases.caseOf(sample, [], [operation], survey), ageMs: 0 }));
      const isWanted = traits?.hasOwnWork === true && own.length > 0;
      return isWanted
        ? cases.listed(nameOf(name), own, { rank: RANKS.ownWork, usesMemory, events, trialsPerCase: 2 })
        : [];
    }),

  *trialsOf(given, { checker, progress, seen }) {
    const plain = plainTrial(given);
    const whole = withAllJobs(yield plain, checker.roles);
    if (!cases.isAsExpected(given, whole)) return null;
    progress.hasVerdict = true;
    const delays = delaysIn(whole, checker).filter((slow) => cases.isNew(JSON.stringify(slow), seen));
    return delays.map((slow) => ({ ...plain, schedule: { slow } }));
  },

  *check({ case: given, schedule: { slow } }, { checker }) {
    const plain = plainTrial(given);
    const found = slow && (yield* tryDelay(plain, slow, withAllJobs(yield plain, checker.roles), checker));
    return found == null
      ? 'passed'
      : yield* checkByVerdict(ownWork, { ...found.trial, isQuick: false }, checker);
  },

  moves({ case: given, schedule, isQuick }) {
    const delay = schedule.isReference === true ? schedule.rival : schedule.slow;
    const send: Move = { type: 'send', side: 0, request: cases.requestOf(given, 0) };
    const end: readonly Move[] =
      isQuick === true ? [] : [{ type: 'settle' }, { type: 'script', script: awaitRetries }];
    if (delay === undefined) return [send, ...end];
    if ('sent' in delay)
      return [
        { type: 'script', script: (run, bench) => sendWithDelay(run, bench, given, delay.sent) },
        ...end,
      ];
    if ('twins' in delay)
      return [{ type: 'script', script: (run, bench) => sendWithTwins(run, bench, given, delay) }, ...end];
    const quiet: Move = {
      type: 'script',
      script: (run) => run.settle(given.quietUs, { maxUs: SLOW_US_MAX }),
    };
    return [
      { type: 'hold', at: delay.hold },
      send,
      { type: 'await-hold' },
      quiet,
      { type: 'release' },
      ...end,
    ];
  },

  *verdict(trial, outcome, check) {
    const rows = yield* rowsAtEnd(trial, outcome, check);
    if (rows === null) return UNSURE;
    const described =
      rows.length === 0 ? null : describe(trial, withAllJobs(outcome, check.roles), rows, check);
    if (described === null) return cases.passedIfWorking(trial.case, yield referenceOf(trial));
    return { state: 'found', described, isHarmful: true };
  },

  disturbanceOf: () => 'clock-jump',
  variantOf: ({ isReference }) => Number(isReference === true),
  aimOf: ({ slow }) => slow?.step ?? null,
};

/**
 * Whether a request of a pair spoils the same data without the other one, and its own work has overtaken it
 * in their run together, too.
 */
export function* goesWrongAlone(
  pair: Case<Request>,
  together: Outcome,
  { differing }: Race,
  checker: TrialChecker,
): Asking<Trial, boolean> {
  const areasOf = (rows: readonly Row[]): readonly string[] => rows.map(({ area }) => area);
  for (const [side, request] of pair.hasOwnWork === true ? pair.parties.entries() : []) {
    const plain = plainTrial({ ...pair, parties: [request] });
    const whole = withAllJobs(yield plain, checker.roles);
    const own = withAllJobs(together, checker.roles).steps.filter(
      ({ owner }) => owner === side || owner === 'job',
    );
    for (const slow of checker.leftOut.take(
      'trials',
      nameOf(request.route),
      delaysIn(whole, checker),
      COST,
    )) {
      const found = yield* tryDelay(plain, slow, whole, checker);
      const { slow: late, rival } = found?.trial.schedule ?? {};
      const hasOvertaken = isBeforeIn(own, rival?.step, late?.step);
      const isSameData =
        differing.length === 0 || common(areasOf(found?.rows ?? []), areasOf(differing)).length > 0;
      if (hasOvertaken && isSameData) return true;
    }
  }
  return false;
}

function plainTrial(given: Case<Request>): OwnTrial {
  return { kind: ownWork.id, case: given, schedule: {}, isOnOne: true, repeat: 0, isQuick: true };
}

function referenceOf(trial: OwnTrial): OwnTrial {
  return { ...trial, schedule: { rival: trial.schedule.rival, isReference: true } };
}

/* The schedules. */

/** The ways to delay each step whose data a later step meets. Commits come first. */
function delaysIn({ steps }: Outcome, { roles }: TrialChecker): readonly Delay[] {
  return steps
    .filter((step) => laterRivalsOf(step, steps, roles).length > 0)
    .toSorted((a, b) => Number(b.commits.length > 0) - Number(a.commits.length > 0))
    .flatMap((step) => delaysOf(step, steps));
}

function delaysOf(step: OwnedStep, steps: readonly OwnedStep[]): readonly Delay[] {
  const name = nameIn(steps, step);
  const twins = steps.filter(
    (other) => other.name === step.name && (other === step || areInFlightAtOnce(step, other)),
  );
  const ofTwins =
    twins.length > 1 && twins[0] === step ? [{ step: name, twins: twins.length, isReversed: true }] : [];
  // A callback cannot overtake a step that waits on the connection which both use.
  const before = steps
    .slice(0, steps.indexOf(step))
    .findLast(({ answeredUs, sender }) => sender === step.sender && answeredUs <= step.takenUs);
  return [
    ...ofTwins,
    ...(before?.owner === 0 && step.owner === 0 && before.to !== 'database'
      ? [{ step: name, hold: nameIn(steps, before) }]
      : []),
    ...(step.sent === undefined ? [] : [{ step: name, sent: step.sent }]),
  ];
}

/** @returns null unless a step overtakes the slow one, and other data remains at once */
function* tryDelay(
  plain: OwnTrial,
  slow: Delay,
  whole: Outcome,
  checker: TrialChecker,
): Asking<OwnTrial, { readonly trial: OwnTrial; readonly rows: readonly Row[] } | null> {
  const { steps } = withAllJobs(yield { ...plain, schedule: { slow } }, checker.roles);
  const step = stepAt(whole.steps, slow.step);
  const overtaker = (step === undefined ? [] : laterRivalsOf(step, whole.steps, checker.roles)).find(
    (candidate) => isBeforeIn(steps, nameIn(whole.steps, candidate), slow.step),
  );
  const rival =
    'twins' in slow ? { ...slow, isReversed: false } : overtaker && delaysOf(overtaker, whole.steps).at(-1);
  if (rival === undefined) return null;
  // A finding calls the step of the request slow.
  const schedule = step?.owner === 'job' ? { slow: rival, rival: slow } : { slow, rival };
  const trial = { ...plain, schedule };
  const rows = yield* rowsOf(trial, yield trial, checker);
  return rows === null || rows.length === 0 ? null : { trial, rows };
}

function* sendWithDelay(run: TrialRun, { harness }: Bench, given: Case<Request>, sent: StepName): Script {
  const isOver = (): boolean => harness.sends.delayed !== null;
  harness.sends.aim(sent);
  run.send(0, cases.requestOf(given, 0));
  yield* harness.until(() => isOver() || run.hasLatestEnded, MINUTE_US);
  yield* run.settle(given.quietUs, { isOver });
  if (isOver()) yield* run.settle(given.quietUs, { maxUs: SLOW_US_MAX });
  yield* run.releaseSend();
}

function* sendWithTwins(
  run: TrialRun,
  { harness }: Bench,
  given: Case<Request>,
  { step, twins, isReversed }: Extract<Delay, { twins: number }>,
): Script {
  const held: Step[] = [];
  let seen = 0;
  harness.listener = {
    answered(candidate) {
      seen += Number(candidate.name === step.name && run.isWork(candidate));
      if (candidate.name !== step.name || !run.isWork(candidate) || seen < step.nth || held.length === twins)
        return;
      held.push(candidate);
      harness.steering.delay(candidate.connection, true);
    },
  };
  run.send(0, cases.requestOf(given, 0));
  yield* run.settle(given.quietUs, { isOver: () => held.length === twins, maxUs: SLOW_US_MAX });
  harness.listener = {};
  const sorted = held.toSorted((a, b) => ascending(wholeText(a), wholeText(b)));
  run.hit = sorted[0] ?? null;
  for (const { connection } of isReversed ? sorted.toReversed() : sorted) {
    harness.steering.delay(connection, false);
    yield* harness.sleep(TWINS_APART_US);
  }
}

/**
 * Polls make idle minutes expensive. So most of each later minute is skipped, but not the moment of a cron
 * job.
 */
function* awaitRetries(_: TrialRun, { harness }: Bench): Script {
  const { isInTrial } = harness;
  harness.isInTrial = false;
  yield* harness.sleep(MINUTE_US + AROUND_MINUTE_US);
  for (let minute = 1; minute < RETRY_MINUTES; minute += 1) {
    const leftUs = MINUTE_US - (Math.floor(harness.wallMs * 1_000) % MINUTE_US) - AROUND_MINUTE_US;
    if (leftUs > 0 && !harness.hasOpenStep()) harness.steering.skipTime(leftUs);
    else yield* harness.sleep(Math.max(0, leftUs));
    yield* harness.sleep(2 * AROUND_MINUTE_US);
  }
  harness.isInTrial = isInTrial;
}

/* The references. */

/** Timers may change other data while retries get their time. So only what differs at once can count. */
function* rowsAtEnd(
  trial: OwnTrial,
  outcome: Outcome,
  checker: TrialChecker,
): Asking<OwnTrial, readonly Row[] | null> {
  const late = yield* rowsOf(trial, outcome, checker);
  if (late === null || late.length === 0) return late;
  const quick = { ...trial, isQuick: true };
  const early = yield* rowsOf(quick, yield quick, checker);
  return early && late.filter(({ data }) => early.some((row) => row.data === data));
}

/** Null: the runs cannot be compared. */
function* rowsOf(
  trial: OwnTrial,
  outcome: Outcome,
  { roles, settings }: TrialChecker,
): Asking<OwnTrial, readonly Row[] | null> {
  const reference = referenceOf(trial);
  const usual = withAllJobs(yield reference, roles);
  // A request that has failed may count as not made.
  if (responseIn(outcome, 0).result !== responseIn(usual, 0).result) return [];
  const facts = {
    roles,
    isExcepted: settings.exceptsData,
    requests: textsOf(trial.case.parties),
    needsRepeats: trial.isQuick === true,
  };
  const checking = checkOwnWork(withAllJobs(outcome, roles), usual, facts);
  let next = checking.next();
  while (next.done !== true)
    next = checking.next(
      yield* next.value === 'usual' ? repeatOf(reference, usual) : repeatOf(trial, outcome),
    );
  return next.value;
}

/** It is chance which replica takes a job or a callback, and one may be unable to overtake. */
function* repeatOf(trial: OwnTrial, first: Outcome): Asking<OwnTrial, Outcome> {
  const namesIn = ({ steps }: Outcome): string =>
    steps
      .flatMap(({ name, commits }) => (commits.length > 0 ? [name] : []))
      .sort()
      .join();
  for (let repeat = 1; ; repeat += 1) {
    const again = yield { ...trial, repeat };
    if (repeat === REPEATS_MAX || namesIn(again) === namesIn(first)) return again;
  }
}

/** Null: no step has overtaken the slow one. */
function describe(
  { case: given, schedule }: OwnTrial,
  outcome: Outcome,
  rows: readonly Row[],
  { roles, hosts }: TrialChecker,
): Described | null {
  const request = cases.requestOf(given, 0);
  const { steps } = outcome;
  const areTwins = schedule.slow?.step.name === schedule.rival?.step.name;
  const slow = stepAt(steps, (areTwins ? schedule.rival : schedule.slow)?.step);
  const rival = stepAt(steps, (areTwins ? schedule.slow : schedule.rival)?.step);
  if (slow === undefined || rival === undefined) return null;
  const replicas = hosts.replicasOf(request.http?.host ?? -1);
  const isCallback = steps.some(
    ({ server, takenUs }) => replicas.includes(server) && takenUs < rival.takenUs,
  );
  const work = rival.owner === 'job' ? 'job' : isCallback ? 'callback' : 'other branch';
  const earlier = steps.filter(
    ({ owner, sender, takenUs }) => owner === 0 && sender === slow.sender && takenUs < rival.takenUs,
  );
  const starter = {
    job:
      earlier.findLast(({ commits }) => common(commits, roles.queues).length > 0) ??
      earlier.findLast(({ commits }) => commits.length > 0),
    callback: earlier.findLast(({ to }) => to !== 'database'),
    'other branch': undefined,
  }[work];
  const writes = steps.filter((step) => step.owner === 0 && step.writes.length > 0);
  const neighbour =
    starter === undefined
      ? writes.find(({ takenUs }) => areTwins && takenUs > Math.max(slow.answeredUs, rival.answeredUs))
      : writes.findLast(({ takenUs }) => takenUs < starter.takenUs);
  const overtakes = [`Its ${work} comes first`, rival] as const;
  const late = ['Its own step comes late', slow] as const;
  return describeTwoSteps({
    rule: ownWork.id,
    name: nameOf(request.route),
    route: request.route,
    message: `${request.route} races with its own ${starter === undefined && rival.owner === 0 ? 'branches' : work}. If one step is slow, other data remains in the end.`,
    cause: (_, second) => `Fails when the step${second} is slow. Passes when it comes before the ${work}.`,
    requests: cases.shownAlone(request),
    ...(starter === undefined
      ? { steps: [overtakes, late] }
      : { steps: [[`It starts its ${work}`, starter], late], between: [overtakes] }),
    // A commit is often in a helper. But the call to the outside is, too.
    areApart: work !== 'callback',
    neighbour,
    outcome,
    runs: ['slow', 'in time'],
    rows,
  });
}
