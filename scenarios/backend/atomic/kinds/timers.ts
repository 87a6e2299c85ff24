/** A tick of a timer or a cron job races with requests, and with the tick of another replica. */
import { partsOf } from '../../../../properties/atomic/all-or-nothing.ts';
import { common, isAmong, isExternalService } from '../../../../properties/atomic/areas.ts';
import { doubledByTicks, fieldsOfReplicas } from '../../../../properties/atomic/doubled-ticks.ts';
import {
  describeRace,
  describeTwoSteps,
  nameOfPair,
  type Shown,
} from '../../../../properties/atomic/findings.ts';
import {
  causedSteps,
  type Outcome,
  type Response,
  type Side,
} from '../../../../properties/atomic/outcome.ts';
import { isHarmful, type Race } from '../../../../properties/atomic/race.ts';
import type { Roles } from '../../../../properties/atomic/roles.ts';
import { areasIn, isWrite, type Step } from '../../../../properties/atomic/steps.ts';
import type { Row } from '../../../../properties/atomic/table.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { Resent } from '../../services/resend.ts';
import * as cases from '../requests/cases.ts';
import type { Operation, Survey, Timer } from '../requests/operations.ts';
import { loginOf, withNewTokens } from '../requests/users.ts';
import { QUIET_US } from '../survey/pace.ts';
import { holdsOf, stepsOfFirst } from '../trials/holds.ts';
import * as pairs from '../trials/pairs.ts';
import { isBefore, keyOfPosition, keyOfTrial, type Case, type Request } from '../trial.ts';
import type { Script } from '../world/lab.ts';
import type { Bench, Move } from '../world/moves.ts';
import { linksOf } from '../world/starts.ts';
import * as ticks from '../world/ticks.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, MONTH_MS } from '../world/ticks.ts';
import { opOf, type TrialRun } from '../world/trial-run.ts';
import type { Asking, Judge, Listed, Progress, TrialKind, Verdict } from './kind.ts';

interface Tick extends ticks.Ticking, Pick<Timer, 'host' | 'names'> {
  /** `timer jobs.ts:12` */
  readonly name: string;
}

/** Its parties are two ticks, or a tick and a request. A third one is a login for that request. */
interface TimerCase extends Case<Tick | Request> {
  readonly name: string;
  /** As in `Login`. */
  readonly labels?: readonly string[];
}

type TimerTrial = pairs.PairTrial<TimerCase>;

const YEAR_MS = 366 * DAY_MS;
/** Most ticks act only on old rows. */
const AGES_MS = [0, HOUR_MS, DAY_MS, MONTH_MS, YEAR_MS].map((ms) => ms && ms + MINUTE_MS);
const DATES_AHEAD_MS_MAX = 20 * YEAR_MS;
/** After all pairs of requests. */
const RANK = 9;
const STATES_MAX = 4;
const HOLDS_MAX = 4;
/** A hold must stay below usual leases. */
const OVERTAKES_US = 900_000;
/** A held request waits so long for the time of a cron job. */
const LEAD_MS = 300;
const RESPONSE_MS_MAX = 2_000;
const LOGIN_US_MAX = 10_000_000;
/** The body of a tick that has missed the due time of the other party. */
const LATER = 'later';

export const timers: TrialKind<TimerTrial> = {
  id: 'timers',
  counter: 'atomic-pairs',

  list: (survey, settings) =>
    (survey.timers ?? [])
      .filter((timer) => usesData(timer, survey))
      .flatMap((timer, _, all) => {
        const tick = tickOf(timer, all);
        const operations = survey.operations.filter(
          (one) => one.samples.length > 0 && meets(timer, one, survey.roles),
        );
        return [
          ...withItself(tick, timer, survey),
          ...operations.map((one) => listed(timer, withRequests(tick, one, survey), survey)),
        ];
      })
      .filter(
        ({ name, cases: [first] }) =>
          !pairs.isExcepted(name, first === undefined ? [] : requestsOf(first), settings),
      ),

  *search(subject, judge, progress) {
    const seen = new Set<string>();
    for (const given of subject.cases) {
      if (!progress.left.has(given)) continue;
      const side = tickSideOf(given);
      const plain = { kind: timers.id, case: given, isOnOne: false, repeat: 0 };
      const alone = yield { ...plain, schedule: pairs.ordered(side) };
      const work = workIn(alone, side, judge.roles);
      // The request itself may give the tick work.
      const mayGetWork = work.length === 0 && given.ageMs === 0 && requestsOf(given).length > 0;
      const getsWork =
        mayGetWork && workIn(yield { ...plain, schedule: pairs.ordered(1, 0) }, side, judge.roles).length > 0;
      // Two ticks do the same in each state in which one writes the same.
      const isNew = (work.length > 0 || getsWork) && (requestsOf(given).length > 0 || !seen.has(work.join()));
      seen.add(work.join());
      const hasTicked = alone.steps.some(({ owner }) => owner === side);
      if (!hasTicked || (isNew && !(yield* tryCase(plain, subject.cleared ?? [], judge, progress)))) continue;
      if (progress.suspects.some((one) => one.isHarmful)) return;
      progress.left.delete(given);
      const isEnough = work.some(
        (area) => isExternalService(area) || isAmong(area, [...judge.roles.read, ...judge.roles.queues]),
      );
      for (const older of isEnough ? [...progress.left] : [])
        if (older.start === given.start && older.parties[1] === given.parties[1]) progress.left.delete(older);
    }
    if (progress.left.size > 0 || progress.hasVerdict || subject.cases.length === 0) return;
    progress.hasVerdict = true;
    const text = `${subject.name}: the tick had no work, even after a year`;
    progress.leftOut.set(text, { text, isGuess: false });
  },

  *beforeData({ case: given }, { lab }) {
    const tick = tickAt(given);
    yield* ticks.age(lab, tick, lab.hosts.replicasOf(tick.host), given.ageMs ?? 0);
  },

  moves({ case: given, schedule }, hosts) {
    const tick = tickAt(given);
    const script = (own: (run: TrialRun, bench: Bench) => Script): Move => ({ type: 'script', script: own });
    const start = (side: Side): Move => {
      const party = given.parties[side] as Tick | Request;
      return isTick(party)
        ? script((run, bench) => startTick(run, bench, party, side, false))
        : { type: 'send', side, request: party };
    };
    const first = schedule.type === 'order' ? schedule.order.sides[0] : schedule.first;
    const waitsForRequest = schedule.type === 'order' && first !== tickSideOf(given);
    const leadMs = waitsForRequest ? RESPONSE_MS_MAX + given.quietUs / 1_000 : LEAD_MS;
    const approach = script((run, bench) =>
      approachTick(run, bench, given, hosts.replicasOf(tick.host), leadMs),
    );
    // The second tick must come within the second in which both are due.
    if (requestsOf(given).length === 0)
      return [
        approach,
        ...pairs.pairMoves(
          schedule,
          start,
          script((run) => run.settle(QUIET_US / 2)),
        ),
      ];
    // What the next tick mends does not count.
    const again = script((run, bench) => startTick(run, bench, tick, tickSideOf(given), true));
    return [approach, ...pairs.pairMoves(schedule, start), { type: 'settle' }, again];
  },

  *verdict(trial, outcome, judge) {
    if (trial.schedule.type === 'order') return yield* verdictOfOrder(trial, outcome, judge);
    const found = yield* compare(trial, outcome, judge);
    if (found === 'unsure') return pairs.UNSURE;
    if (found === null) return { state: 'passed' };
    const given = trial.case;
    const [a, b] = [0, 1].map((side) => shown(given.parties[side] as Tick | Request)) as [Shown, Shown];
    const tick = `a tick of the ${tickAt(given).name}`;
    const both =
      requestsOf(given).length === 0
        ? `Two replicas that run ${tick} at once`
        : `${requestsOf(given)[0]?.route} and ${tick} at once`;
    const what = found.differs === 'responses' ? 'give a response' : 'leave data';
    const unread = found.differs === 'unread' ? ' No request reads that data.' : '';
    const own = {
      rule: timers.id,
      name: given.name,
      message: `${both} ${what} that neither order of the two ${found.differs === 'responses' ? 'gives' : 'leaves'}.${unread}`,
      nouns: given.parties.map((party) => (isTick(party) ? 'Tick' : undefined)),
    };
    const onTwo = hostOf(given, 0) !== hostOf(given, 1);
    const words = { onTwo, users: 'none', queues: [], isDriver: cases.isDriver, own } as const;
    return {
      state: 'found',
      described: describeRace([a, b], found, outcome, words),
      isHarmful: isHarmful(found),
    };
  },

  variantOf: pairs.variantOfPair,
  aimOf: pairs.aimOfPair,
  namesOf: ({ case: given }) => requestsOf(given).flatMap(({ route, call }) => [route, call]),
  isAccepted: ({ case: given }, settings) => pairs.isExcepted(given.name, requestsOf(given), settings),
};

/* The cases. */

/** A package may be the product itself. But the timers of a queue's package only keep its books. */
function usesData({ reads, writes, lookups, hasOwnLine }: Timer, { roles, operations }: Survey): boolean {
  const written = operations.flatMap((one) => one.writes);
  if (!hasOwnLine) return common(lookups, written).some((area) => !roles.queues.includes(area));
  const ofRequests = [...roles.read, ...written];
  return common([...reads, ...writes], ofRequests).length > 0 || writes.some(isExternalService);
}

/** A request that only adds to a queue has no conflict with the timer that empties it. */
function meets({ reads, writes }: Timer, operation: Operation, { queues, incidental }: Roles): boolean {
  const shared = [...common(operation.writes, [...reads, ...writes]), ...common(operation.lookups, writes)];
  const ownReads = operation.statements.flatMap((one) =>
    common(one.reads, one.writes).length > 0 ? one.reads : [],
  );
  return shared.some(
    (area) =>
      !incidental.includes(area) &&
      !isExternalService(area) &&
      (!queues.includes(area) || (ownReads.includes(area) && !operation.hasJobs)),
  );
}

function tickOf(timer: Timer, all: readonly Timer[]): Tick {
  const { key, slots, host, names, lines } = timer;
  // A helper may set all timers.
  const lineOf = (one: Timer): string =>
    one.lines.find((line) => all.every((other) => other === one || !other.lines.includes(line))) ??
    one.lines[0] ??
    '';
  const twins = all.filter((other) => other.lines.join() === lines.join() || lineOf(other) === lineOf(timer));
  const nth = twins.length > 1 ? ` (${twins.indexOf(timer) + 1})` : '';
  return { name: `timer ${lineOf(timer)}${nth}`, key, slots, host, names };
}

/** Its states are those after the writes that it may find, and the last one of the walk. */
function withItself(tick: Tick, timer: Timer, survey: Survey): readonly Listed<TimerCase>[] {
  const host = otherReplica(tick.host, survey);
  if (host === tick.host) return [];
  const positions = survey.operations
    .flatMap(({ instances }) => instances.map(({ position }) => position))
    .sort((a, b) => (isBefore(a, b) ? -1 : 1));
  const writers = survey.operations.filter(({ writes }) => common(writes, timer.reads).length > 0);
  const afterWrites = writers.flatMap(
    ({ samples: [sample] }) =>
      positions.find((one) => sample !== undefined && isBefore(sample.start, one)) ?? [],
  );
  const states = firstOfEach(
    [...afterWrites.slice(0, 1), ...positions.slice(-1), ...afterWrites.slice(1)],
    keyOfPosition,
  );
  const parties = [tick, { ...tick, host }];
  const quietUs = Math.max(QUIET_US, ...writers.map((one) => one.quickUs));
  const own = states.slice(0, STATES_MAX).map((position) => ({
    name: nameOfPair(tick.name, tick.name),
    start: { ...position, then: [] },
    parties,
    expected: { status: '', writes: false },
    quietUs,
    hasJobs: false,
    hasSlowRepeats: true as const,
    links: [],
  }));
  return own.length === 0 ? [] : [listed(timer, own, survey)];
}

function withRequests(tick: Tick, operation: Operation, survey: Survey): readonly TimerCase[] {
  return operation.samples.slice(0, 2).map((sample) => {
    const given = cases.caseOf(sample, [], [operation], survey);
    const request = cases.sentTo(sample.request, otherReplica(tick.host, survey, sample.request.http?.host));
    const login = loginOf(request, survey.operations);
    const requests = [request, ...(login === null ? [] : [login.request])];
    return {
      ...given,
      name: nameOfPair(tick.name, operation.name),
      parties: [tick, ...requests],
      ...(login !== null && { labels: login.labels }),
      links: linksOf([...sample.start.then, ...requests], survey.ids, sample.start.call + 1),
    };
  });
}

/** @param usual the host to take if it is of another service */
function otherReplica(host: number, { replicas = [] }: Survey, usual = host): number {
  const own = replicas.find((hosts) => hosts.includes(host) && hosts.includes(usual));
  return own?.find((one) => one !== host) ?? usual;
}

function listed(
  { periodMs, names, hasOwnLine }: Timer,
  young: readonly TimerCase[],
  survey: Survey,
): Listed<TimerCase> {
  // Each trial moves the clocks by one period.
  const ages = agesOf(survey).filter((ms) => ms + MINUTE_MS * 2 >= Math.min(periodMs, MONTH_MS));
  const heldTimers = (survey.timers ?? []).map(({ key }) => key);
  const own = ages.flatMap((ageMs) => young.map((given) => ({ ...given, ageMs, heldTimers })));
  const events = 2 * cases.TRIAL_EVENTS + 6 * names.length;
  return {
    name: young[0]?.name ?? '',
    cases: own,
    firstCases: own,
    usesMemory: false,
    rank: RANK,
    isUrgent: hasOwnLine,
    depth: 'all',
    events,
    trialsPerCase: 2,
  };
}

/** A recording has the dates of its day, which may be years after the clock of a run. */
function agesOf({ operations, wallMs = 0 }: Survey): readonly number[] {
  const values = operations.flatMap(({ instances }) =>
    instances.flatMap(({ fields }) => [...fields.values()]),
  );
  const aheadMs = values
    .flatMap((value) =>
      /^\d{4}-\d\d-\d\d($|T[\d:.]+Z$)/.test(String(value)) ? [Date.parse(String(value)) - wallMs] : [],
    )
    .filter((ms) => ms > YEAR_MS - MONTH_MS && ms < DATES_AHEAD_MS_MAX);
  if (aheadMs.length === 0) return AGES_MS;
  return [
    ...new Set([
      ...AGES_MS,
      ...[Math.min(...aheadMs), Math.max(...aheadMs)].map((ms) => Math.ceil(ms + 2 * MONTH_MS)),
    ]),
  ];
}

function isTick(party: Tick | Request): party is Tick {
  return 'key' in party;
}

function tickSideOf({ parties }: TimerCase): Side {
  return parties.findIndex(isTick);
}

function tickAt(given: TimerCase): Tick {
  return given.parties[tickSideOf(given)] as Tick;
}

function requestsOf({ parties }: TimerCase): readonly Request[] {
  return parties.slice(0, 2).filter((party): party is Request => !isTick(party));
}

function hostOf({ parties }: TimerCase, side: Side): number | undefined {
  const party = parties[side] as Tick | Request;
  return isTick(party) ? party.host : party.http?.host;
}

function shown(party: Tick | Request): Shown {
  return isTick(party)
    ? { route: party.name, call: party.name, text: `a tick of the ${party.name}` }
    : cases.shown(party);
}

/* The schedules. */

/** The areas that a tick has changed. A mail counts as an outside service. */
function workIn({ steps, changes }: Outcome, side: Side, roles: Roles): readonly string[] {
  const parts = steps.flatMap((step) => (step.owner === side ? partsOf(step, roles) : []));
  return [...new Set([...parts, ...(changes.some(({ kind }) => kind === 'mail') ? ['mail/'] : [])])].sort();
}

/** @returns false if no trial has had a verdict, as after a login has expired */
function* tryCase(
  plain: Omit<TimerTrial, 'schedule'>,
  cleared: readonly string[],
  judge: Judge,
  progress: Progress<TimerTrial>,
): Asking<TimerTrial, boolean> {
  const given = plain.case;
  const isTwice = requestsOf(given).length === 0;
  const forwards = yield { ...plain, schedule: pairs.ordered(0, 1) };
  const backwards = isTwice ? forwards : yield { ...plain, schedule: pairs.ordered(1, 0) };
  const isDenied = ({ responses }: Outcome): boolean => /^40[13]$/.test(responses[1]?.status ?? '');
  if (isDenied(forwards) && isDenied(backwards)) return false;
  const ofTick = stepsOfFirst(forwards, 0);
  const ofOther = isTwice ? ofTick : stepsOfFirst(backwards, 1);
  // Here the queue that a tick empties is data, too.
  const roles = { ...judge.roles, queues: [], read: areasIn([...ofTick, ...ofOther], 'reads') };
  const swapped = {
    ...given,
    parties: [...given.parties.slice(0, 2).toReversed(), ...given.parties.slice(2)],
  };
  const trials = [
    { given, holds: holdsOf(ofTick, ofOther, roles, !ofTick.some(isWrite)) },
    { given: swapped, holds: isTwice ? [] : holdsOf(ofOther, ofTick, roles, false) },
  ].flatMap((one) =>
    one.holds
      .filter(({ meetsData }, i) => meetsData || (i === 0 && one.given === given))
      .slice(0, HOLDS_MAX)
      .map(({ hold }): TimerTrial => ({
        ...plain,
        case: one.given,
        schedule: { type: 'overlap', first: 0, hold },
      })),
  );
  // A tick with one step is atomic.
  let hasVerdict = trials.every((one) => cleared.includes(keyOfTrial(one)));
  for (const trial of trials.filter((one) => !cleared.includes(keyOfTrial(one)))) {
    const found = yield* compare(trial, yield trial, judge);
    if (found === 'unsure') continue;
    hasVerdict = true;
    progress.hasVerdict = true;
    if (found === null) continue;
    progress.suspects.push({ trial, isHarmful: isHarmful(found), unread: found.unread?.join() });
    if (isHarmful(found)) return true;
  }
  const serial: TimerTrial = { ...plain, schedule: pairs.ordered(0, 1) };
  if (isTwice && (yield* doubledIn(serial, forwards, judge)).length > 0)
    progress.suspects.unshift({ trial: serial, isHarmful: false });
  progress.hasVerdict ||= hasVerdict;
  return hasVerdict;
}

/** A login may have expired since the walk. */
function* approachTick(
  run: TrialRun,
  { lab }: Bench,
  given: TimerCase,
  hosts: readonly number[],
  leadMs: number,
): Script {
  const [, , login] = given.parties;
  const { labels } = given;
  const logsIn = login !== undefined && !isTick(login) && labels !== undefined;
  yield* ticks.approach(lab, tickAt(given), hosts, leadMs + (logsIn ? RESPONSE_MS_MAX : 0));
  if (!logsIn || login.http === undefined) return;
  const { nowUs } = lab;
  const http = { ...login.http, wantsCookies: true };
  const call = lab.call(login.client, opOf({ ...login, http }, lab.hosts));
  yield* lab.until(() => call.end !== null, LOGIN_US_MAX);
  const response = (call.end?.value as Resent | undefined)?.body ?? '';
  run.renew = (request) => withNewTokens(request, { labels }, response);
  if (tickAt(given).slots !== null)
    yield* lab.sleep(Math.max(0, nowUs + RESPONSE_MS_MAX * 1_000 - lab.nowUs));
}

/** @param isAgain it follows the trial, and has no response of its own */
function* startTick(run: TrialRun, { lab, roles }: Bench, tick: Tick, side: Side, isAgain: boolean): Script {
  const isNear = ticks.isNear(lab, tick, tick.host);
  // Time is not skipped while the other party is held.
  const canCome = isNear || isAgain || run.hit === null;
  if (isAgain || (!isNear && canCome)) yield* ticks.approach(lab, tick, [tick.host], 0);
  if (canCome) yield* ticks.awaitSlot(lab, tick);
  const isOfOthers = ({ name, root }: Step): boolean =>
    root.kind !== 'timer' &&
    !tick.names.includes(name) &&
    (roles.idle.includes(name) || roles.jobs.includes(name));
  const owns = (step: Step): boolean =>
    step.sender === tick.host && !step.blocks && step.root.kind !== 'call' && !isOfOthers(step);
  const { nowUs } = lab;
  // A tick that finds its lock taken counts as not made.
  const responseTo = (steps: readonly Step[]): Response => ({
    status: 'ticked',
    result: steps.some((step) => step.takenUs >= nowUs && partsOf(step, roles).length > 0)
      ? 'succeeded'
      : 'refused',
    body: isNear ? '' : LATER,
  });
  run.begin({ side, owns, overtakesUs: OVERTAKES_US, ...(!isAgain && { responseTo }) });
  if (canCome) yield* ticks.runRound(lab, tick.key, tick.host, owns);
}

/* The references. */

function* compare(
  trial: TimerTrial,
  outcome: Outcome,
  judge: Judge,
): Asking<TimerTrial, Race | 'unsure' | null> {
  const given = trial.case;
  const isTwice = requestsOf(given).length === 0;
  const isLate = ({ responses }: Outcome): boolean =>
    responses.some((one) => one?.status === 'ticked' && one.body === LATER);
  if (outcome.hit === null || isLate(outcome)) return 'unsure';
  const ofTwo = (one: Outcome): Outcome => ({ ...one, responses: one.responses.slice(0, 2) });
  // A tick reads data, too.
  const read = [
    ...judge.roles.read,
    ...areasIn(causedSteps(outcome), 'reads').filter((area) => !judge.roles.queues.includes(area)),
  ];
  const facts = {
    ...pairs.plainFacts(judge),
    roles: { ...judge.roles, read },
    requests: cases.textsOf(requestsOf(given)),
  };
  if (isTwice) {
    const orders = [
      yield { ...trial, schedule: pairs.ordered(0, 1) },
      yield { ...trial, schedule: pairs.ordered(1, 0) },
    ];
    const signed = fieldsOfReplicas(orders);
    facts.isExcepted = (name) => signed.includes(name) || judge.settings.exceptsData(name);
  }
  let hasLateOrder = false;
  const found = yield* pairs.compareWithOrders<TimerTrial>(
    ofTwo(outcome),
    facts,
    function* (schedule, repeat) {
      const reference = yield { ...trial, repeat, ...(schedule !== null && { schedule }) };
      hasLateOrder ||= isLate(reference) && !isTwice;
      return ofTwo(reference);
    },
  );
  return found !== null && hasLateOrder ? 'unsure' : found;
}

/** @param both two ticks, one after the other */
function* doubledIn(
  trial: TimerTrial,
  both: Outcome,
  { roles, settings }: Judge,
): Asking<TimerTrial, readonly Row[]> {
  if (both.responses[1]?.body === LATER) return [];
  return doubledByTicks(both, yield { ...trial, schedule: pairs.ordered(0) }, roles, settings.exceptsData);
}

function* verdictOfOrder(trial: TimerTrial, outcome: Outcome, judge: Judge): Asking<TimerTrial, Verdict> {
  const given = trial.case;
  const rows = requestsOf(given).length === 0 ? yield* doubledIn(trial, outcome, judge) : [];
  if (rows.length === 0) return { state: 'passed' };
  const areas = rows.map(({ area }) => area);
  const [one, other] = [0, 1].map((side) =>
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
      one === undefined || other === undefined
        ? []
        : [
            ['A writes', one],
            ['Then B writes', other],
          ],
    place: name.split(' ')[1],
    outcome,
    runs: ['A then B', 'A alone'],
    rows,
  });
  return { state: 'found', described, isHarmful: false };
}
