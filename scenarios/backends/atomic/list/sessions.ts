/**
 * Finds the routes that only begin, renew or end a session, by the tokens and the data that they share. They
 * work even if the application refuses all of its real work.
 */
import { common } from '../../../../properties/backends/atomic/areas.ts';
import { USER } from '../requests/fields.ts';
import { mayWrite, type Instance, type Operation, type Survey } from '../requests/operations.ts';
import { isLoginOf, tokensIn } from '../requests/users.ts';

/** @returns by route: `login` for a sign-up or a login, and `logout` if it ends or renews a session */
export function sessionRoutesIn(
  all: readonly Operation[],
  ofClients: Survey['login'],
): ReadonlyMap<string, 'login' | 'logout'> {
  const users = all.flatMap(({ instances }) => instances.filter(hasUser));
  const open = all.filter((operation) => mayWrite(operation) && !operation.instances.every(hasUser));
  const logins = open.filter(({ instances }) =>
    instances.some((giver) => !hasUser(giver) && users.some((user) => isLoginOf(user, giver))),
  );
  const signUps = open.filter((operation) => logins.some((login) => makesAccountOf(login, operation)));
  const called = all.filter(({ name }) => ofClients?.routes.some((route) => isCallOf(route, name)));
  const allLogins = ofClients === undefined ? logins : [...logins, ofClients];
  const logouts = all.filter(
    (operation) =>
      allLogins.length > 0 &&
      sendsOnlyTokens(operation, [...logins, ...called]) &&
      writesOnlySessions(operation, allLogins, all),
  );
  return new Map([
    ...logouts.map(({ name }) => [name, 'logout'] as const),
    ...[...logins, ...signUps, ...called].map(({ name }) => [name, 'login'] as const),
  ]);
}

/** The route of an OpenAPI document lacks the base path. */
function isCallOf(called: string, route: string): boolean {
  const at = route.indexOf(' ') + 1;
  return at > 0 && called.startsWith(route.slice(0, at)) && called.endsWith(route.slice(at));
}

function hasUser({ fields }: Instance): boolean {
  return fields.has(USER);
}

function valuesOf({ instances }: Operation): readonly string[] {
  return instances.flatMap(({ fields }) => [...fields.values()].map(String));
}

function makesAccountOf(login: Operation, operation: Operation): boolean {
  return (
    common(operation.writes, login.reads).length > 0 &&
    common(valuesOf(operation), valuesOf(login)).length > 0
  );
}

function sendsOnlyTokens(operation: Operation, logins: readonly Operation[]): boolean {
  const given = [...logins, operation].flatMap(({ instances }) => instances.map(({ got }) => got)).join();
  const sent = operation.instances.flatMap(({ fields }) => [...fields]);
  return (
    sent.length > 0 &&
    sent.every(
      ([name, value]) => name === USER || tokensIn(String(value)).some((token) => given.includes(token)),
    )
  );
}

function writesOnlySessions(
  operation: Operation,
  logins: readonly Pick<Operation, 'reads' | 'writes'>[],
  all: readonly Operation[],
): boolean {
  // A login may update the account that it reads, too.
  const hasSessions = (area: string): boolean =>
    logins.some(
      ({ reads, writes }) => writes.includes(area) && (operation.removes === 'only' || !reads.includes(area)),
    );
  const guarded = all.filter((other) => other !== operation && other.instances.every(hasUser));
  const hasRevokedTokens = (area: string): boolean =>
    guarded.some(mayWrite) &&
    guarded.every(({ lookups }) => lookups.includes(area)) &&
    all.every((other) => other === operation || !other.writes.includes(area)) &&
    logins.every(({ reads }) => !reads.includes(area));
  return operation.writes.every((area) => hasSessions(area) || hasRevokedTokens(area));
}
