/** Finds passwords by their use, in any language: the free text of a login that does not name the account. */
import { isIdName, isPassword } from '../../engine/secrets/secrecy.ts';
import { fieldsOf, type Field } from '../services/journeys/fields.ts';
import { variableOf } from '../services/signing.ts';
import { credentialsIn } from './credentials.ts';
import type { Exchange } from './har.ts';
import { isLogin, methodOf } from './operations.ts';

type Sent = Pick<Exchange, 'method' | 'request' | 'status' | 'response'>;

export interface Logins {
  /** In lower case. A field with such a name holds a password in other requests, too. */
  readonly passwordNames: readonly string[];
  /** The exchanges that show such a password, and do not set it. */
  readonly steps: readonly number[];
  /** Other free texts of logins, with the index of their exchange. */
  readonly unsure: readonly { readonly step: number; readonly name: string }[];
}

/** A sign-up has more, and most of them are no secrets. */
const TEXTS_MAX = 4;
const PASSWORD_LEAST = 4;
const CREATED = 201;
const mailOrPhone = /^[^\s@]+@[^\s@]+\.[a-z]{2,}$|^\+[\d ()-]{7,}$/i;
/** A switch, an address, a language, a date, a UUID, or a query of GraphQL. */
const noFreeText =
  /^(true|false|null|[a-z]{2}-[A-Z]{2})$|^(\w+:\/)?\/|^\d{4}-\d\d-\d\d|^[\da-f]{8}-[\da-f-]{27}$|[{}]/;
/** A setting such as `android` or `client_credentials` looks so, and only a weak password does. */
const plainWord = /^[A-Za-z][a-z]*([_ -][a-z]+)*$/;

export function loginsIn(exchanges: readonly Sent[]): Logins {
  const shown = new Set(exchanges.flatMap(({ response }) => fieldsOf(response).map(({ value }) => value)));
  const found = exchanges.map((exchange) => (mayLogIn(exchange) ? freeTextsOf(exchange, shown) : []));
  const passwords = found.flatMap((texts) => {
    const strong = texts.filter(({ value }) => !plainWord.test(value));
    return strong.length > 0 ? strong : texts.slice(0, 1);
  });
  // A sign-up may give a token, too. Then a login with its password follows on another route.
  const signsUp = (step: number): boolean =>
    exchanges[step]?.status === CREATED ||
    found.some(
      (texts, later) =>
        later > step &&
        exchanges[later]?.request.target !== exchanges[step]?.request.target &&
        texts.some(({ value }) => found[step]?.some((own) => own.value === value)),
    );
  return {
    passwordNames: [...new Set(passwords.map((field) => nameOf(field).toLowerCase()))],
    steps: found.flatMap((texts, step) => (texts.length > 0 && !signsUp(step) ? step : [])),
    unsure: found.flatMap((texts, step) =>
      texts.flatMap((field) => (passwords.includes(field) ? [] : { step, name: nameOf(field) })),
    ),
  };
}

/** Its name says so, or it has no credential and gets one. */
function mayLogIn(exchange: Sent): boolean {
  const { request, status, response } = exchange;
  if (methodOf(exchange) !== 'POST' || fieldsOf(request).some(isPassword)) return false;
  const isAnonymous = credentialsIn(request).every(({ place }) => place === 'cookie');
  return isLogin(exchange) || (status < 400 && isAnonymous && credentialsIn(response).some(isNewTo(request)));
}

function isNewTo(request: Sent['request']): (given: Field) => boolean {
  const sent = fieldsOf(request);
  return ({ value }) => sent.every((field) => field.value !== value);
}

/** @param shown the values of all responses. None shows a password */
function freeTextsOf(exchange: Sent, shown: ReadonlySet<string>): readonly Field[] {
  const texts = fieldsOf(exchange.request).filter(
    (field) => field.place === 'body' && nameOf(field).length > 1 && !noFreeText.test(field.value),
  );
  const known = texts.find(({ value }) => mailOrPhone.test(value) || shown.has(value));
  // A request that only starts a session, as for a cart, names no account.
  const account = known ?? (isLogin(exchange) || texts.length === 2 ? texts[0] : undefined);
  if (account === undefined || (texts.length > TEXTS_MAX && !isLogin(exchange))) return [];
  return texts.filter(
    (field) =>
      field !== account &&
      field.value.length >= PASSWORD_LEAST &&
      !shown.has(field.value) &&
      !mailOrPhone.test(field.value) &&
      !isIdName(nameOf(field)) &&
      !isOfProtocol(field) &&
      variableOf(field.value) === undefined,
  );
}

/** The fields of OAuth (RFC 6749) and GraphQL have fixed meanings. */
function isOfProtocol(field: Field): boolean {
  return /^(grant_type|response_type|scope|state|code|operationName)$/.test(nameOf(field));
}

function nameOf({ names }: Field): string {
  return names.at(-1) ?? '';
}
