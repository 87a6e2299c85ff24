/**
 * Replaces the secrets of a recording. A value gets the same replacement everywhere, so a request still has
 * the value that an earlier response gave.
 */
import { createHash } from 'node:crypto';
import { streamOf } from '../../../sim/random/random.ts';
import { isPassword, checkDigitOf } from '../../engine/secrets/secrecy.ts';
import { fieldsOf, withFields, type Message } from '../../programs/services/journeys/fields.ts';
import { givenFieldsOf, replacerOf } from '../../programs/services/journeys/in-texts.ts';
import { SIGN_HEADER, variableOf } from '../../programs/services/clients/signing.ts';
import { variableName } from '../../engine/secrets/signs.ts';
import { withCredentials } from './credentials.ts';
import { ofSameForm } from './fresh.ts';
import type { Exchange } from './har.ts';
import { loginsIn, type Logins } from './logins.ts';
import { DISTINCT_LENGTH, ordinaryAmong, secretsOf, sets, type Secret } from './secrets.ts';

export interface Cleaned {
  readonly exchanges: readonly Exchange[];
  readonly secrets: readonly Secret[];
  /** The credentials that came from outside, by the names of their variables. */
  readonly variables: ReadonlyMap<string, string>;
  /** With those that the file had already. */
  readonly variableNames: readonly string[];
}

/** Two secrets may overlap, or share a piece of base64. One round then replaces only one of them. */
const ROUNDS_MAX = 4;
const madeUpEarlier = /^((madeUp|wrong)[\da-f]{24}|Made-Up-\d+-pw!|90000000\d{7})$/;

/** @param more secrets that no name or form shows */
export function cleaned(exchanges: readonly Exchange[], more: readonly string[] = []): Cleaned {
  const logins = loginsIn(exchanges);
  // A file that is cleaned again has made-up values and variables already.
  const named = secretsOf(exchanges, logins).filter(({ value }) => !madeUpEarlier.test(value));
  const inFile = valuesOf(exchanges);
  const unnamed = more
    .filter((value) => named.every((one) => one.value !== value))
    .map((value): Secret => ({ value, name: '', origin: 'given' }));
  const replacements = replacementsOf([...named, ...unnamed], inFile);
  const variables = new Map(
    [...replacements].flatMap(([value, to]) => namesIn([to]).map((name) => [name, value] as const)),
  );
  const replace = replacer(replacements, ordinaryAmong([...replacements.keys()], exchanges, logins), logins);
  return {
    exchanges: mapMessages(exchanges, replace),
    secrets: named,
    variables,
    variableNames: namesIn([...inFile, ...replacements.values()]),
  };
}

/** The variable of a signature is left out, because the programs have it. */
function valuesOf(exchanges: readonly Exchange[]): ReadonlySet<string> {
  const fields = exchanges.flatMap(({ request, response }) => [
    ...fieldsOf(request),
    ...givenFieldsOf(response),
  ]);
  return new Set(fields.flatMap(({ names, value }) => (names[0] === SIGN_HEADER ? [] : value)));
}

/** Those of the variables among these values. A template of the application mostly has lower case. */
function namesIn(values: readonly string[]): readonly string[] {
  return values.flatMap((value) => variableOf(value) ?? []).filter((name) => name === name.toUpperCase());
}

/**
 * A recording may have a variable for a value that a write sets and its response repeats. With a value in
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
    case 'card':
      return testCardOf(value, position);
    case 'outside':
      return `\${${variableName(name)}${attempt === 1 ? '' : `_${attempt}`}}`;
  }
}

/** It keeps the brand, the length and the spaces. */
function testCardOf(card: string, position: number): string {
  const digits = card.replace(/\D/g, '');
  const body = digits.slice(0, 2) + String(position).padStart(digits.length - 3, '0');
  const made = [...(body + checkDigitOf(body))];
  return card.replace(/\d/g, () => made.shift() ?? '');
}

function hexOf(position: number): string {
  return createHash('sha256').update(String(position)).digest('hex').slice(0, 24);
}

/** @param ordinary these are replaced only where they are credentials */
function replacer(
  replacements: ReadonlyMap<string, string>,
  ordinary: ReadonlySet<string>,
  { passwordNames }: Logins,
): (message: Message) => Message {
  const own = new Map([...replacements].filter(([value]) => !ordinary.has(value)));
  const distinct = new Map([...own].filter(([value]) => value.length >= DISTINCT_LENGTH));
  const inTexts = replacerOf(distinct);
  return (message) => {
    let result = withCredentials(message, ({ value }) => replacements.get(value) ?? value, passwordNames);
    result = withFields(result, ({ value }) => own.get(value) ?? value);
    for (let round = 0, before; round < ROUNDS_MAX && result !== before; round += 1) {
      before = result;
      result = inTexts(result);
    }
    return result;
  };
}
