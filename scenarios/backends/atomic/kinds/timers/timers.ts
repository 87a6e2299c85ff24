/** Tests whether a timer or a scheduled job races with requests, or with itself on another replica. */
import { partsOf } from '../../../../../properties/backends/atomic/all-or-nothing.ts';
import { common, isAmong, isExternalService } from '../../../../../properties/backends/atomic/areas.ts';
import { doubledByTicks, fieldsOfReplicas } from '../../../../../properties/backends/atomic/doubled-ticks.ts';
import type { Shown } from '../../../../../properties/backends/atomic/findings.ts';
import {
  describeRace,
  describeTwoSteps,
  errorWords,
  unreadWords,
} from '../../../../../properties/backends/atomic/findings.ts';
import type { LeftOut } from '../../../../../properties/backends/atomic/left-out.ts';
import type { Outcome, Side } from '../../../../../properties/backends/atomic/outcome.ts';
import { causedSteps, stepsOfFirst } from '../../../../../properties/backends/atomic/outcome.ts';
import { isHarmful, type Race } from '../../../../../properties/backends/atomic/race.ts';
import type { Roles } from '../../../../../properties/backends/atomic/roles.ts';
import { areasIn, isWrite } from '../../../../../properties/backends/atomic/steps.ts';
import type { Row } from '../../../../../properties/backends/atomic/table.ts';
import type { Request } from '../../plan/trial.ts';
import { textsOf } from '../../requests/fields.ts';
import * as cases from '../../search/cases.ts';
import { holdsOf, type HeldRequest } from '../../search/holds.ts';
import type { Asking, TrialChecker, TrialKind, Verdict } from '../../search/kind.ts';
import * as pairs from '../../search/pairs.ts';
import { age } from '../../world/ticks.ts';
import { LATER, movesOfTicks } from './tick-moves.ts';
import {
  isJob,
  isTick,
  requestsOf,
  subjectsOfJobs,
  subjectsOfTimers,
  tickAt,
  tickSideOf,
  type JobTick,
  type Tick,
  type TimerCase,
} from './timer-cases.ts';

type TimerTrial = pairs.PairTrial<TimerCase>;

const FIRST_HOLDS = 4;
const UNSURE = {
  state: 'undecided',
  why: 'the runs cannot be compared: the tick did not come as planned, or repeats of one run leave different rows',
} as const;

export const timers: TrialKind<TimerTrial> = {
  id: 'timers',
  nameOf: ({ name }) => name,
  cost: 3,
  retries: true,

  list: (survey, leftOut) => [...subjectsOfTimers(survey, leftOut), ...subjectsOfJobs(survey, leftOut)],

  *trialsOf(given, { checker, progress, seen }) {
    const { roles } = checker;
    const side = tickSideOf(given);
    const plain = { kind: timers.id, case: given, isOnOne: false, repeat: 0 };
    const alone = yield { ...plain, schedule: pairs.ordered(side) };
    if (!alone.steps.some(({ owner }) => owner === side)) return null;
    const work = workIn(alone, side, roles);
    const hasRequest = requestsOf(given).length > 0;
    // The request itself may give the tick work.
    const mayGetWork = work.length === 0 && given.ageMs === 0 && hasRequest;
    const hasWork =
      work.length > 0 ||
      (mayGetWork && workIn(yield { ...plain, schedule: pairs.ordered(1, 0) }, side, roles).length > 0);
    // Two ticks do the same in each state in which one writes the same.
    const isWanted = hasWork && (hasRequest || cases.isNew(work.join(), seen));
    const trials = isWanted ? yield* trialsOfCase(plain, checker) : [];
    if (trials === null) return null;
    // Older data is only needed until the tick has work that matters.
    const isEnough = work.some(
      (area) => isExternalService(area) || isAmong(area, [...roles.read, ...roles.queues]),
    );
    for (const older of isEnough ? [...progress.left] : [])
      if (older !== given && older.start === given.start && older.parties[1] === given.parties[1])
        progress.left.delete(older);
    const isIdle = !isWanted && !progress.hasVerdict && progress.left.size === 1;
    if (isIdle)
      checker.leftOut.add({ subject: given.name, reason: 'the tick had no work, even after a year' });
    // A tick with one step is atomic.
    progress.hasVerdict ||= isIdle || (isWanted && trials.length === 0);
    return trials;
  },

  *beforeData({ case: given }, { harness }) {
    const tick = tickAt(given);
    // A scheduled job would run at once. So its own moves skip the time.
    if (!isJob(tick)) yield* age(harness, tick, harness.hosts.replicasOf(tick.host), given.ageMs ?? 0);
  },

  moves: (trial) => movesOfTicks(trial.case, trial.schedule),

  *verdict(trial, outcome, check) {
    if (trial.schedule.type === 'order') return yield* verdictOfOrder(trial, outcome, check);
    const found = yield* compare(trial, outcome, check);
    if (found === 'unsure') return UNSURE;
    if (found === null) return { state: 'passed' };
    const given = trial.case;
    const [a, b] = [0, 1].map((side) => shown(given.parties[side] as Tick | Request)) as [Shown, Shown];
    const tick = shown(tickAt(given)).text;
    const both =
      requestsOf(given).length === 0
        ? `Two replicas that run ${tick} at once`
        : `${requestsOf(given)[0]?.route} and ${tick} at once`;
    const what =
      found.differs === 'responses'
        ? 'give a response that neither order of the two gives'
        : 'leave data that neither order of the two leaves';
    const unread =
      found.differs === 'unread' ? ` ${unreadWords('that data', check.roles.unknownReaders)}` : '';
    const error = `give a server error. ${errorWords('The request', found.differs)}`;
    const own = {
      rule: timers.id,
      name: given.name,
      message: `${both} ${found.failed === undefined ? `${what}.${unread}` : error}`,
      nouns: given.parties.map((participant) =>
        isTick(participant) ? (isJob(participant) ? 'Job' : 'Tick') : undefined,
      ),
    };
    const onTwo = hostOf(given, 0) !== hostOf(given, 1);
    const words = { onTwo, users: 'none', queues: [], own } as const;
    return {
      state: 'found',
      described: describeRace([a, b], found, outcome, words),
      isHarmful: isHarmful(found),
      unread: found.unread?.join(),
    };
  },

  disturbanceOf: () => 'clock-jump',
  variantOf: pairs.variantOfPair,
  aimOf: pairs.aimOfPair,
  // The third participant is only a login.
  isAccepted: (given, settings) => settings.exceptsSubject(given.name, requestsOf(given)),
};

function hostOf({ parties }: TimerCase, side: Side): number | undefined {
  const participant = parties[side] as Tick | Request;
  return isTick(participant) ? participant.host : participant.http?.host;
}

function shown(participant: Tick | Request): Shown {
  return isTick(participant)
    ? {
        route: participant.name,
        call: participant.name,
        text: `a ${isJob(participant) ? 'run' : 'tick'} of the ${participant.name}`,
      }
    : cases.shown(participant);
}

/* The schedules. */

/** The areas that a tick has changed. A mail counts as an outside service. */
function workIn({ steps, changes }: Outcome, side: Side, roles: Roles): readonly string[] {
  const parts = steps.flatMap((step) => (step.owner === side ? partsOf(step, roles) : []));
  return [...new Set([...parts, ...(changes.some(({ kind }) => kind === 'mail') ? ['mail/'] : [])])].sort();
}

/** Null: the login of the request has expired. */
function* trialsOfCase(
  plain: Omit<TimerTrial, 'schedule'>,
  checker: TrialChecker,
): Asking<TimerTrial, readonly TimerTrial[] | null> {
  const given = plain.case;
  const isTwice = requestsOf(given).length === 0;
  const forwards = yield { ...plain, schedule: pairs.ordered(0, 1) };
  const backwards = isTwice ? forwards : yield { ...plain, schedule: pairs.ordered(1, 0) };
  const isDenied = ({ responses }: Outcome): boolean => /^40[13]$/.test(responses[1]?.status ?? '');
  if (isDenied(forwards) && isDenied(backwards)) return null;
  const ofTick = stepsOfFirst(forwards, 0);
  const ofOther = isTwice ? ofTick : stepsOfFirst(backwards, 1);
  // Here the queue that a tick empties is data, too.
  const roles = { ...checker.roles, queues: [], read: areasIn([...ofTick, ...ofOther], 'reads') };
  const swapped = {
    ...given,
    parties: [...given.parties.slice(0, 2).toReversed(), ...given.parties.slice(2)],
  };
  const ofTickHeld = holdsOf(ofTick, ofOther, roles, !ofTick.some(isWrite)).filter(
    ({ meetsData }, i) => meetsData || i === 0,
  );
  const ofOtherHeld = isTwice
    ? []
    : holdsOf(ofOther, ofTick, roles, false).filter(({ meetsData }) => meetsData);
  const serial: TimerTrial = { ...plain, schedule: pairs.ordered(0, 1) };
  const isDoubled = isTwice && (yield* doubledIn(serial, forwards, checker)).length > 0;
  const held = (own: TimerCase, holds: readonly HeldRequest[]): readonly TimerTrial[] =>
    holds.map(({ hold }) => ({ ...plain, case: own, schedule: pairs.overlap(hold) }));
  // Each participant gets its first holds before the other gets its later ones.
  return [
    ...(isDoubled ? [serial] : []),
    ...held(given, ofTickHeld).toSpliced(FIRST_HOLDS, 0, ...held(swapped, ofOtherHeld)),
  ];
}

/* The references. */

function* compare(
  trial: TimerTrial,
  outcome: Outcome,
  checker: TrialChecker,
): Asking<TimerTrial, Race | 'unsure' | null> {
  const given = trial.case;
  const isTwice = requestsOf(given).length === 0;
  const isLate = ({ responses }: Outcome): boolean =>
    responses.some((response) => response?.status === 'ticked' && response.body === LATER);
  if (outcome.hit === null || isLate(outcome)) return 'unsure';
  const ofTwo = (run: Outcome): Outcome => ({ ...run, responses: run.responses.slice(0, 2) });
  // A tick reads data, too.
  const read = [
    ...checker.roles.read,
    ...areasIn(causedSteps(outcome), 'reads').filter((area) => !checker.roles.queues.includes(area)),
  ];
  const facts = {
    ...pairs.plainFacts(checker),
    roles: { ...checker.roles, read },
    requests: textsOf(requestsOf(given)),
    onLeftOut: (leftOut: LeftOut) => checker.leftOut.add(leftOut),
  };
  if (isTwice) {
    const orders = [
      yield { ...trial, schedule: pairs.ordered(0, 1) },
      yield { ...trial, schedule: pairs.ordered(1, 0) },
    ];
    const signed = fieldsOfReplicas(orders);
    facts.isExcepted = (name) => signed.includes(name) || checker.settings.exceptsData(name);
  }
  const runs = [outcome];
  const found = yield* pairs.compareWithOrders<TimerTrial>(
    ofTwo(outcome),
    facts,
    function* (schedule, repeat) {
      const reference = yield { ...trial, repeat, ...(schedule !== null && { schedule }) };
      runs.push(reference);
      return ofTwo(reference);
    },
  );
  const tick = tickAt(given);
  // A timer that is late still ticks after the request. But a job then overlaps it.
  const hasLateOrder = !isTwice && runs.some(isLate) && (found !== null || isJob(tick));
  const hasOtherJob =
    found !== null && isJob(tick) && runs.some((run) => hasJobBehind(run, tick, checker.roles));
  return hasLateOrder || hasOtherJob ? 'unsure' : found;
}

/**
 * Whether another scheduled job has waited for the same worker, and has written data that the request uses.
 * The request may then come between the two, as it does in neither order.
 */
function hasJobBehind({ steps }: Outcome, { names, others }: JobTick, roles: Roles): boolean {
  const indexOf = (wanted: string | undefined): number => steps.findIndex(({ name }) => name === wanted);
  const start = indexOf(names[0]);
  const ofRequest = steps.filter(({ root }) => root.kind === 'call');
  const used = [...areasIn(ofRequest, 'reads'), ...areasIn(ofRequest, 'writes')].filter(
    (area) => !roles.queues.includes(area),
  );
  return (
    others.some((name) => indexOf(name) > start) &&
    steps.slice(start).some(({ owner, commits }) => owner === 'stray' && common(commits, used).length > 0)
  );
}

/** @param both two ticks, one after the other */
function* doubledIn(
  trial: TimerTrial,
  both: Outcome,
  { roles, settings }: TrialChecker,
): Asking<TimerTrial, readonly Row[]> {
  if (both.responses[1]?.body === LATER) return [];
  return doubledByTicks(both, yield { ...trial, schedule: pairs.ordered(0) }, roles, settings.exceptsData);
}

function* verdictOfOrder(
  trial: TimerTrial,
  outcome: Outcome,
  checker: TrialChecker,
): Asking<TimerTrial, Verdict> {
  const given = trial.case;
  const rows = requestsOf(given).length === 0 ? yield* doubledIn(trial, outcome, checker) : [];
  if (rows.length === 0) return { state: 'passed' };
  const areas = rows.map(({ area }) => area);
  const [first, other] = [0, 1].map((side) =>
    outcome.steps.find(({ owner, writes }) => owner === side && common(writes, areas).length > 0),
  );
  const { name } = tickAt(given);
  const text = `a tick of the ${name}`;
  const described = describeTwoSteps({
    rule: timers.id,
    name: given.name,
    route: name,
    message: `Each replica runs the ${name} for one due time, and each does the same work.`,
    cause: () => 'Fails with two replicas, even if their ticks do not overlap. Passes with one.',
    requests: [
      { name: 'A', noun: 'Tick', remark: '', text },
      { name: 'B', noun: 'Tick', remark: 'on another replica', text },
    ],
    steps:
      first === undefined || other === undefined
        ? []
        : [
            ['A writes', first],
            ['Then B writes', other],
          ],
    place: name.split(' ')[1],
    outcome,
    runs: ['A then B', 'A alone'],
    rows,
  });
  return { state: 'found', described, isHarmful: false };
}
