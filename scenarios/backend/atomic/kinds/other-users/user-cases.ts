/** Chooses the requests of other users that each route meets. */
import { common } from '../../../../../properties/atomic/areas.ts';
import { nameOfPair } from '../../../../../properties/atomic/findings.ts';
import { valuesOfBody, type UserFacts } from '../../../../../properties/atomic/other-users.ts';
import { firstOfEach, madeAt } from '../../../../../properties/map-entries.ts';
import type { Listed } from '../../search/kind.ts';
import * as cases from '../../search/cases.ts';
import { fieldsOf, textOf, USER, withFields } from '../../requests/fields.ts';
import type { Instance, Operation, Survey } from '../../requests/operations.ts';
import { PARTNER_NUMBER, removes, renewed } from '../../requests/partners.ts';
import { accountOf, bodyOf, isLoginOf, userOf } from '../../requests/users.ts';
import { isBefore, type Case, type Request } from '../../plan/trial.ts';

/** `known` has only the values that the other user has, too. */
export interface UsersCase extends Case<Request>, Pick<UserFacts, 'known' | 'foreign'> {
  /** The parties after A ask other routes. They go in turn, so one trial tells whether any matters. */
  readonly hasOtherRoutes?: true;
}

/** After the likely pairs of requests. */
const RANK = 4.2;
const OTHER_ROUTES_MAX = 8;
const FOREIGN_VALUES_MAX = 200;
const LOGS_OUT = /log-?out|sign-?out|^DELETE .*session/i;

export const nameOf = (route: string): string => nameOfPair(route, 'another user');

/** Each user asks for their own thing. Or a stranger asks for the thing of its owner. */
export function subjectsOfUsers(operation: Operation, survey: Survey): readonly Listed<UsersCase>[] {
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
  const known = [knownBy([stranger], [owner], survey), knownBy([owner], [stranger], survey)];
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
  const logouts = all.filter(
    (one) => LOGS_OUT.test(one.request.route) && isBefore(one.position, owner.position),
  );
  const isOfStranger = (one: Instance): boolean =>
    all.includes(one) &&
    accountOf(one) !== accountOf(owner) &&
    isBefore(one.position, owner.position) &&
    !logouts.some((logout) => userOf(logout) === userOf(one)) &&
    replicas.includes(one.request.http?.host ?? -1);
  // The requests after it may need what a removal takes away.
  const rivals = survey.operations
    .filter((other) => other !== operation && !removes(other) && !LOGS_OUT.test(other.name))
    .flatMap((other) =>
      other.instances
        .filter(isOfStranger)
        .slice(-1)
        .map((instance) => ({ other, instance })),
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
  const requests = rivals.map(({ other, instance }) =>
    cases.sentTo(renewed(instance.request, other, PARTNER_NUMBER), host),
  );
  const strangers = rivals.map(({ instance }) => instance);
  const known = [knownBy([owner], strangers, survey), knownBy(strangers, [owner], survey)];
  return [
    {
      ...cases.caseOf(sample, requests, [operation, ...rivals.map(({ other }) => other)], survey),
      known,
      foreign,
      hasOtherRoutes: true,
    },
  ];
}

const values = new WeakMap<Instance, readonly string[]>();

function valuesOf(one: Instance): readonly string[] {
  return madeAt(values, one, () => [...valuesOfBody(bodyOf(one)), ...sentBy(one.request)]);
}

/** The values of these other requests that the walk has given to one of the users, too. */
function knownBy(users: readonly Instance[], others: readonly Instance[], survey: Survey): readonly string[] {
  const given = firstOfEach(users, accountOf).map((user) => givenTo(user, survey));
  return [...new Set(others.flatMap(valuesOf))].filter((value) => given.some((all) => all.has(value)));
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

export function sentBy(request: Request): readonly string[] {
  return [...fieldsOf(request)].flatMap(([name, value]) =>
    name === USER ? [] : valuesOfBody(String(value)),
  );
}
