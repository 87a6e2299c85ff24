/** The basic race test: two overlapping requests must have the effect of one of their serial orders. */
import { common } from '../../../../../properties/backends/atomic/areas.ts';
import { isOfTicks } from '../../../../../properties/backends/atomic/doubled-ticks.ts';
import { dataOfRace, describeRace, nameOfPair } from '../../../../../properties/backends/atomic/findings.ts';
import type { LeftOut } from '../../../../../properties/backends/atomic/left-out.ts';
import { Runs } from '../../../../../properties/backends/atomic/noise.ts';
import {
  causedSteps,
  hasSucceeded,
  nameIn,
  responseIn,
  stepsOfFirst,
  type Outcome,
  type Side,
} from '../../../../../properties/backends/atomic/outcome.ts';
import { stepAt } from '../../../../../properties/backends/atomic/own-work.ts';
import type { Order, Race, RaceFacts } from '../../../../../properties/backends/atomic/race.ts';
import {
  A_THEN_B,
  B_THEN_A,
  fitsOrder,
  isHarmful,
  weightOf,
} from '../../../../../properties/backends/atomic/race.ts';
import { racingSteps } from '../../../../../properties/backends/atomic/racing-steps.ts';
import type { Roles } from '../../../../../properties/backends/atomic/roles.ts';
import {
  isWrite,
  namesOfSteps,
  withAll,
  type Step,
} from '../../../../../properties/backends/atomic/steps.ts';
import { heartbeat } from '../../../../../sim/heartbeat.ts';
import type { LeftOutLog } from '../../plan/caps.ts';
import type { Settings } from '../../plan/options.ts';
import type { Case, Hold, Request, Trial } from '../../plan/trial.ts';
import {
  asksAgain,
  fieldsOf,
  putsSameTarget,
  formatHttpRequest,
  textsOf,
  unknownHeadersOf,
  usersOf,
} from '../../requests/fields.ts';
import { mayWrite, type Operation, type Survey } from '../../requests/operations.ts';
import {
  distanceOf,
  PARTNER_NUMBER,
  partnersOfOtherOperation,
  partnersOfSameOperation,
  renewed,
} from '../../requests/partners.ts';
import { hasTokenOfLogin } from '../../requests/users.ts';
import * as cases from '../../search/cases.ts';
import { holdsOf } from '../../search/holds.ts';
import type { Asking, Checked, TrialChecker, Listed, Loss, Search, TrialKind } from '../../search/kind.ts';
import {
  aimOfPair,
  compareWithOrders,
  hasTwoReplicas,
  movesOfRequests,
  ordered,
  overlap,
  placed,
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
  /** As in `Operation`, of both requests. */
  readonly unique?: readonly string[];
  readonly constants?: readonly string[];
  /** As in `RaceFacts`. */
  readonly isEnding?: true;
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

/** The first pass looks at so many cases, and holds a request of a likely pair at so many steps. */
const FIRST_CASES_MAX = 4;
const FIRST_HOLDS_MAX = 2;
/** A case has two orders, and a few holds on one replica and on two. */
const TRIALS_PER_CASE = 5;
const LOSES = { type: 'order', order: { sides: [0] }, loses: true } as const;

type RaceTrial = PairTrial<PairCase>;

/** By the case of a trial that holds B: the case from which it was swapped. The two share their orders. */
const unswappedCases = new WeakMap<PairCase, PairCase>();

export const race: TrialKind<RaceTrial> = {
  id: 'race',
  nameOf: (given) => nameOfPair(cases.requestOf(given, 0).route, cases.requestOf(given, 1).route),

  list(survey, leftOut) {
    const operations = survey.operations.filter(
      (operation) => operation.samples.length > 0 || mayWrite(operation),
    );
    return operations.flatMap((operation, i) =>
      operations.slice(i).flatMap((other) => {
        const hasSample = operation.samples.length + other.samples.length > 0;
        const conflict = hasSample ? conflictOf(operation, other, survey) : null;
        return conflict === null ? [] : listed(operation, other, conflict, survey, leftOut);
      }),
    );
  },

  caseAfter: ({ given, later }) => (later.some(isWrite) ? given : null),
  trialsOf: (given, search) =>
    given.loss === undefined ? trialsOfPair(given, search) : trialsAfterLoss(given, search),

  check(trial, search) {
    const given = unswappedCases.get(trial.case);
    return given === undefined
      ? check(trial, search, search.subject.depth === 'best')
      : asUnswapped(check(trial, search, false), given);
  },

  moves: movesOfRequests,

  *verdict(trial, outcome, checker) {
    const given = trial.case;
    const found = yield* compare(trial, outcome, yield* factsOf(trial, checker), checker);
    if (found === 'unsure') return UNSURE;
    if (found === null)
      return given.loss === undefined
        ? cases.passedIfWorking(given, yield inOrder(trial, A_THEN_B, checker))
        : { state: 'passed' };
    const requests = [
      cases.shown(cases.requestOf(given, 0)),
      cases.shown(cases.requestOf(given, 1)),
    ] as const;
    const onTwo = !trial.isOnOne && hasTwoReplicas(given, checker.hosts);
    const facts = {
      onTwo,
      users: usersOf(cases.requestOf(given, 0), cases.requestOf(given, 1)),
      queues: checker.roles.queues,
      unknownReaders: checker.roles.unknownReaders,
    };
    const plain = describeRace(requests, found, cases.afterWinner(outcome), {
      ...facts,
      hasLost: given.loss !== undefined,
    });
    // The database has stopped the loser already, and a fix is tried with two requests.
    const hasFixes = found.failed === undefined && given.loss === undefined;
    return {
      state: 'found',
      described: hasFixes ? withFixes(plain, found, outcome, given.constants ?? [], checker) : plain,
      isHarmful: isHarmful(found),
    };
  },

  variantOf: variantOfPair,
  aimOf: aimOfPair,
};

/* The cases. */

function listed(
  operation: Operation,
  other: Operation,
  conflict: Conflict,
  survey: Survey,
  leftOut: LeftOutLog,
): Listed<PairCase> {
  const { operations } = survey;
  const name = nameOfPair(operation.name, other.name);
  const unique = [...new Set([...operation.unique, ...other.unique])];
  const constants = withAll(operation.constants ?? [], other.constants ?? []);
  const checkedLogs = common(operation.hazards, other.hazards).filter(
    (area) => !survey.roles.read.includes(area),
  );
  const casesOf = (own: Operation, partner: Operation): readonly Candidate[] =>
    own.samples.flatMap((sample, nth) => {
      const partners =
        own === partner
          ? partnersOfSameOperation(sample, own, operations)
          : partnersOfOtherOperation(sample, own, partner, operations);
      const isEnding =
        own === partner && (own.removes === 'only' || hasTokenOfLogin(sample.request, operations));
      return leftOut.take('partners', name, partners).map((request, rank) => ({
        given: {
          ...cases.caseOf(sample, [request], [own, partner], survey),
          ...(checkedLogs.length > 0 && { checkedLogs }),
          ...(unique.length > 0 && { unique }),
          ...(constants.length > 0 && { constants }),
          ...(isEnding && { isEnding }),
        },
        rank,
        isOfFirstSample: nth === 0,
        distance: own === partner ? 0 : distanceOf(sample.request, request, partner),
      }));
    });
  const [first, second] = conflict.checker === other ? [other, operation] : [operation, other];
  const all =
    operation === other
      ? [...casesOf(operation, operation)]
      : [...casesOf(first, second), ...casesOf(second, first)];
  all.sort((a, b) => a.distance - b.distance || a.rank - b.rank);
  // The first samples come early in the walk, so a world that needs only them can skip the rest of it.
  const early = all.filter(({ isOfFirstSample }) => isOfFirstSample).slice(0, FIRST_CASES_MAX);
  heartbeat();
  return cases.listed(
    name,
    all.map(({ given }) => given),
    {
      isUrgent: false,
      firstCases: early.map(({ given }) => given),
      usesMemory: operation.usesMemory || other.usesMemory,
      rank: conflict.rank,
      depth: conflict.isLikely ? 'case' : 'best',
      events: operation.events + other.events,
      trialsPerCase: TRIALS_PER_CASE,
      ...(operation !== other && { statements: conflict.statements }),
    },
  );
}

/* The schedules. */

function* trialsOfPair(
  given: PairCase,
  search: Search<RaceTrial>,
): Asking<RaceTrial, readonly RaceTrial[] | null> {
  const { subject, checker, seen } = search;
  const plain = {
    kind: race.id,
    case: given,
    isOnOne: subject.usesMemory,
    repeat: 0,
    isQuick: checker.isRestoring,
  };
  const forwards = yield inOrder(plain, A_THEN_B, checker);
  if (cases.breaksSerials(given, forwards))
    return yield* trialsOfPair({ ...given, hasShortSerials: true }, search);
  if (!cases.isAsExpected(given, forwards)) return null;
  if (subject.depth === 'best' && acts(forwards, 1))
    return trialsWith(given, overlapsOf(given, 0, [forwards], search));
  const backwards = yield inOrder(plain, B_THEN_A, checker);
  const orders = [forwards, backwards];
  if (
    !orders.some((order) => acts(order, 1)) ||
    !cases.isNew(patternOf(given, orders, checker.settings), seen)
  )
    return [];
  const ofA = trialsWith(given, overlapsOf(given, 0, orders, search));
  const isCopy = JSON.stringify(given.parties[0]) === JSON.stringify(given.parties[1]);
  if (isCopy || !acts(backwards, 1) || subject.depth === 'best') return ofA;
  // A finding calls the held request A.
  const ofB = trialsWith(swapped(given, backwards), overlapsOf(given, 1, orders, search));
  return ofA.toSpliced(Math.ceil(checker.leftOut.most('trials') / 2), 0, ...ofB);
}

/** A is held again at each step after its loss. The orders then follow the winner, so A must fit there. */
function* trialsAfterLoss(
  given: PairCase,
  { checker, progress }: Search<RaceTrial>,
): Asking<RaceTrial, readonly RaceTrial[]> {
  const plain = { kind: race.id, case: given, isOnOne: false, repeat: 0 };
  const lost = yield { ...plain, schedule: LOSES };
  const serial = yield { ...plain, schedule: ordered(0) };
  const others = (yield { ...plain, schedule: ordered(1, 0) }).steps.filter(({ owner }) => owner === 1);
  const onlyA = (outcome: Outcome): Outcome => ({ ...outcome, responses: outcome.responses.slice(0, 1) });
  progress.hasVerdict = true;
  if (!fitsOrder(onlyA(lost), onlyA(serial), { ...(yield* factsOf(plain, checker)), ignoresUnread: true })) {
    checker.leftOut.add({
      subject: race.nameOf(given),
      reason:
        'the request that loses the race does not behave as if it came second, so it was not raced against a third one',
    });
    return [];
  }
  const holds = holdsOf(causedSteps(cases.afterWinner(lost)), others, rolesOf(given, checker), false);
  return trialsWith(
    given,
    holds.flatMap(({ hold, meetsData }) => (meetsData ? [{ hold, isOnOne: false }] : [])),
  );
}

function trialsWith(given: PairCase, overlaps: readonly Overlap[]): readonly RaceTrial[] {
  return overlaps.map(({ hold, isOnOne }) => ({
    kind: race.id,
    case: given,
    schedule: overlap(hold),
    isOnOne,
    repeat: 0,
  }));
}

/** @param orders A then B, and perhaps B then A. The most promising overlap comes first */
function overlapsOf(
  given: PairCase,
  first: Side,
  orders: readonly Outcome[],
  search: Search<RaceTrial>,
): readonly Overlap[] {
  const { hosts, settings } = search.checker;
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
  const holds = holdsOf(own, others, rolesOf(given, search.checker), isAnywhere);
  const hasTwo = hasTwoReplicas(given, hosts);
  const mayShareMemory = isAnywhere || (first === 0 && held.route === cases.requestOf(given, 1).route);
  const onData = holds.flatMap(({ hold, meetsData }) => (meetsData ? [{ hold, isOnOne: !hasTwo }] : []));
  const onMemory = holds.flatMap(({ hold, meetsData }) => {
    if (meetsData && !hasTwo) return [];
    // A race in the memory of one replica hardly depends on the arguments, unless the data does, too.
    const isNeeded =
      usesMemory ||
      ((meetsData || mayShareMemory) && cases.isNew(JSON.stringify([held.route, hold]), search.seen));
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

/** @param triesOneOrder most pairs commute, so the other order is seldom needed */
function* check(
  trial: RaceTrial,
  { subject, checker, progress }: Search<RaceTrial>,
  triesOneOrder: boolean,
): Asking<Trial, Checked<RaceTrial>> {
  const wantsWarning = subject.depth === 'all' && progress.suspects.length === 0;
  const onLeftOut = (leftOut: LeftOut): void => checker.leftOut.add(leftOut);
  const facts = { ...(yield* factsOf(trial, checker)), ignoresUnread: !wantsWarning, onLeftOut };
  let own = { ...trial, isQuick: checker.isRestoring };
  let outcome = yield own;
  const fits = triesOneOrder && fitsOrder(outcome, yield inOrder(own, A_THEN_B, checker), facts);
  let found = fits ? null : yield* compare(own, outcome, facts, checker);
  // A quick trial does not wait for the jobs that only write logs.
  if (own.isQuick && typeof found === 'object' && found?.differs === 'unread') {
    own = { ...trial, isQuick: false };
    outcome = yield own;
    found = yield* compare(own, outcome, facts, checker);
  }
  // A trial says nothing if its requests have not overlapped, or if both were turned away.
  const hasOverlapped = outcome.hit !== null || aimOfPair(trial.schedule) === null;
  const isRefused = outcome.responses.slice(0, 2).every((response) => response?.result === 'refused');
  if (found === 'unsure' || (found === null && (!hasOverlapped || isRefused))) return 'undecided';
  if (subject.depth === 'all' && !fits && (found === null || !isHarmful(found)))
    progress.losses.push(...(yield* lossesIn(own, outcome, checker)));
  if (
    found === null ||
    isOfTicks(found, outcome) ||
    !(isHarmful(found) || wantsWarning || found.differs === 'error')
  )
    return 'passed';
  if (yield* goesWrongAlone(trial.case, outcome, found, checker)) return 'passed';
  const steps = racingSteps(cases.afterWinner(outcome), found.orders, checker.roles.queues);
  const mistake = namesOfSteps(steps ?? []).join();
  return {
    trial,
    isHarmful: isHarmful(found),
    weight: weightOf(found),
    mistake,
    unread: found.unread?.join(),
    data: dataOfRace(found, steps),
  };
}

/** B has ended while A was held, and A has then made a step more often than in each order. */
function* lossesIn(
  trial: RaceTrial,
  { steps, hit, hitUntilUs }: Outcome,
  checker: TrialChecker,
): Asking<RaceTrial, readonly Loss[]> {
  const { case: given, schedule } = trial;
  const loss = aimOfPair(schedule);
  const own = steps.filter(({ owner }) => owner === 0);
  const hasWon = steps.every(({ owner, answeredUs }) => owner !== 1 || answeredUs <= hitUntilUs);
  if (loss === null || hit === null || !hasWon || given.loss !== undefined) return [];
  const orders = [yield inOrder(trial, A_THEN_B, checker), yield inOrder(trial, B_THEN_A, checker)];
  const isUnseen = (step: Step): boolean =>
    orders.every(
      (order) =>
        stepAt(
          order.steps.filter(({ owner }) => owner === 0),
          nameIn(own, step),
        ) === undefined,
    );
  const later = own.filter(({ takenUs }) => takenUs >= hitUntilUs);
  if (!later.some((step) => step.facts.isControl !== true && isUnseen(step))) return [];
  const third = renewed(cases.requestOf(given, 1), { unique: given.unique ?? [] }, PARTNER_NUMBER - 1);
  const parties = [cases.requestOf(given, 0), third, placed(trial, 1, checker.hosts)];
  return [{ given: { ...given, parties, loss }, steps: own, later }];
}

function acts(outcome: Outcome, side: Side): boolean {
  return (
    responseIn(outcome, side).result === 'succeeded' ||
    outcome.steps.some(({ owner, commits }) => owner === side && commits.length > 0)
  );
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
  const own = { ...given, parties: given.parties.toReversed(), expected: { status, writes } };
  unswappedCases.set(own, given);
  return own;
}

/** Asks for the trials of a swapped case as trials of the given one, so that the two share their orders. */
function* asUnswapped<Result>(asking: Asking<Trial, Result>, given: PairCase): Asking<Trial, Result> {
  const unswapped = (schedule: PairSchedule): PairSchedule =>
    schedule.type === 'order'
      ? { ...schedule, order: { ...schedule.order, sides: schedule.order.sides.map((side) => 1 - side) } }
      : { ...schedule, first: 1 - schedule.first };
  let next = asking.next();
  while (next.done !== true) {
    const trial = next.value;
    const isOfPair = trial.kind === race.id;
    const outcome = yield isOfPair
      ? { ...trial, case: given, schedule: unswapped(trial.schedule as PairSchedule) }
      : trial;
    next = asking.next(isOfPair ? withSidesSwapped(outcome) : outcome);
  }
  return next.value;
}

/* The references. */

/** A search on restored data uses one run of each order for both placements. */
function inOrder(trial: Omit<PairTrial, 'schedule'>, order: Order, { hosts }: TrialChecker): PairTrial {
  const isOnOne = trial.isQuick === true ? false : trial.isOnOne && hasTwoReplicas(trial.case, hosts);
  return { ...trial, isOnOne, schedule: { type: 'order', order } };
}

function* compare(
  trial: RaceTrial,
  outcome: Outcome,
  facts: RaceFacts,
  checker: TrialChecker,
): Asking<RaceTrial, Race | 'unsure' | null> {
  const ofTwo = (run: Outcome): Outcome => ({ ...run, responses: run.responses.slice(0, 2) });
  // Without both requests, the rule would expect no change at all. But a winner has made one.
  if (trial.case.loss !== undefined && !hasSucceeded(outcome, 0) && !hasSucceeded(outcome, 1))
    return 'unsure';
  return yield* compareWithOrders<RaceTrial>(ofTwo(outcome), facts, function* (schedule, repeat) {
    return ofTwo(
      yield schedule === null ? { ...trial, repeat } : inOrder({ ...trial, repeat }, schedule.order, checker),
    );
  });
}

function rolesOf({ checkedLogs = [] }: PairCase, { roles }: TrialChecker): Roles {
  return { ...roles, read: [...roles.read, ...checkedLogs] };
}

function* factsOf(trial: Omit<RaceTrial, 'schedule'>, checker: TrialChecker): Asking<RaceTrial, RaceFacts> {
  const given = trial.case;
  const a = cases.requestOf(given, 0);
  const b = cases.requestOf(given, 1);
  const { isEnding = false, hasJobs } = given;
  // A header of unknown meaning may name a user.
  const mayBeOne =
    usersOf(a, b) === 'none' ? isEnding || unknownHeadersOf(a).length > 0 : usersOf(a, b) === 'one';
  const lost = given.loss === undefined ? undefined : yield { ...trial, schedule: LOSES };
  return {
    ...plainFacts(checker),
    roles: rolesOf(given, checker),
    requests: textsOf(given.parties),
    isIdempotent: asksAgain(a, b),
    isRepeat: mayBeOne && formatHttpRequest(a) === formatHttpRequest(b),
    isOverwrite: putsSameTarget(a, b),
    isEnding,
    hasJobs,
    onTrial: lost && namesOfSteps(lost.steps),
  };
}
