/** Tests that of two users who call one replica at once, neither gets the other's data or rights. */
import { describeTwoSteps, type Described } from '../../../../../properties/backends/atomic/findings.ts';
import type { Leak, UserFacts } from '../../../../../properties/backends/atomic/other-users.ts';
import { foreignWriteIn, isDenied, leakIn } from '../../../../../properties/backends/atomic/other-users.ts';
import { nameIn, type Outcome, type Side } from '../../../../../properties/backends/atomic/outcome.ts';
import type { Step } from '../../../../../properties/backends/atomic/steps.ts';
import type { Row } from '../../../../../properties/backends/atomic/table.ts';
import type { Request } from '../../plan/trial.ts';
import { textsOf } from '../../requests/fields.ts';
import * as cases from '../../search/cases.ts';
import type { Asking, TrialChecker, TrialKind } from '../../search/kind.ts';
import * as pairs from '../../search/pairs.ts';
import type { TrialHarness, Script } from '../../world/harness.ts';
import type { TrialRun } from '../../world/trial-run.ts';
import { otherUserTrialName, sentBy, subjectsOfUsers, type UsersCase } from './user-cases.ts';

type UsersTrial = pairs.PairTrial<UsersCase>;

interface Found extends Leak {
  /** Set if the value has gone into a write, and not into a response. */
  readonly write?: Step;
  readonly rows: readonly Row[];
}

const PROMISING_HOLDS = 3;
/** A route may show one of few public things at random. */
const REPEATS_OF_FOREIGN = 3;
/** A request of B may wait for a lock of A. */
const TURN_US = 300_000;
const LETTERS = ['A', 'B'];

export const otherUsers: TrialKind<UsersTrial> = {
  id: 'other-users',
  nameOf: (given) => otherUserTrialName(cases.requestOf(given, 0).route),
  cost: 2,

  list(survey, leftOut) {
    const subjects = survey.operations.flatMap((operation) => subjectsOfUsers(operation, survey, leftOut));
    if (subjects.length === 0 && survey.operations.length > 0)
      leftOut.add({ subject: 'the trials of other users', reason: 'no header distinguishes two users' });
    return subjects;
  },

  *trialsOf(given, { subject, progress }) {
    const plain = { kind: otherUsers.id, case: given, isOnOne: true, repeat: 0 };
    const forwards = yield { ...plain, isQuick: true, schedule: pairs.ordered(0, 1) };
    const hasWorked = forwards.responses.some((response) => response?.result === 'succeeded');
    progress.hasVerdict ||= hasWorked;
    const hasOneRoute = given.hasOtherRoutes !== true;
    const schedules = hasWorked ? schedulesOf(forwards, hasOneRoute && subject.depth === 'all') : [];
    return schedules
      .filter(({ first }) => hasOneRoute || first === 0)
      .map((schedule) => ({ ...plain, schedule }));
  },

  /** Its suspect has two participants. */
  *check(trial, { checker }) {
    const quick = { ...trial, isQuick: true };
    const forwards = yield { ...quick, schedule: pairs.ordered(0, 1) };
    const outcome = yield quick;
    const [a, ...others] = trial.case.parties as readonly [Request, ...Request[]];
    for (const [i, other] of others.entries()) {
      const pair = others.length === 1 ? trial.case : { ...trial.case, parties: [a, other] };
      const seen = withSideAsB(outcome, 1 + i);
      const usual = [withSideAsB(forwards, 1 + i)];
      // A second order can only explain more, so it is seldom needed.
      if (leakIn(seen, usual, factsOf(pair)) === null && foreignWriteIn(seen, usual) === null) continue;
      const ofPair = { ...quick, case: pair };
      if ((yield* compare(ofPair, yield ofPair, checker)) !== null)
        return { trial: { ...trial, case: pair }, isHarmful: true, data: [] };
    }
    return 'passed';
  },

  moves(trial, hosts) {
    const [a, ...others] = trial.case.parties;
    if (a === undefined || others.length === 1) return pairs.movesOfRequests(trial, hosts);
    return pairs.pairMoves(trial.schedule, (side) =>
      side === 0
        ? { type: 'send', side, request: a }
        : { type: 'script', script: (run, { harness }) => sendInTurn(run, harness, others) },
    );
  },

  *verdict(trial, outcome, check) {
    const found = yield* compare(trial, outcome, check);
    return found === null
      ? cases.passedIfLoggedIn(outcome)
      : { state: 'found', described: describe(trial, outcome, found), isHarmful: true };
  },

  variantOf: pairs.variantOfPair,
  aimOf: pairs.aimOfPair,
};

/* The schedules. */

/** The outcome as if only A and this participant had been sent. */
function withSideAsB(outcome: Outcome, side: Side): Outcome {
  const steps = outcome.steps.flatMap((step) => {
    if (step.owner === side) return [{ ...step, owner: 1 }];
    return typeof step.owner === 'number' && step.owner > 0 ? [] : [step];
  });
  return {
    ...outcome,
    responses: [0, side].map((participant) => outcome.responses[participant] ?? null),
    steps,
  };
}

function* sendInTurn(run: TrialRun, harness: TrialHarness, requests: readonly Request[]): Script {
  for (const [i, request] of requests.entries()) {
    run.send(1 + i, request);
    yield* harness.until(() => run.hasLatestEnded, TURN_US);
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
    return steps.map((step, rank) => ({ rank, schedule: pairs.overlap(nameIn(own, step), first) }));
  });
  const schedules = held.sort((a, b) => a.rank - b.rank).map(({ schedule }) => schedule);
  return isWhole || held.length === 0
    ? schedules.toSpliced(2 * PROMISING_HOLDS, 0, pairs.overlap(null))
    : schedules;
}

/* The references. */

function factsOf({ parties, known, foreign }: UsersCase): UserFacts {
  return { sent: parties.map(sentBy), known, foreign };
}

function* compare(
  trial: UsersTrial,
  outcome: Outcome,
  checker: TrialChecker,
): Asking<UsersTrial, Found | null> {
  const orders = [
    yield { ...trial, schedule: pairs.ordered(0, 1) },
    yield { ...trial, schedule: pairs.ordered(1, 0) },
  ];
  const leak = leakIn(outcome, orders, factsOf(trial.case));
  if (leak !== null && !(yield* isChance(trial, leak, orders))) {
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
  const facts = { ...pairs.plainFacts(checker), requests: textsOf(trial.case.parties) };
  const race = yield* pairs.compareWithOrders<UsersTrial>(outcome, facts, function* (schedule, repeat) {
    return yield { ...trial, repeat, ...(schedule !== null && { schedule }) };
  });
  const rows =
    race === null || race === 'unsure'
      ? []
      : race.rows.filter(({ area }) => foreign.write.writes.includes(area));
  return rows.length === 0 ? null : { ...foreign, rows: rows.map((row) => ({ ...row, data: '' })) };
}

/** A number may be the other user's by chance, and so may a value that B has neither sent nor got. */
function* isChance(
  trial: UsersTrial,
  { values }: Leak,
  orders: readonly Outcome[],
): Asking<UsersTrial, boolean> {
  const areAll = (test: (value: string) => boolean): boolean => values.length > 0 && values.every(test);
  const repeats = areAll((value) => trial.case.foreign?.includes(value) === true)
    ? REPEATS_OF_FOREIGN
    : Number(areAll((value) => /^\d+$/.test(value)));
  for (let repeat = 1; repeat <= repeats; repeat += 1)
    if (leakIn(yield { ...trial, repeat }, orders, factsOf(trial.case))?.values[0] !== values[0]) return true;
  return false;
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
    name: otherUserTrialName(route),
    route,
    message: `Two users send ${[...new Set(given.parties.map((participant) => participant.route))].join(' and ')} at once, and ${own} ${what}.`,
    cause: (first) =>
      `Fails when both run on one replica${first === '' ? '' : `, while ${held} waits${first}`}. Passes when one runs after the other.`,
    requests: cases.shownAsPair(given.parties, outcome, 'by another user, on the same replica'),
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
