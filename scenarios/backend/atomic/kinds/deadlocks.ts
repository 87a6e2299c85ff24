/** Two transactions that take their locks in different orders must not fail their callers. */
import { describeTwoSteps, nameOfPair, responseText } from '../../../../properties/atomic/findings.ts';
import { nameIn, type Outcome, type OwnedStep } from '../../../../properties/atomic/outcome.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { Settings } from '../plan/options.ts';
import * as cases from '../search/cases.ts';
import { textOf } from '../requests/fields.ts';
import type { Operation, Sample, Survey } from '../requests/operations.ts';
import { mirrorsOf, PARTNER_NUMBER, partnersOfOtherOperation, renewed } from '../requests/partners.ts';
import { lockingSteps } from '../survey/traits.ts';
import * as pairs from '../search/pairs.ts';
import { keyOfTrial, type Case, type Request } from '../plan/trial.ts';
import type { Listed, TrialKind } from '../search/kind.ts';

/** After the likely pairs of requests. */
const RANK = 4.5;
const CASES_MAX = 6;
const HOLDS_MAX = 3;
/** These tell the caller to try again. */
const UNAVAILABLE = /^(503|gRPC 14)$/;

const nameOf = ([a, b]: readonly Request[]): string =>
  `${nameOfPair(a?.route ?? '', b?.route ?? '')}, for a deadlock`;

export const deadlocks: TrialKind<pairs.PairTrial> = {
  id: 'deadlocks',
  counter: 'atomic-pairs',

  list: (survey, settings) =>
    survey.operations
      .flatMap((one, i, all) =>
        all.slice(i).flatMap((other) => (mayDeadlock(one, other) ? listed(one, other, survey) : [])),
      )
      .filter(({ cases: [first] }) => first !== undefined && !isAccepted(first, settings)),

  *search(subject, _, progress) {
    for (const given of subject.cases) {
      const plain = { kind: deadlocks.id, case: given, isOnOne: false, repeat: 0 };
      const alone = yield { ...plain, schedule: pairs.ordered(0), isQuick: true };
      const own = alone.steps.filter(({ owner }) => owner === 0);
      progress.hasVerdict ||= cases.isAsExpected(given, alone);
      for (const step of lockingSteps(own).slice(0, -1).slice(0, HOLDS_MAX)) {
        const trial: pairs.PairTrial = {
          ...plain,
          schedule: { type: 'overlap', first: 0, hold: nameIn(own, step) },
        };
        if (subject.cleared?.includes(keyOfTrial(trial)) === true) continue;
        const found = victimIn(yield { ...trial, isQuick: true });
        if (found === null) continue;
        progress.suspects.push({ trial, isHarmful: found.isHarmful });
        if (found.isHarmful) return;
      }
      progress.left.delete(given);
    }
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
      name: nameOf(given.parties),
      route: a.route,
      message: `${both} at once take their locks in different orders. They deadlock, and ${loser} gets ${status}.`,
      cause: (first, second) =>
        `Fails when ${loser} waits${first} while ${other} waits${second}. Passes when one runs after the other.`,
      requests: [a, b].map((request, side) => ({
        name: side === 0 ? 'A' : 'B',
        remark: '',
        text: textOf(request),
        response: responseText(outcome, side),
      })),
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
  namesOf: (trial) => cases.namesOfRequests(trial.case),
  isAccepted: (trial, settings) => isAccepted(trial.case, settings),
};

function isAccepted({ parties }: Case<Request>, settings: Settings): boolean {
  return [parties, parties.toReversed()].some((both) => pairs.isExcepted(nameOf(both), both, settings));
}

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

function listed(one: Operation, other: Operation, survey: Survey): readonly Listed<Case<Request>>[] {
  const { operations } = survey;
  const partnersOf = (sample: Sample, own: Operation, partner: Operation): readonly Request[] =>
    own === partner
      ? [...mirrorsOf(sample, own, operations), renewed(sample.request, own, PARTNER_NUMBER)]
      : partnersOfOtherOperation(sample, own, partner, operations).slice(0, 2);
  const casesOf = (own: Operation, partner: Operation): readonly Case<Request>[] =>
    own.samples
      .flatMap((sample) =>
        partnersOf(sample, own, partner).map((request) =>
          cases.caseOf(sample, [request], [own, partner], survey),
        ),
      )
      .slice(0, own === partner ? CASES_MAX : CASES_MAX / 2);
  const all = firstOfEach([...casesOf(one, other), ...casesOf(other, one)], ({ start, parties }) =>
    JSON.stringify([start, parties]),
  );
  const [first] = all;
  const events = one.events + other.events + cases.TRIAL_EVENTS;
  return first === undefined
    ? []
    : [
        {
          name: nameOf(first.parties),
          cases: all,
          firstCases: all,
          usesMemory: false,
          rank: RANK,
          isUrgent: true,
          depth: 'all',
          events,
          trialsPerCase: 2,
        },
      ];
}

/** Null: there was no deadlock, or the program has handled it. */
function victimIn({
  steps,
  responses,
}: Outcome): { readonly victim: OwnedStep; readonly status: string; readonly isHarmful: boolean } | null {
  for (const victim of steps.filter(({ error = '' }) => /\bdeadlock detected\b/.test(error))) {
    const response = typeof victim.owner === 'number' ? responses[victim.owner] : null;
    if (response?.result === 'failed')
      return { victim, status: response.status, isHarmful: !UNAVAILABLE.test(response.status) };
  }
  return null;
}
