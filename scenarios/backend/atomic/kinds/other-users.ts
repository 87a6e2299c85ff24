/** Two users ask one replica at once. Neither may get the data or the rights of the other. */
import { common } from '../../../../properties/atomic/areas.ts';
import {
  describeTwoSteps,
  nameOfPair,
  responseText,
  type Described,
} from '../../../../properties/atomic/findings.ts';
import {
  foreignWriteIn,
  isDenied,
  leakIn,
  valuesOfBody,
  type Leak,
  type UserFacts,
} from '../../../../properties/atomic/other-users.ts';
import { nameIn, type Outcome } from '../../../../properties/atomic/outcome.ts';
import type { Step } from '../../../../properties/atomic/steps.ts';
import type { Row } from '../../../../properties/atomic/table.ts';
import { madeAt } from '../../../../properties/map-entries.ts';
import * as cases from '../requests/cases.ts';
import { fieldsOf, textOf, USER, withFields } from '../requests/fields.ts';
import { exampleOf, type Instance, type Operation, type Survey } from '../requests/operations.ts';
import { PARTNER_NUMBER, removes, renewed } from '../requests/partners.ts';
import { accountOf, bodyOf, isLoginOf, userOf } from '../requests/users.ts';
import * as pairs from '../trials/pairs.ts';
import { isBefore, keyOfTrial, type Case, type Request, type Subject } from '../trial.ts';
import type { Lab, Script } from '../world/lab.ts';
import type { TrialRun } from '../world/trial-run.ts';
import type { Asking, Judge, Listed, Progress, TrialKind } from './kind.ts';

/**
 * `known` has only the values that the other user has, too. With `foreign`, the further parties are requests of
 * other routes. They all count as B, so that one trial tells whether any of them matters.
 */
type UsersCase = Case<Request> & Pick<UserFacts, 'known' | 'foreign'>;

type UsersTrial = pairs.PairTrial<UsersCase>;

interface Found extends Leak {
  /** Set if the value has gone into a write, and not into a response. */
  readonly write?: Step;
  readonly rows: readonly Row[];
}

/** After the likely pairs of requests. */
const RANK = 4.2;
const HOLDS_MAX = 5;
const OTHER_ROUTES_MAX = 8;
const FOREIGN_VALUES_MAX = 200;
/** A request of B may wait for a lock of A. */
const TURN_US = 300_000;
const LETTERS = ['A', 'B'];

const nameOf = (route: string): string => nameOfPair(route, 'another user');

export const otherUsers: TrialKind<UsersTrial> = {
  id: 'other-users',
  counter: 'atomic-pairs',

  list: (survey, settings) =>
    survey.operations.flatMap((one) =>
      pairs.isExcepted(nameOf(one.name), [exampleOf(one)], settings) ? [] : listed(one, survey),
    ),

  *search(subject, judge, progress) {
    for (const given of subject.cases) {
      const trial = yield* searchCase(given, subject, judge, progress);
      if (trial !== null) return void progress.suspects.push({ trial, isHarmful: true });
      progress.left.delete(given);
    }
  },

  moves(trial, hosts) {
    const [a, ...others] = trial.case.parties;
    if (a === undefined || others.length === 1) return pairs.movesOfRequests(trial, hosts);
    return pairs.pairMoves(trial.schedule, (side) =>
      side === 0
        ? { type: 'send', side, request: a }
        : { type: 'script', script: (run, { lab }) => sendInTurn(run, lab, others) },
    );
  },

  *verdict(trial, outcome, judge) {
    const found = yield* compare(trial, outcome, judge);
    return found === null
      ? cases.passedIfLoggedIn(outcome)
      : { state: 'found', described: describe(trial, outcome, found), isHarmful: true };
  },

  variantOf: pairs.variantOfPair,
  aimOf: pairs.aimOfPair,
  namesOf: (trial) => cases.namesOfRequests(trial.case),
  isAccepted: ({ case: given }, settings) =>
    pairs.isExcepted(nameOf(cases.requestOf(given, 0).route), given.parties, settings),
};

/* The cases. */

/** Each user asks for their own thing. Or a stranger asks for the thing of its owner. */
function listed(operation: Operation, survey: Survey): readonly Listed<UsersCase>[] {
  const all = survey.operations
    .flatMap(({ instances }) => instances)
    .filter((one) => one.hasSucceeded && userOf(one) !== undefined);
  const own = operation.instances.filter((one) => all.includes(one));
  const otherBefore = (instance: Instance, some: readonly Instance[]): Instance | undefined =>
    some
      .filter((one) => accountOf(one) !== accountOf(instance) && isBefore(one.position, instance.position))
      .sort((a, b) => (isBefore(a.position, b.position) ? -1 : 1))
      .at(-1);
  const isUnlike = (one: Instance): boolean => bodyOf(otherBefore(one, own) ?? one) !== bodyOf(one);
  const owner = own.find(isUnlike) ?? own.find((one) => otherBefore(one, all) !== undefined);
  const stranger = owner && (otherBefore(owner, own) ?? otherBefore(owner, all));
  if (owner === undefined || stranger === undefined) return [];
  const again = (request: Request): Request => renewed(request, operation, PARTNER_NUMBER);
  const asStranger = withFields(again(owner.request), new Map([[USER, userOf(stranger) ?? '']]));
  const knownBy = (user: Instance, other: Instance): readonly string[] => {
    const got = givenTo(user, survey);
    return [...new Set(valuesOf(other))].filter((value) => got.has(value));
  };
  const known = [knownBy(stranger, owner), knownBy(owner, stranger)];
  const isOwnThing = own.includes(stranger) && textOf(stranger.request) !== textOf(owner.request);
  const both = [...(isOwnThing ? [again(stranger.request)] : []), asStranger].map((request): UsersCase => {
    const sample = {
      start: { ...owner.position, then: [] },
      request,
      expected: { status: '', writes: false },
    };
    return { ...cases.caseOf(sample, [owner.request], [operation], survey), known };
  });
  const events = 2 * operation.events + cases.TRIAL_EVENTS;
  return [
    {
      name: nameOf(operation.name),
      cases: [...both, ...withOtherRoutes(operation, all, survey)],
      firstCases: both.slice(0, 1),
      usesMemory: false,
      rank: RANK,
      isUrgent: true,
      depth: 'case',
      events,
      trialsPerCase: 4,
    },
  ];
}

/** Its last request meets the latest one of each other route, by other users. @param all that have a user */
function withOtherRoutes(
  operation: Operation,
  all: readonly Instance[],
  survey: Survey,
): readonly UsersCase[] {
  const owner = operation.instances.findLast((one) => all.includes(one));
  const host = owner?.request.http?.host;
  if (owner === undefined || host === undefined) return [];
  const replicas = survey.replicas?.find((hosts) => hosts.includes(host)) ?? [];
  const isOfStranger = (one: Instance): boolean =>
    all.includes(one) &&
    accountOf(one) !== accountOf(owner) &&
    isBefore(one.position, owner.position) &&
    replicas.includes(one.request.http?.host ?? -1);
  // A removal may log its user out.
  const rivals = survey.operations
    .filter((other) => other !== operation && !removes(other))
    .flatMap((other) =>
      other.instances
        .filter(isOfStranger)
        .slice(-1)
        .map(({ request }) => ({
          other,
          request: cases.sentTo(renewed(request, other, PARTNER_NUMBER), host),
        })),
    )
    .sort(
      (a, b) => common(b.other.reads, operation.reads).length - common(a.other.reads, operation.reads).length,
    )
    .slice(0, OTHER_ROUTES_MAX);
  if (rivals.length === 0) return [];
  const got = givenTo(owner, survey);
  const theirs = [...operation.instances.filter(isOfStranger), ...all.filter(isOfStranger)].flatMap(valuesOf);
  const foreign = [...new Set(theirs)].filter((value) => !got.has(value)).slice(0, FOREIGN_VALUES_MAX);
  const sample = {
    start: { ...owner.position, then: [] },
    request: owner.request,
    expected: { status: '', writes: false },
  };
  const requests = rivals.map(({ request }) => request);
  const known = [requests.flatMap(sentBy).filter((value) => got.has(value)), sentBy(owner.request)];
  return [
    {
      ...cases.caseOf(sample, requests, [operation, ...rivals.map(({ other }) => other)], survey),
      known,
      foreign,
    },
  ];
}

const values = new WeakMap<Instance, readonly string[]>();

function valuesOf(one: Instance): readonly string[] {
  return madeAt(values, one, () => [...valuesOfBody(bodyOf(one)), ...sentBy(one.request)]);
}

/** All that the walk has given to the user of a request, or has got from that user. */
function givenTo(user: Instance, { operations }: Survey): ReadonlySet<string> {
  return new Set(
    operations
      .flatMap(({ instances }) => instances)
      .filter((one) => one.hasSucceeded && (accountOf(one) === accountOf(user) || isLoginOf(user, one)))
      .flatMap(valuesOf),
  );
}

function sentBy(request: Request): readonly string[] {
  return [...fieldsOf(request)].flatMap(([name, value]) =>
    name === USER ? [] : valuesOfBody(String(value)),
  );
}

/* The schedules. */

/** @returns a suspect, which has two parties */
function* searchCase(
  given: UsersCase,
  subject: Subject,
  judge: Judge,
  progress: Progress<UsersTrial>,
): Asking<UsersTrial, UsersTrial | null> {
  const plain = { kind: otherUsers.id, case: given, isOnOne: true, repeat: 0 };
  const quick = { ...plain, isQuick: true };
  const forwards = yield { ...quick, schedule: pairs.ordered(0, 1) };
  progress.hasVerdict ||= forwards.responses.some((one) => one?.result === 'succeeded');
  const hasOneRoute = given.foreign === undefined;
  const schedules = schedulesOf(forwards, hasOneRoute && subject.depth === 'all');
  for (const schedule of schedules.filter((one) => hasOneRoute || one.first === 0)) {
    const trial: UsersTrial = { ...plain, schedule };
    if (subject.cleared?.includes(keyOfTrial(trial)) === true) continue;
    const own = { ...quick, schedule };
    const outcome = yield own;
    const [a, ...others] = given.parties as readonly [Request, ...Request[]];
    // The write of one request would excuse a value that another one has leaked.
    const seen = others.length === 1 ? outcome : { ...outcome, steps: [] };
    // A second order can only explain more, so it is seldom needed.
    if (leakIn(seen, [forwards], factsOf(given)) === null && foreignWriteIn(outcome, [forwards]) === null)
      continue;
    for (const other of others) {
      const pair = others.length === 1 ? given : { ...given, parties: [a, other] };
      if (subject.cleared?.includes(keyOfTrial({ ...trial, case: pair })) === true) continue;
      const ofPair = { ...own, case: pair };
      if ((yield* compare(ofPair, yield ofPair, judge)) !== null) return { ...trial, case: pair };
    }
  }
  return null;
}

function* sendInTurn(run: TrialRun, lab: Lab, requests: readonly Request[]): Script {
  for (const request of requests) {
    run.send(1, request);
    yield* lab.until(() => run.hasLatestEnded, TURN_US);
  }
}

/**
 * Shared state is set before a step, and used after it. So the most promising holds are at the first step,
 * and before the last write or the last read.
 */
function schedulesOf(
  forwards: Outcome,
  isWhole: boolean,
): readonly Extract<pairs.PairSchedule, { type: 'overlap' }>[] {
  const firsts = isWhole || isDenied(forwards, 0) ? [0, 1] : [0];
  const held = firsts.flatMap((first) => {
    const own = forwards.steps.filter(({ owner }) => owner === first);
    const lastWrite = own.findLastIndex(({ writes }) => writes.length > 0);
    const late = lastWrite < 0 ? own.slice(-2) : own.slice(Math.max(0, lastWrite - 1), lastWrite);
    const steps = [...new Set([...own.slice(0, 1), ...late, ...(isWhole ? own : [])])];
    return steps
      .slice(0, HOLDS_MAX)
      .map((step) => ({ type: 'overlap', first, hold: nameIn(own, step) }) as const);
  });
  return isWhole || held.length === 0 ? [...held, { type: 'overlap', first: 0, hold: null }] : held;
}

/* The references. */

function factsOf({ parties, known, foreign }: UsersCase): UserFacts {
  return { sent: [parties.slice(0, 1), parties.slice(1)].map((own) => own.flatMap(sentBy)), known, foreign };
}

function* compare(trial: UsersTrial, outcome: Outcome, judge: Judge): Asking<UsersTrial, Found | null> {
  const orders = [
    yield { ...trial, schedule: pairs.ordered(0, 1) },
    yield { ...trial, schedule: pairs.ordered(1, 0) },
  ];
  const leak = leakIn(outcome, orders, factsOf(trial.case));
  // A number may be the other user's by chance.
  const isChance =
    leak?.values.every((value) => /^\d+$/.test(value)) === true &&
    leak.values.length > 0 &&
    leakIn(yield { ...trial, repeat: 1 }, orders, factsOf(trial.case))?.values[0] !== leak.values[0];
  if (leak !== null && !isChance) {
    const cellOf = ({ responses }: Outcome): string =>
      responses[leak.side]?.[leak.values.length > 0 ? 'body' : 'status'] ?? '';
    const row = {
      label: `response to ${LETTERS[leak.side]}`,
      cells: [outcome, ...orders].map(cellOf),
      area: '',
      data: '',
      counts: false,
    };
    return { ...leak, rows: [row] };
  }
  const foreign = foreignWriteIn(outcome, orders);
  if (foreign === null) return null;
  // A request may write the rows of others in one batch. Then the data is that of an order.
  const facts = { ...pairs.plainFacts(judge), requests: cases.textsOf(trial.case.parties) };
  const race = yield* pairs.compareWithOrders<UsersTrial>(outcome, facts, function* (schedule, repeat) {
    return yield { ...trial, repeat, ...(schedule !== null && { schedule }) };
  });
  const rows =
    race === null || race === 'unsure'
      ? []
      : race.rows.filter(({ area }) => foreign.write.writes.includes(area));
  return rows.length === 0 ? null : { ...foreign, rows: rows.map((row) => ({ ...row, data: '' })) };
}

function describe(
  { case: given }: UsersTrial,
  outcome: Outcome,
  { side, values, write, rows }: Found,
): Described {
  const { route } = cases.requestOf(given, 0);
  const own = LETTERS[side];
  const data = `data of ${LETTERS[1 - side]}: ${JSON.stringify(values[0])}`;
  const what =
    write !== undefined
      ? `writes ${data}. It does so in neither order of the two`
      : values.length > 0
        ? `gets ${data}. Neither order of the two gives that to ${own}`
        : `succeeds. Both orders of the two refuse ${own}`;
  const { hit, hitUntilUs } = outcome;
  const held = LETTERS[hit?.owner === 1 ? 1 : 0];
  const next =
    write ?? outcome.steps.find(({ owner, takenUs }) => owner === hit?.owner && takenUs >= hitUntilUs);
  const goesOn = write === undefined ? `${held} goes on` : `${own} writes`;
  return describeTwoSteps({
    rule: otherUsers.id,
    name: nameOf(route),
    route,
    message: `Two users send ${[...new Set(given.parties.map((one) => one.route))].join(' and ')} at once, and ${own} ${what}.`,
    cause: (first) =>
      `Fails when both run on one replica${first === '' ? '' : `, while ${held} waits${first}`}. Passes when one runs after the other.`,
    requests: given.parties.map((request, i) => ({
      name: LETTERS[i] ?? '',
      remark: i === 0 ? '' : 'by another user, on the same replica',
      text: textOf(request),
      response: responseText(outcome, i),
    })),
    steps:
      hit === null
        ? []
        : [
            [`${held} waits`, hit],
            [`The other runs, then ${goesOn}`, next ?? hit],
          ],
    // The line of a write has the shared state at hand. A response has none.
    ...(write === undefined ? { isKnownBy: 'first' } : { isKnownBy: 'second', pointsAtSecond: true }),
    outcome,
    runs: ['together', 'A then B', 'B then A'],
    rows,
  });
}
