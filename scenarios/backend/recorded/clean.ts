/**
 * Replaces the secrets of a recording. A value gets the same replacement everywhere, so a request still has
 * the value that an earlier response gave.
 */
import { createHash } from 'node:crypto';
import { group } from 'd3-array';
import { fieldsOf, withFields, type Field, type Message } from '../services/journeys/fields.ts';
import { credentialsIn, isCredential, isPassword } from './credentials.ts';
import type { Exchange } from './har.ts';
import { hasSucceeded, isLogin, writes } from './operations.ts';

export interface Cleaned {
  readonly exchanges: readonly Exchange[];
  /** The names of the fields whose values a response gave, and of the passwords that the recording sets. */
  readonly given: readonly string[];
  readonly passwords: readonly string[];
  /** The same for credentials with which no request has succeeded. */
  readonly refused: readonly string[];
  /** The credentials that came from outside, by the names of their variables. */
  readonly variables: ReadonlyMap<string, string>;
}

const DISTINCT_LENGTH = 8;

export function cleaned(exchanges: readonly Exchange[]): Cleaned {
  const replacements = new Map<string, string>();
  const given = new Set<string>();
  const passwords = new Set<string>();
  const variables = new Map<string, string>();
  const madeUp = (): string =>
    createHash('sha256').update(String(replacements.size)).digest('hex').slice(0, 24);
  const isNew = (field: Field): boolean => !replacements.has(field.value);
  // Only a request that has worked proves that its credential is real.
  const working = new Set(
    exchanges.filter(hasSucceeded).flatMap(({ request }) => credentialsIn(request).map(({ value }) => value)),
  );
  const shown = new Set<string>();
  const refused = new Set<string>();
  for (const exchange of exchanges) {
    for (const field of credentialsIn(exchange.request)) {
      const { value } = field;
      if (!isNew(field) || (!hasSucceeded(exchange) && working.has(value))) continue;
      const name = field.names.at(-1) ?? '';
      if (!working.has(value)) {
        refused.add(name);
        replacements.set(value, `wrong${madeUp()}`.slice(0, value.length));
      } else if (shown.has(value) && !isPassword(field)) {
        given.add(name);
        replacements.set(value, `madeUp${madeUp()}`);
      } else if (setsPassword(exchange, field)) {
        passwords.add(name);
        replacements.set(value, `Made-Up-${passwords.size}${replacements.size}-pw!`);
      } else replacements.set(value, `\${${addVariable(variables, name, value)}}`);
    }
    for (const { value } of fieldsOf(exchange.response)) shown.add(value);
    for (const field of credentialsIn(exchange.response)) {
      if (!isNew(field) || field.value.length < DISTINCT_LENGTH) continue;
      given.add(field.names.at(-1) ?? '');
      replacements.set(field.value, `madeUp${madeUp()}`);
    }
  }
  const replace = replacer(replacements);
  return {
    exchanges: exchanges.map((one) => ({
      ...one,
      request: replace(one.request),
      response: replace(one.response),
    })),
    given: [...given],
    passwords: [...passwords],
    refused: [...refused],
    variables,
  };
}

function setsPassword(exchange: Exchange, field: Field): boolean {
  const isOld = /current|old|existing/i.test(field.names.at(-1) ?? '');
  return isPassword(field) && !isOld && field.place === 'body' && writes(exchange) && !isLogin(exchange);
}

function addVariable(variables: Map<string, string>, field: string, value: string): string {
  const base = (field || 'secret')
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/\W+/g, '_')
    .replace(/^_(?=[a-z])/i, '')
    .toUpperCase();
  let name = base;
  for (let number = 2; variables.has(name); number += 1) name = `${base}_${number}`;
  variables.set(name, value);
  return name;
}

function replacer(replacements: ReadonlyMap<string, string>): (message: Message) => Message {
  const inField = (field: Field): string => {
    const replacement = replacements.get(field.value);
    return replacement !== undefined && (isDistinct(field.value) || isCredential(field))
      ? replacement
      : field.value;
  };
  // A token may also stand inside a text, such as a script or the body of a mail.
  const spellings = [...replacements]
    .filter(([value]) => isDistinct(value))
    .flatMap(([value, to]) =>
      [value, encodeURIComponent(Buffer.from(value).toString())].map((from) => ({ from, to })),
    )
    .sort((a, b) => b.from.length - a.from.length);
  const byStart = group(spellings, ({ from }) => from.slice(0, DISTINCT_LENGTH));
  const inText = (text: string): string => {
    let result = '';
    let done = 0;
    for (const { index } of text.matchAll(/(?<![a-z\d])\S|(?<=%[\da-f]{2}|\\[nrt])\w/gi)) {
      const alike = index < done ? undefined : byStart.get(text.slice(index, index + DISTINCT_LENGTH));
      const found = alike?.find(({ from }) => text.startsWith(from, index));
      if (found !== undefined)
        [result, done] = [result + text.slice(done, index) + found.to, index + found.from.length];
    }
    return result + text.slice(done);
  };
  return (message) => {
    const { target, headers, body, ...rest } = withFields(message, inField);
    return {
      ...rest,
      target: inText(target),
      headers: headers.map(([name, value]) => [name, inText(value)]),
      body: inText(body),
    };
  };
}

/** Another value may be an ordinary word, such as `password`. It is replaced only as a credential. */
function isDistinct(value: string): boolean {
  return value.length >= DISTINCT_LENGTH && (/[^a-z]/i.test(value) || value.length >= 2 * DISTINCT_LENGTH);
}
