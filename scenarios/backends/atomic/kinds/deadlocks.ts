/** Tests for deadlocks: two transactions that take locks in opposite orders must not fail their callers. */
import { describeTwoSteps, nameOfPair } from '../../../../properties/backends/atomic/findings.ts';
import { nameIn, type Outcome, type OwnedStep } from '../../../../properties/backends/atomic/outcome.ts';
import { isDeadlock } from '../../../../properties/backends/atomic/steps.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { LeftOutLog } from '../plan/caps.ts';
import type { Case, Request } from '../plan/trial.ts';
import type { Operation, Sample, Survey } from '../requests/operations.ts';
import { mirrorsOf, PARTNER_NUMBER, partnersOfOtherOperation, renewed } from '../requests/partners.ts';
import * as cases from '../search/cases.ts';
import type { Listed, TrialKind } from '../search/kind.ts';
import * as pairs from '../search/pairs.ts';
import { lockingSteps } from '../survey/traits.ts';
import { RANKS } from '../search/ranks.ts';

/** These tell the caller to try again. */
const UNAVAILABLE = /^(503|gRPC 14)$/;

const nameOf = ({ parties: [a, b] }: Case<Request>): string =>
  `${nameOfPair(a?.route ?? '', b?.route ?? '')}, for a deadlock`;

export const deadlocks: TrialKind<pairs.PairTrial> = {
  id: 'deadlocks',
  nameOf,
  cost: 3,

  list: (survey, leftOut) =>
    survey.operations.flatMap((operation, i, all) =>
      all
        .slice(i)
        .flatMap((other) => (mayDeadlock(operation, other) ? listed(operation, other, survey, leftOut) : [])),
    ),

  *trialsOf(given, { progress }) {
    const plain = { kind: deadlocks.id, case: given, isOnOne: false, repeat: 0 };
    const alone = yield { ...plain, schedule: pairs.ordered(0), isQuick: true };
    const own = alone.steps.filter(({ owner }) => owner === 0);
    progress.hasVerdict ||= cases.isAsExpected(given, alone);
    return lockingSteps(own)
      .slice(0, -1)
      .map((step) => ({ ...plain, schedule: pairs.overlap(nameIn(own, step)) }));
  },

  *check(trial) {
    const found = victimIn(yield { ...trial, isQuick: true });
    return found === null ? 'passed' : { trial, isHarmful: found.isHarmful, data: [] };
  },

  moves: pairs.movesOfRequests,

  *verdict({ case: given }, outcome) {
    const found = victimIn(outcome);
    if (found === null) return cases.passedIfLoggedIn(outcome);
    const { victim, status, isHarmful } = found;
    const waiting = outcome.steps.find(
      ({ owner, takenUs, answeredUs }) =>
        owner !== victim.owner &&
        typeof owner === 'number' &&
        takenUs < victim.answeredUs &&
        answeredUs >= victim.answeredUs,
    );
    const [a, b] = given.parties as readonly [Request, Request];
    const both = a.route === b.route ? `Two requests ${a.route}` : `${a.route} and ${b.route}`;
    const [loser, other] = victim.owner === 0 ? ['A', 'B'] : ['B', 'A'];
    const described = describeTwoSteps({
      rule: deadlocks.id,
      name: nameOf(given),
      route: a.route,
      message: `${both} at once take their locks in different orders. They deadlock, and ${loser} gets ${status}.`,
      cause: (first, second) =>
        `Fails when ${loser} waits${first} while ${other} waits${second}. Passes when one runs after the other.`,
      requests: cases.shownAsPair([a, b], outcome),
      steps: [
        [`${loser} waits for ${other}`, victim],
        [`${other} waits for ${loser}`, waiting ?? victim],
      ],
      areApart: true,
      outcome,
      runs: [],
      rows: [],
    });
    return { state: 'found', described, isHarmful };
  },

  variantOf: pairs.variantOfPair,
  aimOf: pairs.aimOfPair,
};

function mayDeadlock({ traits: own }: Operation, { traits: theirs }: Operation): boolean {
  if (own === undefined || theirs === undefined) return false;
  if (own === theirs) return own.mayDeadlock;
  const locksBefore = (locks: readonly string[], first: string, second: string): boolean =>
    locks.includes(first) && locks.indexOf(first) < locks.lastIndexOf(second);
  const areOpposite = (first: string, second: string): boolean =>
    locksBefore(own.locks, first, second) &&
    locksBefore(theirs.locks, second, first) &&
    (first !== second || (own.mayDeadlock && theirs.mayDeadlock));
  const areas = [...new Set(own.locks)];
  return areas.some((first) => areas.some((second) => areOpposite(first, second)));
}

function listed(
  operation: Operation,
  other: Operation,
  survey: Survey,
  leftOut: LeftOutLog,
): readonly Listed<Case<Request>>[] {
  const { operations } = survey;
  const partnersOf = (sample: Sample, own: Operation, partner: Operation): readonly Request[] =>
    own === partner
      ? [...mirrorsOf(sample, own, operations), renewed(sample.request, own, PARTNER_NUMBER)]
      : partnersOfOtherOperation(sample, own, partner, operations).slice(0, 2);
  const casesOf = (own: Operation, partner: Operation): readonly Case<Request>[] => {
    const all = own.samples.flatMap((sample) =>
      partnersOf(sample, own, partner).map((request) =>
        cases.caseOf(sample, [request], [own, partner], survey),
      ),
    );
    return all[0] === undefined ? [] : leftOut.take('partners', nameOf(all[0]), all, own === partner ? 1 : 2);
  };
  const all = firstOfEach(
    [...casesOf(operation, other), ...casesOf(other, operation)],
    ({ start, parties }) => JSON.stringify([start, parties]),
  );
  const events = operation.events + other.events;
  return all[0] === undefined
    ? []
    : [cases.listed(nameOf(all[0]), all, { rank: RANKS.deadlocks, events, trialsPerCase: 2 })];
}

/** Null: there was no deadlock, or the program has handled it. */
function victimIn({
  steps,
  responses,
}: Outcome): { readonly victim: OwnedStep; readonly status: string; readonly isHarmful: boolean } | null {
  for (const victim of steps.filter(isDeadlock)) {
    const response = typeof victim.owner === 'number' ? responses[victim.owner] : null;
    if (response?.result === 'failed')
      return { victim, status: response.status, isHarmful: !UNAVAILABLE.test(response.status) };
  }
  return null;
}
