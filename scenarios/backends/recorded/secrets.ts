/** Lists the secrets of a whole recording, and decides where each has come from. */
import { isPassword, isCardNumber } from '../../engine/secrets/secrecy.ts';
import { ValueSearch } from '../../programs/services/journeys/encodings.ts';
import { fieldsOf, type Field } from '../../programs/services/journeys/fields.ts';
import { givenFieldsOf } from '../../programs/services/journeys/in-texts.ts';
import { SIGN_HEADER } from '../../programs/services/clients/signing.ts';
import { credentialsIn, withCredentials } from './credentials.ts';
import type { Exchange } from './har.ts';
import type { Logins } from './logins.ts';
import { hasSucceeded, isLogin, writes } from './operations.ts';

/**
 * - `given`: a response gave it.
 * - `chosen`: a write sets it, and a response repeats it.
 * - `password`: a write sets it, as a sign-up does.
 * - `refused`: no request has succeeded with it.
 * - `card`: it is the number of a card. A program may check its form.
 * - `outside`: it came from outside the recording, and becomes a variable.
 */
export type Origin = 'given' | 'chosen' | 'password' | 'refused' | 'card' | 'outside';

export interface Secret {
  readonly value: string;
  /** That of its first field. */
  readonly name: string;
  readonly origin: Origin;
}

/** A shorter value may stand in any text by chance. */
export const DISTINCT_LENGTH = 8;
/** A shorter value may also equal a whole field by chance. */
const FIELD_LENGTH = 4;

/** In the order in which they first come. */
export function secretsOf(
  exchanges: readonly Exchange[],
  { passwordNames, steps }: Logins,
): readonly Secret[] {
  const sent = exchanges.map(({ request }) => credentialsIn(request, passwordNames));
  const shown = exchanges.map(({ response }) => givenFieldsOf(response).map(({ value }) => value));
  const lastShown = new Map(shown.flatMap((values, step) => values.map((value) => [value, step] as const)));
  // Only a request that has worked proves that its credential is real.
  const working = new Set(
    exchanges.flatMap((one, step) => (hasSucceeded(one) ? sent[step]!.map(({ value }) => value) : [])),
  );
  const earlier = new Set<string>();
  const originOf = (field: Field, exchange: Exchange, step: number): Origin => {
    if (!working.has(field.value)) return 'refused';
    if (earlier.has(field.value) && !isPassword(field)) return 'given';
    if (!sets(exchange, field) || steps.includes(step)) return 'outside';
    if (isPassword(field)) return 'password';
    // The signature of a webhook says who sends it, so a token in its body is only data.
    const isSigned = exchange.request.headers.some(([name]) => name === SIGN_HEADER);
    return isSigned || (lastShown.get(field.value) ?? -1) >= step ? 'chosen' : 'outside';
  };
  const secrets = new Map<string, Secret>();
  const add = ({ value, names }: Field, origin: Origin): void => {
    if (secrets.has(value)) return;
    secrets.set(value, { value, name: names.at(-1) ?? '', origin: isCardNumber(value) ? 'card' : origin });
  };
  for (const [step, exchange] of exchanges.entries()) {
    for (const field of sent[step]!)
      if (hasSucceeded(exchange) || !working.has(field.value)) add(field, originOf(field, exchange, step));
    for (const value of shown[step]!) earlier.add(value);
    for (const field of credentialsIn(exchange.response)) if (mayBeGiven(field)) add(field, 'given');
  }
  return [...secrets.values()];
}

/** Whether the request stores this value. A login, or a field for the old password, only shows it. */
export function sets(exchange: Exchange, { place, names }: Field): boolean {
  const isOld = names.slice(-2).some((name) => /current|^old|_old|Old|existing/.test(name));
  return !isOld && (place === 'body' || place === 'text') && writes(exchange) && !isLogin(exchange);
}

/** A short one counts only if it is a code or a password. */
function mayBeGiven(field: Field): boolean {
  const { value } = field;
  return (
    value.length >= DISTINCT_LENGTH ||
    (value.length >= FIELD_LENGTH && (/\d/.test(value) || isPassword(field)))
  );
}

/**
 * The secrets that are also words of the application: the password `admin` of the user `admin`, or `password`
 * itself. A later use in another field does not count, because a client may send a code back anywhere.
 */
export function ordinaryAmong(
  secrets: readonly string[],
  exchanges: readonly Exchange[],
  { passwordNames }: Logins,
): ReadonlySet<string> {
  const words = secrets.filter(
    (value) => value.length < DISTINCT_LENGTH || /^[A-Za-z][a-z_-]{0,14}\d{0,2}$/.test(value),
  );
  const search = new ValueSearch(words.filter(({ length }) => length >= DISTINCT_LENGTH));
  const ordinary = new Set(words.filter(({ length }) => length < FIELD_LENGTH));
  const met = new Set<string>();
  const messages =
    words.length === 0 ? [] : exchanges.flatMap(({ request, response }) => [request, response]);
  for (const message of messages) {
    const own = new Set<string>();
    const take = ({ value }: Field): string => {
      own.add(value);
      return '';
    };
    const others = fieldsOf(withCredentials(message, take, passwordNames));
    const names = [...message.headers.map(([name]) => name), ...fieldsOf(message).flatMap(namesOf)];
    for (const word of search.foundIn([...new Set(names)].join(' '))) ordinary.add(word);
    // A response may repeat the code that it gives. A request that has its password twice names a user so.
    const isRepeat = (value: string): boolean => met.has(value) || (message.target === '' && own.has(value));
    for (const { value } of others) if (words.includes(value) && !isRepeat(value)) ordinary.add(value);
    for (const value of own) met.add(value);
  }
  return ordinary;
}

/** A route may have the word `password`, too. */
function namesOf({ place, names, value }: Field): readonly string[] {
  return place === 'path' ? [/pass|secret|token/i.test(value) ? value : ''] : names;
}
