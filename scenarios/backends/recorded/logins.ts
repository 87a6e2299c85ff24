/** Finds passwords in a recording by how logins use them, so that field names in any language work. */
import { isIdName, isPassword } from '../../engine/secrets/secrecy.ts';
import { fieldsOf, type Field } from '../../programs/services/journeys/fields.ts';
import { variableOf } from '../../programs/services/clients/signing.ts';
import { withCredentials, hasNameAmong, credentialsIn } from './credentials.ts';
import type { Exchange } from './har.ts';
import { isLogin, methodOf } from './operations.ts';

type Sent = Pick<Exchange, 'method' | 'request' | 'status' | 'response'>;

export interface Logins {
  /** A field with such a name holds a password in other requests, too. */
  readonly passwordNames: readonly string[];
  /** The exchanges that show such a password, and do not set it. */
  readonly steps: readonly number[];
  /** Other free texts of logins, with the index of their exchange. */
  readonly unsure: readonly { readonly step: number; readonly name: string }[];
}

/** The free texts of one request. */
interface Texts {
  readonly password?: Field | undefined;
  readonly unsure: readonly Field[];
}

/** A sign-up has more, and most of them are no secrets. */
const TEXTS_MAX = 4;
const PASSWORD_LEAST = 4;
const mailOrPhone = /^[^\s@]+@[^\s@]+\.[a-z]{2,}$|^\+[\d ()-]{7,}$/i;
/** A switch, a language, an address, a date, a UUID, JSON, or a query of GraphQL. */
const noFreeText =
  /^(true|false|null|[a-z]{2}-[A-Z]{2}|[\da-f]{8}-[\da-f-]{27})$|^(\w+:\/\/|\d{4}-\d\d-\d\d|\{\s*"|\s*(query|mutation)\b.*\{)/s;

export function loginsIn(exchanges: readonly Sent[]): Logins {
  const shown = new Set(exchanges.flatMap(({ response }) => fieldsOf(response).map(({ value }) => value)));
  const found = exchanges.map((exchange) => textsOf(exchange, shown));
  const pathOf = (step: number): string | undefined => exchanges[step]?.request.target.split('?')[0];
  // A sign-up may give a token, too. Then a login with its password follows on another route.
  const signsUp = ({ value }: Field, step: number): boolean =>
    found.some(
      ({ password }, later) => later > step && pathOf(later) !== pathOf(step) && password?.value === value,
    );
  const passwordNames = [...new Set(found.flatMap(({ password }) => (password ? nameOf(password) : [])))];
  return {
    passwordNames,
    steps: found.flatMap(({ password }, step) => (password && !signsUp(password, step) ? step : [])),
    unsure: found
      .flatMap(({ unsure }, step) => unsure.map((field) => ({ step, name: nameOf(field) })))
      .filter(({ name }) => !hasNameAmong(name, passwordNames)),
  };
}

/** @param shown the values of all responses. None shows a password */
function textsOf(exchange: Sent, shown: ReadonlySet<string>): Texts {
  if (methodOf(exchange) !== 'POST') return { unsure: [] };
  const named = credentialsIn(exchange.request).filter(({ place }) => place === 'body' || place === 'text');
  const fields = fieldsOf(withCredentials(exchange.request, () => ''));
  if ([...named, ...fields].some(isPassword)) return { unsure: [] };
  const texts = fields.filter(
    (field) =>
      field.place === 'body' && nameOf(field) !== '' && field.value !== '' && !noFreeText.test(field.value),
  );
  const contact = texts.find(({ value }) => mailOrPhone.test(value));
  const account = contact ?? texts.find(({ value }) => shown.has(value));
  const free = texts.filter((field) => field !== account && !shown.has(field.value) && mayBePassword(field));
  const strong = free.filter(({ value }) => isStrong(value));
  const mayLogIn = texts.length <= TEXTS_MAX && getsCredential(exchange, shown, contact !== undefined);
  // A token against forged forms comes from a response. Another secret may be all that the login needs.
  const hasProof = named.some(({ value }) => !shown.has(value));
  if (hasProof || (!isLogin(exchange) && !mayLogIn)) return { unsure: contact === undefined ? [] : strong };
  // Forms ask for the password right after the account.
  const behind = texts.slice(texts.indexOf(account ?? texts[0]!) + 1);
  const isBehind = (field: Field): boolean => behind.includes(field);
  const password =
    strong.find(isBehind) ?? strong[0] ?? free.find(isBehind) ?? (isLogin(exchange) ? free[0] : undefined);
  // A request that starts a session for something else, such as a note, has sentences.
  if (!isLogin(exchange) && contact === undefined && /\s/.test(password?.value ?? '')) return { unsure: [] };
  return { password, unsure: free.filter((field) => field !== password) };
}

/** Whether it gets one, and sends none of a user. The key of an application may go with any request. */
function getsCredential(
  { request, status, response }: Sent,
  shown: ReadonlySet<string>,
  hasContact: boolean,
): boolean {
  const isOfUser = ({ place, names, value }: Field): boolean =>
    place !== 'cookie' && (shown.has(value) || (names.includes('authorization') && !hasContact));
  const isNew = ({ value }: Field): boolean => fieldsOf(request).every((field) => field.value !== value);
  return status < 400 && !credentialsIn(request).some(isOfUser) && credentialsIn(response).some(isNew);
}

function mayBePassword(field: Field): boolean {
  const { value } = field;
  const hasOtherUse = isIdName(nameOf(field)) || isOfProtocol(field) || variableOf(value) !== undefined;
  return value.length >= PASSWORD_LEAST && !hasOtherUse;
}

/** As the usual rules for passwords demand: eight characters, of three kinds. */
function isStrong(value: string): boolean {
  const kinds = [/\p{Ll}/u, /\p{Lu}/u, /\d/, /[^\p{L}\d._-]/u].filter((kind) => kind.test(value));
  return /^\S{8,}$/.test(value) && kinds.length >= 3;
}

/** The fields of OAuth (RFC 6749) and GraphQL have fixed meanings. */
function isOfProtocol(field: Field): boolean {
  return /^(grant_type|response_type|scope|state|code|operationName)$/.test(nameOf(field));
}

function nameOf({ names }: Field): string {
  return names.at(-1) ?? '';
}
