/**
 * Replaces the secrets of a recording. A value gets the same replacement everywhere, so a request still has
 * the value that an earlier response gave.
 */
import { createHash } from 'node:crypto';
import { streamOf } from '../../../sim/random.ts';
import { ValueSearch } from '../services/journeys/encodings.ts';
import { fieldsOf, withFields, type Field, type Message } from '../services/journeys/fields.ts';
import { givenFieldsOf, replacerOf } from '../services/journeys/in-texts.ts';
import { SIGN_HEADER, variableOf } from '../services/signing.ts';
import { credentialsIn, isPassword, variableName, withCredentials } from './credentials.ts';
import { ofSameForm } from './fresh.ts';
import type { Exchange } from './har.ts';
import { hasSucceeded, isLogin, writes } from './operations.ts';

/**
 * - `given`: a response gave it.
 * - `chosen`: a write sets it, and a response repeats it.
 * - `password`: a write sets it, as a sign-up does.
 * - `refused`: no request has succeeded with it.
 * - `outside`: it came from outside the recording, and becomes a variable.
 */
export type Origin = 'given' | 'chosen' | 'password' | 'refused' | 'outside';

export interface Secret {
  readonly value: string;
  /** That of its first field. */
  readonly name: string;
  readonly origin: Origin;
}

export interface Cleaned {
  readonly exchanges: readonly Exchange[];
  readonly secrets: readonly Secret[];
  /** The credentials that came from outside, by the names of their variables. */
  readonly variables: ReadonlyMap<string, string>;
  /** With those that the file had already. */
  readonly variableNames: readonly string[];
}

/** A shorter value may stand in any text by chance. */
export const DISTINCT_LENGTH = 8;
/** A shorter value may also equal a whole field by chance. */
const FIELD_LENGTH = 4;
/** Two secrets may overlap, or share a piece of base64. One round then replaces only one of them. */
const ROUNDS_MAX = 4;
const madeUpEarlier = /^((madeUp|wrong)[\da-f]{24}|Made-Up-\d+-pw!|90000000\d{7})$/;

/** @param more secrets that no name or form shows */
export function cleaned(exchanges: readonly Exchange[], more: readonly string[] = []): Cleaned {
  const named = secretsOf(exchanges).filter(({ value }) => !madeUpEarlier.test(value));
  const unnamed = more.filter((value) => named.every((one) => one.value !== value));
  // A file that is cleaned again has made-up values and variables already.
  const sent = exchanges.flatMap(({ request }) =>
    fieldsOf(request).filter(({ names }) => names[0] !== SIGN_HEADER),
  );
  const taken = new Set(
    [...sent, ...exchanges.flatMap(({ response }) => givenFieldsOf(response))].map(({ value }) => value),
  );
  const others = unnamed.map((value): Secret => ({ value, name: '', origin: 'given' }));
  const replacements = replacementsOf([...named, ...others], taken);
  const variables = new Map(
    named.flatMap(({ value, origin }) =>
      origin === 'outside' ? [[variableOf(replacements.get(value)!)!, value]] : [],
    ),
  );
  const earlier = sent.flatMap(({ value }) => (/^\$\{[A-Z\d_]+\}$/.test(value) ? variableOf(value)! : []));
  const replace = replacer(replacements, ordinaryAmong(replacements, exchanges));
  return {
    exchanges: mapMessages(exchanges, replace),
    secrets: named,
    variables,
    variableNames: [...new Set([...earlier, ...variables.keys()])],
  };
}

/**
 * Stormglass 0.5 has made a variable of a value that a write sets and its response repeats. With a value in
 * its place, the replay can choose a new one. @param supplied by their names
 */
export function withoutChosenVariables(
  exchanges: readonly Exchange[],
  supplied: ReadonlyMap<string, string>,
): readonly Exchange[] {
  const values = new Map<string, string>();
  const met = new Set<string>();
  for (const exchange of exchanges)
    for (const field of fieldsOf(exchange.request)) {
      const name = variableOf(field.value);
      if (name === undefined || met.has(name)) continue;
      met.add(name);
      const isRepeated = fieldsOf(exchange.response).some(({ value }) => value === field.value);
      if (isRepeated && sets(exchange, field) && !isPassword(field))
        values.set(field.value, supplied.get(name) ?? name.toLowerCase().replaceAll('_', ''));
    }
  return values.size === 0 ? exchanges : mapMessages(exchanges, replacerOf(values));
}

function mapMessages(
  exchanges: readonly Exchange[],
  change: (message: Message) => Message,
): readonly Exchange[] {
  return exchanges.map((one) => ({ ...one, request: change(one.request), response: change(one.response) }));
}

/** In the order in which they first come. */
function secretsOf(exchanges: readonly Exchange[]): readonly Secret[] {
  const sent = exchanges.map(({ request }) => credentialsIn(request));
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
    if (!sets(exchange, field)) return 'outside';
    if (isPassword(field)) return 'password';
    // The signature of a webhook says who sends it, so a token in its body is only data.
    const isSigned = exchange.request.headers.some(([name]) => name === SIGN_HEADER);
    return isSigned || (lastShown.get(field.value) ?? -1) >= step ? 'chosen' : 'outside';
  };
  const secrets = new Map<string, Secret>();
  const add = ({ value, names }: Field, origin: Origin): void => {
    if (!secrets.has(value)) secrets.set(value, { value, name: names.at(-1) ?? '', origin });
  };
  for (const [step, exchange] of exchanges.entries()) {
    for (const field of sent[step]!)
      if (hasSucceeded(exchange) || !working.has(field.value)) add(field, originOf(field, exchange, step));
    for (const value of shown[step]!) earlier.add(value);
    for (const field of credentialsIn(exchange.response)) if (mayBeGiven(field)) add(field, 'given');
  }
  return [...secrets.values()];
}

function sets(exchange: Exchange, { place, names }: Field): boolean {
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

/** @param inFile the values that no replacement may have */
function replacementsOf(
  secrets: readonly Secret[],
  inFile: ReadonlySet<string>,
): ReadonlyMap<string, string> {
  const taken = new Set(inFile);
  const replacements = new Map<string, string>();
  for (const [position, secret] of secrets.entries()) {
    const attemptOf = (attempt: number): string =>
      replacementOf(secret, position + (attempt - 1) * secrets.length, attempt);
    let attempt = 1;
    while (mustDiffer(secret) && taken.has(attemptOf(attempt))) attempt += 1;
    taken.add(attemptOf(attempt));
    replacements.set(secret.value, attemptOf(attempt));
  }
  return replacements;
}

/** A short value has few replacements, and a refused one may equal any other. */
function mustDiffer({ value, origin }: Secret): boolean {
  return origin !== 'refused' && (origin !== 'chosen' || /[a-z\d]{6}/i.test(value));
}

/** Only the position and the form of a secret reach its replacement. @param attempt from 1 */
function replacementOf({ value, name, origin }: Secret, position: number, attempt: number): string {
  switch (origin) {
    case 'given':
      // A number of JSON must stay one.
      return /^\d+$/.test(value) ? String(9e14 + position) : `madeUp${hexOf(position)}`;
    case 'chosen':
      return ofSameForm(value, streamOf(position, 'made up'));
    case 'password':
      return `Made-Up-${position}-pw!`;
    case 'refused':
      return `wrong${hexOf(position)}`.slice(0, value.length);
    case 'outside':
      return `\${${variableName(name)}${attempt === 1 ? '' : `_${attempt}`}}`;
  }
}

function hexOf(position: number): string {
  return createHash('sha256').update(String(position)).digest('hex').slice(0, 24);
}

/**
 * The secrets that are also words of the application: the password `admin` of the user `admin`, or `password`
 * itself. A short one counts only if that use comes first, because a client may send a code back anywhere.
 */
function ordinaryAmong(
  secrets: ReadonlyMap<string, string>,
  exchanges: readonly Exchange[],
): ReadonlySet<string> {
  const words = [...secrets.keys()].filter(
    (value) => value.length < DISTINCT_LENGTH || /^[A-Za-z][a-z_-]{0,14}\d{0,2}$/.test(value),
  );
  const search = new ValueSearch(words.filter(({ length }) => length >= DISTINCT_LENGTH));
  const ordinary = new Set(words.filter(({ length }) => length < FIELD_LENGTH));
  const met = new Set<string>();
  const messages =
    words.length === 0 ? [] : exchanges.flatMap(({ request, response }) => [request, response]);
  for (const message of messages) {
    const own = new Set<string>();
    const others = fieldsOf(
      withCredentials(message, ({ value }) => {
        own.add(value);
        return '';
      }),
    );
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

/** @param ordinary these are replaced only where they are credentials */
function replacer(
  replacements: ReadonlyMap<string, string>,
  ordinary: ReadonlySet<string>,
): (message: Message) => Message {
  const own = new Map([...replacements].filter(([value]) => !ordinary.has(value)));
  const distinct = new Map([...own].filter(([value]) => value.length >= DISTINCT_LENGTH));
  const inTexts = replacerOf(distinct);
  return (message) => {
    let result = withCredentials(message, ({ value }) => replacements.get(value) ?? value);
    result = withFields(result, ({ value }) => own.get(value) ?? value);
    for (let round = 0, before; round < ROUNDS_MAX && result !== before; round += 1) {
      before = result;
      result = inTexts(result);
    }
    return result;
  };
}
