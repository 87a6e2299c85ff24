/** Two users ask one replica at once. Neither may get the data or the rights of the other. */
import { describeTwoSteps, nameOfPair, responseIn } from '../../../../properties/atomic/findings.ts';
import { isDenied, leakIn, valuesOfBody, type Leak } from '../../../../properties/atomic/other-users.ts';
import { nameIn, type Outcome } from '../../../../properties/atomic/outcome.ts';
import * as cases from '../requests/cases.ts';
import { fieldsOf, textOf, USER, withFields } from '../requests/fields.ts';
import { exampleOf, type Instance, type Operation, type Survey } from '../requests/operations.ts';
import { renewed } from '../requests/partners.ts';
import { bodyOf, userOf } from '../requests/users.ts';
import * as pairs from '../trials/pairs.ts';
import { isBefore, keyOfTrial, type Case, type Request } from '../trial.ts';
import type { Asking, Listed, TrialKind } from './kind.ts';

interface UsersCase extends Case<Request> {
  /** As in `UserFacts`. Only those that the other user has, too. */
  readonly known: readonly (readonly string[])[];
}

type UsersTrial = pairs.PairTrial<UsersCase>;

/** After the likely pairs of requests. */
const RANK = 4.2;
/** The first pass holds a request only after the steps that look up its user. */
const HOLDS_MAX = { first: 2, all: 5 };
const PARTNER_NUMBER = 998;

const nameOf = (route: string): string => `${nameOfPair(route, route)} by another user`;

export const otherUsers: TrialKind<UsersTrial> = {
  id: 'other-users',
  counter: 'atomic-pairs',

  list: (survey, settings) =>
    survey.operations.flatMap((one) =>
      pairs.isExcepted(nameOf(one.name), [exampleOf(one)], settings) ? [] : listed(one, survey),
    ),

  *search(subject, _, progress) {
    const isWhole = subject.depth === 'all';
    for (const given of subject.cases) {
      const plain = { kind: otherUsers.id, case: given, isOnOne: true, repeat: 0 };
      const quick = { ...plain, isQuick: true };
      const forwards = yield { ...quick, schedule: pairs.ordered(0, 1) };
      const firsts = isWhole || isDenied(forwards, 0) ? [0, 1] : [0];
      const schedules = firsts.flatMap((first) => {
        const own = forwards.steps.filter(({ owner }) => owner === first);
        const holds = own
          .slice(0, isWhole ? HOLDS_MAX.all : HOLDS_MAX.first)
          .map((step) => nameIn(own, step));
        return [...holds, ...(first === firsts.at(-1) && (isWhole || own.length === 0) ? [null] : [])].map(
          (hold) => ({ type: 'overlap', first, hold }) as const,
        );
      });
      progress.hasVerdict ||= forwards.responses.some((one) => one?.result === 'succeeded');
      for (const schedule of schedules) {
        const trial: UsersTrial = { ...plain, schedule };
        if (subject.cleared?.includes(keyOfTrial(trial)) === true) continue;
        const own = { ...quick, schedule };
        const outcome = yield own;
        // Mostly one order has the same bodies, and the other is not needed.
        const sameBodies = outcome.responses.every(
          (one, side) => one?.body === forwards.responses[side]?.body,
        );
        if (sameBodies || (yield* compare(own, outcome)) === null) continue;
        progress.suspects.push({ trial, isHarmful: true });
        return;
      }
      progress.left.delete(given);
    }
  },

  moves: pairs.movesOfRequests,

  *verdict(trial, outcome) {
    const found = yield* compare(trial, outcome);
    if (found === null) return { state: 'passed' };
    const { leak, orders } = found;
    const { route } = cases.requestOf(trial.case, 0);
    const [own, other] = leak.side === 0 ? ['A', 'B'] : ['B', 'A'];
    const hasValues = leak.values.length > 0;
    const cellOf = ({ responses }: Outcome): string =>
      (hasValues ? responses[leak.side]?.body : responses[leak.side]?.status) ?? '';
    const held = outcome.hit?.owner === 1 ? 'B' : 'A';
    const next = outcome.steps.find(
      ({ owner, takenUs }) => owner === outcome.hit?.owner && takenUs >= outcome.hitUntilUs,
    );
    const described = describeTwoSteps({
      rule: otherUsers.id,
      name: nameOf(route),
      route,
      message: hasValues
        ? `Two users send ${route} at once, and ${own} gets data of ${other}: ${JSON.stringify(leak.values[0])}. Neither order of the two gives that to ${own}.`
        : `Two users send ${route} at once, and ${own} succeeds. Both orders of the two refuse ${own}.`,
      cause: (first) =>
        `Fails when both run on one replica${first === '' ? '' : `, while ${held} waits${first}`}. Passes when one runs after the other.`,
      requests: trial.case.parties.map((request, side) => ({
        name: side === 0 ? 'A' : 'B',
        remark: side === 0 ? '' : 'by another user, on the same replica',
        text: textOf(request),
        response: responseIn(outcome, side),
      })),
      steps:
        outcome.hit === null
          ? []
          : [
              [`${held} waits`, outcome.hit],
              [`The other runs, then ${held} goes on`, next ?? outcome.hit],
            ],
      isKnownByFirst: true,
      outcome,
      runs: ['together', 'A then B', 'B then A'],
      rows: [
        {
          label: `response to ${own}`,
          cells: [outcome, ...orders].map(cellOf),
          area: '',
          data: '',
          counts: false,
        },
      ],
    });
    return { state: 'found', described, isHarmful: true };
  },

  variantOf: pairs.variantOfPair,
  aimOf: pairs.aimOfPair,
  namesOf: (trial) => cases.namesOfRequests(trial.case),
  isAccepted: ({ case: given }, settings) =>
    pairs.isExcepted(nameOf(cases.requestOf(given, 0).route), given.parties, settings),
};

/** Each user asks for their own thing. Or a stranger asks for the thing of its owner. */
function listed(operation: Operation, survey: Survey): readonly Listed<UsersCase>[] {
  const all = survey.operations
    .flatMap(({ instances }) => instances)
    .filter((one) => one.hasSucceeded && userOf(one) !== undefined);
  const own = operation.instances.filter((one) => all.includes(one));
  const otherBefore = (instance: Instance, some: readonly Instance[]): Instance | undefined =>
    some
      .filter((one) => userOf(one) !== userOf(instance) && isBefore(one.position, instance.position))
      .sort((a, b) => (isBefore(a.position, b.position) ? -1 : 1))
      .at(-1);
  const isUnlike = (one: Instance): boolean => bodyOf(otherBefore(one, own) ?? one) !== bodyOf(one);
  const owner = own.find(isUnlike) ?? own.find((one) => otherBefore(one, all) !== undefined);
  const stranger = owner && (otherBefore(owner, own) ?? otherBefore(owner, all));
  if (owner === undefined || stranger === undefined) return [];
  const again = (request: Request): Request => renewed(request, operation, PARTNER_NUMBER);
  const asStranger = withFields(again(owner.request), new Map([[USER, userOf(stranger) ?? '']]));
  const valuesOf = (one: Instance): readonly string[] => [
    ...valuesOfBody(bodyOf(one)),
    ...sentBy(one.request),
  ];
  const knownBy = (user: Instance, other: Instance): readonly string[] => {
    const got = new Set(all.filter((one) => userOf(one) === userOf(user)).flatMap(valuesOf));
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
      cases: both,
      firstCases: both.slice(0, 1),
      usesMemory: false,
      rank: RANK,
      depth: 'case',
      events,
      trialsPerCase: 4,
    },
  ];
}

function sentBy(request: Request): readonly string[] {
  return [...fieldsOf(request)].flatMap(([name, value]) =>
    name === USER ? [] : valuesOfBody(String(value)),
  );
}

function* compare(
  trial: UsersTrial,
  outcome: Outcome,
): Asking<UsersTrial, { readonly leak: Leak; readonly orders: readonly Outcome[] } | null> {
  const orders = [
    yield { ...trial, schedule: pairs.ordered(0, 1) },
    yield { ...trial, schedule: pairs.ordered(1, 0) },
  ];
  const leak = leakIn(outcome, orders, { sent: trial.case.parties.map(sentBy), known: trial.case.known });
  return leak && { leak, orders };
}
