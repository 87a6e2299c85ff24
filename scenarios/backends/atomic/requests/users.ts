/** Tracks which tokens and ids belong to which user, to resend a request as another user or log in again. */
import { least } from 'd3-array';
import { leavesOf } from '../../../../properties/backends/atomic/items.ts';
import {
  mayIdentify,
  mayLogIn,
  mayNameAccount,
} from '../../../../properties/programs/requests/name-hints.ts';
import { addAt } from '../../../../properties/map-entries.ts';
import { isBefore, type Position, type Request } from '../plan/trial.ts';
import { fieldsOf, USER, withFields, type Value } from './fields.ts';
import { byPosition, type Instance, type Operation } from './operations.ts';

/** A request that gives a user new tokens. */
export interface Login {
  readonly request: Request;
  /** By the places of the tokens in the user's headers: the text before each in the response. Empty: none. */
  readonly labels: readonly string[];
}

export type Routes = readonly Pick<Operation, 'name' | 'instances' | 'unique'>[];

/** By user, and by the place where a value has come, such as a field of a response. */
type Owned = ReadonlyMap<
  string,
  ReadonlyMap<string, readonly { readonly value: string; readonly position: Position }[]>
>;

const TOKEN = /[\w.%+/~-]{16,}/g;
const owned = new WeakMap<readonly Operation[], Owned>();

export function userOf({ fields }: Pick<Instance, 'fields'>): string | undefined {
  return fields.has(USER) ? String(fields.get(USER)) : undefined;
}

/** Likely the same for two logins of one account. So it only says whom to try first as another user. */
export function accountOf(instance: Instance): string | undefined {
  const user = userOf(instance);
  if (user === undefined) return undefined;
  const claim = claimsOf(user).find(([path]) => mayNameAccount(path));
  return claim?.join() ?? instance.asker?.find((text) => mayNameAccount(text.split('=', 1)[0] ?? '')) ?? user;
}

/** Whether a field has a token that a login has given beside that of the headers, such as a refresh token. */
export function hasTokenOfLogin(request: Request, all: readonly Operation[]): boolean {
  const instances = all.flatMap((operation) => operation.instances);
  const tokens = [...fieldsOf(request)].flatMap(([name, value]) =>
    name.startsWith('body') ? tokensIn(String(value)) : [],
  );
  const givers = instances.filter(
    ({ got = '', fields }) =>
      !fields.has(USER) &&
      tokens.some((token) => got.includes(token) && ![...fields.values()].includes(token)),
  );
  return givers.some((giver) => instances.some((user) => isLoginOf(user, giver)));
}

/** Whether its response has given this user a token. */
export function isLoginOf(user: Instance, { got = '' }: Instance): boolean {
  return tokensOf(userOf(user) ?? '[]').some((token) => got.includes(token));
}

export function bodyOf({ got = '' }: Instance): string {
  const body = got.slice(got.indexOf('\r\n\r\n') + 4);
  // A body in chunks has their sizes around it.
  return /^[\da-f]+\r\n(.*)\r\n0\r\n/s.exec(body)?.[1] ?? body;
}

/**
 * The request of the user that this one names, who names this one's user in turn. Two admins then demote each
 * other, and money goes both ways.
 */
export function mirrorOfUsers(request: Request, at: Position, all: readonly Operation[]): Request | null {
  const fields = fieldsOf(request);
  const user = userOf({ fields });
  const byUser = owned.getOrInsertComputed(all, () => ownedIn(all));
  const own = user === undefined ? undefined : byUser.get(user);
  const named = [...fields].flatMap(([name, value]) =>
    name !== USER && typeof value !== 'boolean' ? [String(value)] : [],
  );
  const earlier = (values: ReturnType<NonNullable<typeof own>['get']> = []): readonly string[] =>
    values.flatMap(({ value, position }) => (isBefore(at, position) ? [] : [value]));
  for (const [place, values] of [...(own ?? [])].sort(
    ([a], [b]) => Number(mayIdentify(b)) - Number(mayIdentify(a)),
  ))
    for (const [other, theirs] of byUser) {
      const mine = earlier(values);
      const their = earlier(theirs.get(place)).find(
        (value) => named.includes(value) && !mine.includes(value),
      );
      const my = mine.find((value) => named.includes(value)) ?? mine.at(-1);
      if (other === user || their === undefined || my === undefined) continue;
      const swap = (value: Value): Value =>
        String(value) === their ? my : String(value) === my ? their : value;
      return withFields(
        request,
        new Map([...fields].map(([name, value]) => [name, name === USER ? other : swap(value)])),
      );
    }
  return null;
}

/** Whether two values have come in the same field of one route's responses, as the ids of two accounts do. */
export function areOfOneKind(candidate: Value, other: Value, all: readonly Operation[]): boolean {
  return all.some(({ instances }) => {
    const placesOf = (wanted: Value): readonly string[] =>
      instances.flatMap((instance) =>
        givenBy(instance).flatMap(([path, value]) => (value === String(wanted) ? [path] : [])),
      );
    const places = placesOf(candidate);
    return places.length > 0 && placesOf(other).some((path) => places.includes(path));
  });
}

const given = new WeakMap<Instance, readonly (readonly [string, string])[]>();

/** The values in its response that its request lacks, by their paths. */
function givenBy(instance: Instance): readonly (readonly [string, string])[] {
  return given.getOrInsertComputed(instance, () => {
    const sent = [...instance.fields.values()].map(String);
    return [...leavesOf(bodyOf(instance))].flatMap(([path, value]) =>
      typeof value !== 'object' && typeof value !== 'boolean' && !sent.includes(String(value))
        ? [[path, String(value)] as const]
        : [],
    );
  });
}

function ownedIn(all: readonly Operation[]): Owned {
  const instances = all.flatMap((operation) => operation.instances).sort(byPosition);
  const users = [...new Set(instances.flatMap((instance) => userOf(instance) ?? []))];
  const byUser = new Map<string, Map<string, { value: string; position: Position }[]>>();
  const add = (user: string, position: Position, values: readonly (readonly [string, unknown])[]): void => {
    const places = byUser.getOrInsertComputed(user, () => new Map());
    for (const [place, value] of values) addAt(places, place, { value: String(value), position });
  };
  for (const instance of instances) {
    const { request, position, fields, asker = [], got = '' } = instance;
    const user =
      userOf(instance) ?? users.find((candidate) => tokensOf(candidate).some((token) => got.includes(token)));
    if (user === undefined) continue;
    if (!byUser.has(user)) add(user, position, claimsOf(user));
    // A login names its user, and so does the lookup of a session.
    if (!fields.has(USER))
      add(
        user,
        position,
        [...fields].map(([name, value]) => [`${request.route} ${name}`, value]),
      );
    add(
      user,
      position,
      givenBy(instance).map(([path, value]) => [`${request.route} ${path}`, value]),
    );
    add(
      user,
      position,
      asker.map((text) => text.split(/=(?=[^=]*$)/) as [string, string]),
    );
  }
  return byUser;
}

/** The values of its headers, and the fields of a JSON Web Token. */
export function claimsOf(user: string): readonly (readonly [string, unknown])[] {
  const headers = JSON.parse(user) as readonly (readonly [string, string])[];
  const payload = /\beyJ[\w-]+\.([\w-]+)\./.exec(user)?.[1] ?? '';
  const claims = payload === '' ? [] : leavesOf(Buffer.from(payload, 'base64url').toString());
  return [...claims, ...headers.map(([name, value]) => [name, value.replace(/^Bearer /, '')] as const)];
}

function tokensOf(user: string): readonly string[] {
  const headers = JSON.parse(user) as readonly (readonly [string, string])[];
  return headers.flatMap(([, value]) => tokensIn(value));
}

export function tokensIn(text: string): readonly string[] {
  return text.match(TOKEN) ?? [];
}

/** Whether it has a hash of 160 bits or more, in hex or in base64. */
export function isDigest(text: string): boolean {
  return /[\da-f]{40}|[A-Za-z\d+/]{27,}=/.test(text);
}

/** Null: no request of the walk has given the tokens of this one. */
export function loginOf(request: Request, all: Routes): Login | null {
  const user = userOf({ fields: fieldsOf(request) });
  const tokens = user === undefined ? [] : tokensOf(user);
  const instances = all
    .flatMap((operation) => operation.instances)
    .filter((instance) => instance.hasSucceeded && !instance.fields.has(USER));
  const giver = instances.find(({ got = '' }) => tokens.some((token) => got.includes(token)));
  if (giver === undefined) return null;
  const { got = '' } = giver;
  const labels = tokens.map(
    (token) => /[\w.-]+"?\s*[:=]\s*"?$/.exec(got.slice(0, Math.max(0, got.indexOf(token))))?.[0] ?? '',
  );
  // A sign-up cannot be repeated, as it has new values each time. A login takes the same fields.
  const givesAlike = (instance: Instance): boolean =>
    instance.request.http?.method === 'POST' &&
    (mayLogIn(instance.request.route) ||
      (labels.some((label) => label !== '' && instance.got?.includes(label)) &&
        [...instance.fields.keys()].some((name) => giver.fields.has(name))));
  const rankOf = ({ request: { route } }: Instance): number =>
    2 * Number(all.some(({ name, unique }) => name === route && unique.length > 0)) +
    Number(!mayLogIn(route));
  const login = least([giver, ...instances.filter(givesAlike)], rankOf) ?? giver;
  return { request: withFields(login.request, giver.fields), labels };
}

/** @param response to the login, with its cookies */
export function withNewTokens(
  request: Request,
  { labels }: Pick<Login, 'labels'>,
  response: string,
): Request {
  let user = userOf({ fields: fieldsOf(request) });
  if (user === undefined) return request;
  for (const [i, token] of tokensOf(user).entries()) {
    const label = labels[i] ?? '';
    const at = label === '' ? -1 : response.indexOf(label);
    const [next = token] = at < 0 ? [] : (response.slice(at + label.length).match(TOKEN) ?? []);
    user = user.replace(token, () => next);
  }
  return withFields(request, new Map([[USER, user]]));
}
