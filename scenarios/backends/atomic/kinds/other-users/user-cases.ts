/** Chooses the requests of other users to overlap with each route, to find data that leaks between users. */
import { sort } from 'd3-array';
import { common } from '../../../../../properties/backends/atomic/areas.ts';
import { nameOfPair } from '../../../../../properties/backends/atomic/findings.ts';
import { valuesOfBody, type UserFacts } from '../../../../../properties/backends/atomic/other-users.ts';
import { firstOfEach } from '../../../../../properties/map-entries.ts';
import type { LeftOutLog } from '../../plan/caps.ts';
import { isBefore, type Case, type Request } from '../../plan/trial.ts';
import { fieldsOf, formatHttpRequest, USER, withFields } from '../../requests/fields.ts';
import { byPosition, isSafe, type Instance, type Operation, type Survey } from '../../requests/operations.ts';
import { PARTNER_NUMBER, removes, renewed } from '../../requests/partners.ts';
import { accountOf, bodyOf, isLoginOf, userOf } from '../../requests/users.ts';
import * as cases from '../../search/cases.ts';
import type { Listed } from '../../search/kind.ts';
import { RANKS } from '../../search/ranks.ts';

/** `known` has only the values that the other user has, too. */
export interface UsersCase extends Case<Request>, Pick<UserFacts, 'known' | 'foreign'> {
  /** The participants after A ask other routes. They go in turn, so one trial tells whether any matters. */
  readonly hasOtherRoutes?: true;
}

export const otherUserTrialName = (route: string): string => nameOfPair(route, 'another user');

/** Each user asks for their own thing. Or a stranger asks for the thing of its owner. */
export function subjectsOfUsers(
  operation: Operation,
  survey: Survey,
  leftOut: LeftOutLog,
): readonly Listed<UsersCase>[] {
  const all = survey.operations
    .flatMap(({ instances }) => instances)
    .filter((sent) => sent.hasSucceeded && userOf(sent) !== undefined);
  const own = operation.instances.filter((sent) => all.includes(sent));
  // If all logins seem to be of one account, that guess is no use.
  const idOf = new Set(all.map(accountOf)).size > 1 ? accountOf : userOf;
  const areTwo = (a: Instance, b: Instance): boolean => idOf(a) !== idOf(b);
  const otherBefore = (instance: Instance, some: readonly Instance[]): Instance | undefined =>
    some
      .filter((sent) => areTwo(sent, instance) && isBefore(sent.position, instance.position))
      .sort(byPosition)
      .at(-1);
  const isUnlike = (sent: Instance): boolean => bodyOf(otherBefore(sent, own) ?? sent) !== bodyOf(sent);
  const owner = own.find(isUnlike) ?? own.find((sent) => otherBefore(sent, all) !== undefined);
  const stranger = owner && (otherBefore(owner, own) ?? otherBefore(owner, all));
  if (owner === undefined || stranger === undefined) return [];
  const again = (request: Request): Request => renewed(request, operation, PARTNER_NUMBER);
  const asStranger = withFields(again(owner.request), new Map([[USER, userOf(stranger) ?? '']]));
  const known = [knownBy([stranger], [owner], survey), knownBy([owner], [stranger], survey)];
  const isOwnThing =
    own.includes(stranger) && formatHttpRequest(stranger.request) !== formatHttpRequest(owner.request);
  const both = [...(isOwnThing ? [again(stranger.request)] : []), asStranger].map((request): UsersCase => {
    const sample = {
      start: { ...owner.position, then: [] },
      request,
      expected: { status: '', writes: false },
    };
    return { ...cases.caseOf(sample, [owner.request], [operation], survey), known };
  });
  const others = withOtherRoutes(
    operation,
    all.filter((instance) => own.at(-1) === instance || areTwo(instance, own.at(-1) ?? owner)),
    survey,
    leftOut,
  );
  const work = {
    rank: RANKS.otherUsers,
    events: 2 * operation.events,
    trialsPerCase: 4,
    depth: 'case',
  } as const;
  return [
    cases.listed(otherUserTrialName(operation.name), [...both, ...others], {
      ...work,
      firstCases: both.slice(0, 1),
    }),
  ];
}

/**
 * Its last request meets the latest one of each other route, by other users. @param all that one, and theirs
 */
function withOtherRoutes(
  operation: Operation,
  all: readonly Instance[],
  survey: Survey,
  leftOut: LeftOutLog,
): readonly UsersCase[] {
  const owner = operation.instances.findLast((sent) => all.includes(sent));
  const host = owner?.request.http?.host;
  if (owner === undefined || host === undefined) return [];
  const replicas = survey.replicas?.find((hosts) => hosts.includes(host)) ?? [];
  const name = otherUserTrialName(operation.name);
  const isOfStranger = (instance: Instance): boolean =>
    all.includes(instance) &&
    isBefore(instance.position, owner.position) &&
    replicas.includes(instance.request.http?.host ?? -1);
  // A request without arguments that changes data may have ended its login, if that user sends no more.
  const latest = new Map(all.toSorted(byPosition).map((instance) => [userOf(instance), instance]));
  const mayBeOut = (instance: Instance): boolean => {
    const { fields, request, position } = latest.get(userOf(instance)) ?? instance;
    return fields.size === 1 && !isSafe(request) && isBefore(position, owner.position);
  };
  const candidates = survey.operations.flatMap((other) => {
    const sent = other === operation ? [] : other.instances.filter(isOfStranger);
    const instance = sent.findLast((own) => !mayBeOut(own)) ?? sent.at(-1);
    return instance === undefined ? [] : [{ other, instance }];
  });
  // The requests after a removal may need what it takes away, so removals come last.
  const ranked = sort(
    candidates,
    ({ other, instance }) => removes(other) || mayBeOut(instance),
    ({ other }) => -common(other.reads, operation.reads).length,
  );
  const rivals = leftOut.take('otherRoutes', name, ranked);
  if (rivals.length === 0) return [];
  const got = givenTo(owner, survey);
  const theirs = [...operation.instances.filter(isOfStranger), ...all.filter(isOfStranger)].flatMap(valuesOf);
  const foreign = leftOut.take(
    'foreignValues',
    name,
    [...new Set(theirs)].filter((value) => !got.has(value)),
  );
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

function valuesOf(instance: Instance): readonly string[] {
  return values.getOrInsertComputed(instance, () => [
    ...valuesOfBody(bodyOf(instance)),
    ...sentBy(instance.request),
  ]);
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
      .filter((sent) => sent.hasSucceeded && (accountOf(sent) === accountOf(user) || isLoginOf(user, sent)))
      .flatMap(valuesOf),
  );
}

export function sentBy(request: Request): readonly string[] {
  return [...fieldsOf(request)].flatMap(([name, value]) =>
    name === USER ? [] : valuesOfBody(String(value)),
  );
}
