/** Two requests at once must do what they do one after the other, in some order. */
import { common } from '../../../../../properties/atomic/areas.ts';
import { isOfTicks } from '../../../../../properties/atomic/doubled-ticks.ts';
import { describeRace, nameOfPair } from '../../../../../properties/atomic/findings.ts';
import type { LeftOut } from '../../../../../properties/atomic/left-out.ts';
import { Runs } from '../../../../../properties/atomic/noise.ts';
import type { Outcome, Side } from '../../../../../properties/atomic/outcome.ts';
import { causedSteps, responseIn, stepsOfFirst } from '../../../../../properties/atomic/outcome.ts';
import { stepAt } from '../../../../../properties/atomic/own-work.ts';
import type { Order, Race, RaceFacts } from '../../../../../properties/atomic/race.ts';
import { A_THEN_B, B_THEN_A, fitsOrder, isHarmful } from '../../../../../properties/atomic/race.ts';
import type { Roles } from '../../../../../properties/atomic/roles.ts';
import { heartbeat } from '../../../../../sim/heartbeat.ts';
import type { Settings } from '../../plan/options.ts';
import type { Case, Hold, Request, Subject, Trial } from '../../plan/trial.ts';
import { keyOfTrial } from '../../plan/trial.ts';
import { asksAgain, fieldsOf, putsSameTarget, textOf, textsOf, usersOf } from '../../requests/fields.ts';
import { callOf, mayWrite, type Operation, type Survey } from '../../requests/operations.ts';
import { distanceOf, partnersOfOtherOperation, partnersOfSameOperation } from '../../requests/partners.ts';
import * as cases from '../../search/cases.ts';
import { holdsOf } from '../../search/holds.ts';
import type { Asking, Judge, Listed, Progress, TrialKind } from '../../search/kind.ts';
import {
  aimOfPair,
  compareWithOrders,
  hasTwoReplicas,
  movesOfRequests,
  plainFacts,
  UNSURE,
  variantOfPair,
  type PairSchedule,
  type PairTrial,
} from '../../search/pairs.ts';
import { withSidesSwapped } from '../../world/trial-run.ts';
import { goesWrongAlone } from '../own-work.ts';
import { conflictOf, type Conflict } from './conflicts.ts';
import { withFixes } from './fix-candidates.ts';

interface PairCase extends Case<Request> {
  /** Logs that both requests check before they add to them. For this pair they are data. */
  readonly checkedLogs?: readonly string[];
}

interface Candidate {
  readonly given: PairCase;
  /** Its place among the partners of its sample. */
  readonly rank: number;
  readonly distance: number;
  readonly isOfFirstSample: boolean;
}

/** Where a trial holds a request, and whether both requests go to one replica. */
interface Overlap {
  readonly hold: Hold | null;
  readonly isOnOne: boolean;
}

/** The state of the search of one pair. */
interface Search {
  readonly subject: Subject<PairCase>;
  readonly judge: Judge;
  readonly progress: Progress<PairTrial>;
  /** The patterns of the earlier cases, and the holds that they have tried on one replica. */
  readonly seen: Set<string>;
}

/** The first pass looks at so many cases, and holds a request of a likely pair at so many steps. */
const FIRST_CASES_MAX = 4;
const FIRST_HOLDS_MAX = 2;
/** A case has two orders, and a few holds on one replica and on two. */
const TRIALS_PER_CASE = 5;

export const race: TrialKind<PairTrial> = {
  id: 'race',
  counter: 'atomic-pairs',

  list(survey, settings) {
    const operations = survey.operations.filter(
      (one) => !settings.exceptsRoute(one.name, callOf(one)) && (one.samples.length > 0 || mayWrite(one)),
    );
    return operations.flatMap((one, i) =>
      operations.slice(i).flatMap((other) => {
        const hasSample = one.samples.length + other.samples.length > 0;
        const conflict = hasSample ? conflictOf(one, other, survey) : null;
        if (conflict === null || settings.exceptsPair(one.name, other.name)) return [];
        return listed(one, other, conflict, survey);
      }),
    );
  },

  /** A pair ends at its first harmful suspect. That case is left, in case a fresh run clears the suspect. */
  *search(subject, judge, progress) {
    const search: Search = { subject, judge, progress, seen: new Set() };
    const isWhole = subject.depth === 'all';
    for (const given of subject.cases) {
      const isAsExpected = yield* searchCase(given, search);
      if (progress.suspects.some((one) => one.isHarmful) || (!isWhole && progress.hasVerdict)) break;
      if (isAsExpected) progress.left.delete(given);
    }
    if (!isWhole) progress.left.clear();
  },

  moves: movesOfRequests,

  *verdict(trial, outcome, judge) {
    const given = trial.case;
    const found = yield* compare(trial, outcome, factsOf(trial, judge), judge);
    if (found === 'unsure') return UNSURE;
    if (found === null) return cases.passedIfWorking(given, yield inOrder(trial, A_THEN_B, judge));
    const requests = [
      cases.shown(cases.requestOf(given, 0)),
      cases.shown(cases.requestOf(given, 1)),
    ] as const;
    const onTwo = !trial.isOnOne && hasTwoReplicas(given, judge.hosts);
    const facts = {
      onTwo,
      users: usersOf(cases.requestOf(given, 0), cases.requestOf(given, 1)),
      queues: judge.roles.queues,
      isDriver: cases.isDriver,
    };
    return {
      state: 'found',
      described: withFixes(describeRace(requests, found, outcome, facts), found, outcome, judge),
      isHarmful: isHarmful(found),
    };
  },

  variantOf: variantOfPair,
  namesOf: (trial) => cases.namesOfRequests(trial.case),
  aimOf: aimOfPair,

  isAccepted: ({ case: given }, settings) =>
    given.parties.some(({ route, call }) => settings.exceptsRoute(route, call)) ||
    settings.exceptsPair(cases.requestOf(given, 0).route, cases.requestOf(given, 1).route),
};

/* The cases. */

function listed(one: Operation, other: Operation, conflict: Conflict, survey: Survey): Listed<PairCase> {
  const { operations } = survey;
  const checkedLogs = common(one.hazards, other.hazards).filter((area) => !survey.roles.read.includes(area));
  const casesOf = (own: Operation, partner: Operation): readonly Candidate[] =>
    own.samples.flatMap((sample, nth) => {
      const partners =
        own === partner
          ? partnersOfSameOperation(sample, own, operations)
          : partnersOfOtherOperation(sample, own, partner, operations);
      return partners.map((request, rank) => ({
        given: {
          ...cases.caseOf(sample, [request], [own, partner], survey),
          ...(checkedLogs.length > 0 && { checkedLogs }),
        },
        rank,
        isOfFirstSample: nth === 0,
        distance: own === partner ? 0 : distanceOf(sample.request, request, partner),
      }));
    });
  const [first, second] = conflict.checker === other ? [other, one] : [one, other];
  const all = one === other ? [...casesOf(one, one)] : [...casesOf(first, second), ...casesOf(second, first)];
  all.sort((a, b) => a.distance - b.distance || a.rank - b.rank);
  // The first samples come early in the walk, so a world that needs only them can skip the rest of it.
  const early = all.filter(({ isOfFirstSample }) => isOfFirstSample).slice(0, FIRST_CASES_MAX);
  heartbeat();
  return {
    name: nameOfPair(one.name, other.name),
    cases: all.map(({ given }) => given),
    firstCases: early.map(({ given }) => given),
    usesMemory: one.usesMemory || other.usesMemory,
    rank: conflict.rank,
    depth: conflict.isLikely ? 'case' : 'best',
    events: one.events + other.events + cases.TRIAL_EVENTS,
    trialsPerCase: TRIALS_PER_CASE,
    ...(one !== other && { statements: conflict.statements }),
  };
}

/* The schedules. */

/** @returns false if the state is not the expected one */
function* searchCase(given: PairCase, search: Search): Asking<Trial, boolean> {
  const { subject, judge, seen } = search;
  const trial = {
    kind: race.id,
    case: given,
    isOnOne: subject.usesMemory,
    repeat: 0,
    isQuick: judge.isRestoring,
  };
  const forwards = yield inOrder(trial, A_THEN_B, judge);
  if (cases.breaksSerials(given, forwards))
    return yield* searchCase({ ...given, hasShortSerials: true }, search);
  if (!cases.isAsExpected(given, forwards)) return false;
  if (subject.depth === 'best' && acts(forwards, 1)) {
    for (const overlap of overlapsOf(given, 0, [forwards], search))
      yield* tryOverlap(given, 0, overlap, [forwards], search);
    return true;
  }
  const backwards = yield inOrder(trial, B_THEN_A, judge);
  const orders = [forwards, backwards];
  if (!orders.some((order) => acts(order, 1)) || !isNew(patternOf(given, orders, judge.settings), seen))
    return true;
  const isCopy = JSON.stringify(given.parties[0]) === JSON.stringify(given.parties[1]);
  const holdsOnlyA = isCopy || !acts(backwards, 1) || subject.depth === 'best';
  for (const first of holdsOnlyA ? [0] : [0, 1])
    for (const overlap of overlapsOf(given, first, orders, search))
      if (yield* tryOverlap(given, first, overlap, orders, search)) return true;
  return true;
}

/** @param orders A then B, and perhaps B then A. The most promising overlap comes first */
function overlapsOf(
  given: PairCase,
  first: Side,
  orders: readonly Outcome[],
  search: Search,
): readonly Overlap[] {
  const { hosts, settings } = search.judge;
  const { usesMemory, depth } = search.subject;
  const second = 1 - first;
  const held = cases.requestOf(given, first);
  const own = orders.flatMap((order, side) => (side === first ? stepsOfFirst(order, first) : []));
  const others = orders.flatMap((order, side) =>
    side === second
      ? stepsOfFirst(order, second)
      : causedSteps(order).filter(({ owner }) => owner === second),
  );
  const isAnywhere = usesMemory || settings.comparesBody(held) || (first === 0 && !given.expected.writes);
  const holds = holdsOf(own, others, rolesOf(given, search.judge), isAnywhere);
  const hasTwo = hasTwoReplicas(given, hosts);
  const mayShareMemory = isAnywhere || (first === 0 && held.route === cases.requestOf(given, 1).route);
  const onData = holds.flatMap(({ hold, meetsData }) => (meetsData ? [{ hold, isOnOne: !hasTwo }] : []));
  const onMemory = holds.flatMap(({ hold, meetsData }) => {
    if (meetsData && !hasTwo) return [];
    // A race in the memory of one replica hardly depends on the arguments, unless the data does, too.
    const isNeeded =
      usesMemory || ((meetsData || mayShareMemory) && isNew(JSON.stringify([held.route, hold]), search.seen));
    return isNeeded ? [{ hold, isOnOne: true }] : [];
  });
  const atOnce = { hold: null, isOnOne: true };
  if (depth === 'all')
    return [...onData, ...onMemory, ...(first === 0 && (usesMemory || holds.length === 0) ? [atOnce] : [])];
  // The first hold of a job is where a worker takes it. After the next one, the job of B can overtake it.
  const inJob = onData.filter(({ hold }) => stepAt(own, hold)?.owner === 'job').slice(1, 2);
  if (depth === 'case' && (onData.length > 0 || first > 0))
    return [...new Set([...onData.slice(0, FIRST_HOLDS_MAX), ...inJob])];
  return [onData[0] ?? onMemory[0] ?? atOnce];
}

/** @returns whether it has found a harmful suspect */
function* tryOverlap(
  given: PairCase,
  first: Side,
  { hold, isOnOne }: Overlap,
  orders: readonly Outcome[],
  { subject, judge, progress }: Search,
): Asking<Trial, boolean> {
  const [forwards, backwards] = orders;
  const isSwapped = first === 1 && backwards !== undefined;
  // A finding calls the held request A.
  const trial: PairTrial = {
    kind: race.id,
    case: isSwapped ? swapped(given, backwards) : given,
    schedule: { type: 'overlap', first: 0, hold },
    isOnOne,
    repeat: 0,
  };
  if (subject.cleared?.includes(keyOfTrial(trial)) === true) return false;
  const wantsWarning = subject.depth === 'all' && progress.suspects.length === 0;
  let together: Outcome | undefined;
  function* tryOnce(isQuick: boolean): Asking<PairTrial, Race | 'unsure' | null> {
    const own = { ...trial, isQuick };
    const outcome = yield own;
    together = outcome;
    // Most pairs commute, so the other order is seldom needed.
    const fits =
      backwards === undefined &&
      forwards !== undefined &&
      fitsOrder(outcome, forwards, { ...factsOf(own, judge), ignoresUnread: true });
    const onLeftOut = (one: LeftOut): unknown => progress.leftOut.set(one.text, one);
    const facts = { ...factsOf(own, judge), ignoresUnread: !wantsWarning, onLeftOut };
    const found = fits ? null : yield* compare(own, outcome, facts, judge);
    if (typeof found === 'object' && found !== null && isOfTicks(found, outcome)) return null;
    // A trial says nothing if its requests have not overlapped, or if both were turned away.
    const hasOverlapped = outcome.hit !== null || hold === null;
    return (
      found ?? (hasOverlapped && outcome.responses.some((one) => one?.result !== 'refused') ? null : 'unsure')
    );
  }
  const attempt = (isQuick: boolean): ReturnType<typeof tryOnce> =>
    isSwapped ? asUnswapped(tryOnce(isQuick), given) : tryOnce(isQuick);
  let found = yield* attempt(judge.isRestoring);
  const mayBeChance = found !== null && found !== 'unsure' && found.differs === 'unread';
  if (mayBeChance && judge.isRestoring) found = yield* attempt(false);
  if (found === 'unsure') return false;
  progress.hasVerdict = true;
  if (found === null || (!isHarmful(found) && !wantsWarning)) return false;
  if (together !== undefined && (yield* goesWrongAlone(trial.case, together, found, judge))) return false;
  progress.suspects.push({ trial, isHarmful: isHarmful(found), unread: found.unread?.join() });
  return isHarmful(found);
}

function acts(outcome: Outcome, side: Side): boolean {
  return (
    responseIn(outcome, side).result === 'succeeded' ||
    outcome.steps.some(({ owner, commits }) => owner === side && commits.length > 0)
  );
}

function isNew(key: string, seen: Set<string>): boolean {
  const { size } = seen;
  return seen.add(key).size > size;
}

/** Two cases race alike if the same arguments meet, and their orders take the same steps to the same end. */
function patternOf(given: PairCase, orders: readonly Outcome[], { exceptsData }: Settings): string {
  const ofB = [...fieldsOf(cases.requestOf(given, 1))];
  const meeting = [...fieldsOf(cases.requestOf(given, 0))].map(([name, value]) => [
    name,
    ofB.filter(([, other]) => String(other) === String(value)).map(([other]) => other),
  ]);
  const runs = new Runs([], exceptsData);
  const [first, second] = orders
    .map((outcome) => runs.add(outcome))
    .map((run) => runs.viewOf(run).canonical(run.items));
  const steps = orders.map((outcome) => [
    outcome.responses.map((response) => response?.status),
    causedSteps(outcome).map(({ name, hasResult }) => [name, hasResult]),
    outcome.changes.map(({ area }) => area),
  ]);
  return JSON.stringify([cases.requestOf(given, 0).route, meeting, steps, first === second]);
}

/** @param backwards the outcome of B, then A */
function swapped(given: PairCase, backwards: Outcome): PairCase {
  const writes = stepsOfFirst(backwards, 1).some(({ commits }) => commits.length > 0);
  const { status } = responseIn(backwards, 1);
  return { ...given, parties: given.parties.toReversed(), expected: { status, writes } };
}

/** Asks for the trials of a swapped case as trials of the given one, so that the two share their orders. */
function* asUnswapped<Result>(asking: Asking<PairTrial, Result>, given: PairCase): Asking<PairTrial, Result> {
  const unswapped = (schedule: PairSchedule): PairSchedule =>
    schedule.type === 'order'
      ? { ...schedule, order: { ...schedule.order, sides: schedule.order.sides.map((side) => 1 - side) } }
      : { ...schedule, first: 1 - schedule.first };
  let next = asking.next();
  while (next.done !== true) {
    const outcome = yield { ...next.value, case: given, schedule: unswapped(next.value.schedule) };
    next = asking.next(withSidesSwapped(outcome));
  }
  return next.value;
}

/* The references. */

/** A search on restored data uses one run of each order for both placements. */
function inOrder(trial: Omit<PairTrial, 'schedule'>, order: Order, { hosts }: Judge): PairTrial {
  const isOnOne = trial.isQuick === true ? false : trial.isOnOne && hasTwoReplicas(trial.case, hosts);
  return { ...trial, isOnOne, schedule: { type: 'order', order } };
}

function compare(
  trial: PairTrial,
  outcome: Outcome,
  facts: RaceFacts,
  judge: Judge,
): Asking<PairTrial, Race | 'unsure' | null> {
  return compareWithOrders(outcome, facts, function* (schedule, repeat) {
    return yield schedule === null
      ? { ...trial, repeat }
      : inOrder({ ...trial, repeat }, schedule.order, judge);
  });
}

function rolesOf({ checkedLogs = [] }: PairCase, { roles }: Judge): Roles {
  return { ...roles, read: [...roles.read, ...checkedLogs] };
}

function factsOf({ case: given }: PairTrial, judge: Judge): RaceFacts {
  const a = cases.requestOf(given, 0);
  const b = cases.requestOf(given, 1);
  return {
    ...plainFacts(judge),
    roles: rolesOf(given, judge),
    requests: textsOf([a, b]),
    isIdempotent: asksAgain(a, b),
    isRepeat: usersOf(a, b) === 'one' && textOf(a) === textOf(b),
    isOverwrite: putsSameTarget(a, b),
    hasJobs: given.hasJobs,
  };
}
