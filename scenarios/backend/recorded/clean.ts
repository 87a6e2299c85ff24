/**
 * Replaces the secrets of a recording. A value gets the same replacement everywhere, so a request still has
 * the value that an earlier response gave.
 */
import { createHash } from 'node:crypto';
import { isSecret, keyPrefix, looksRandom } from '../../engine/secrets/signs.ts';
import { fieldsOf, withFields, type Field, type Message } from '../services/journeys/fields.ts';
import type { Exchange } from './har.ts';
import { hasSucceeded, isLogin, writes } from './operations.ts';

export interface Cleaned {
  readonly exchanges: readonly Exchange[];
  /** The names of the fields whose values a response gave, and of the passwords that the recording sets. */
  readonly given: readonly string[];
  readonly passwords: readonly string[];
  /** The credentials that came from outside, by the names of their variables. */
  readonly variables: ReadonlyMap<string, string>;
}

/** A shorter value may be an ordinary word. It is replaced only in fields that are named like a secret. */
const DISTINCT_LENGTH = 8;
const sessionName = /sess|sid\b|token|auth|jwt|csrf|xsrf|remember|login/i;
const variable = /^\$\{(\w+)\}$/;

export function cleaned(exchanges: readonly Exchange[]): Cleaned {
  const replacements = new Map<string, string>();
  const [given, passwords, variables] = [new Set<string>(), new Set<string>(), new Map<string, string>()];
  const madeUp = (): string =>
    createHash('sha256').update(String(replacements.size)).digest('hex').slice(0, 24);
  const isNew = (field: Field): boolean => isCredential(field) && !replacements.has(field.value);
  // Only a request that has worked proves that its credential is real.
  const working = new Set(
    exchanges.filter(hasSucceeded).flatMap(({ request }) => fieldsOf(request).map(({ value }) => value)),
  );
  const shown = new Set<string>();
  for (const exchange of exchanges) {
    for (const field of fieldsOf(exchange.request)) {
      const { value } = field;
      if (!isNew(field) || (!hasSucceeded(exchange) && working.has(value))) continue;
      const name = field.names.at(-1) ?? '';
      if (!working.has(value)) replacements.set(value, `wrong${madeUp()}`.slice(0, value.length));
      else if (shown.has(value) && !isPassword(field)) {
        given.add(name);
        replacements.set(value, `madeUp${madeUp()}`);
      } else if (isPassword(field) && field.place === 'body' && writes(exchange) && !isLogin(exchange)) {
        passwords.add(name);
        replacements.set(value, `Made-Up-${passwords.size}${replacements.size}-pw!`);
      } else replacements.set(value, `\${${addVariable(variables, name, value)}}`);
    }
    for (const field of fieldsOf(exchange.response)) {
      shown.add(field.value);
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
    variables,
  };
}

/** The name of the variable that stands for this value. */
export function variableIn(value: string): string | undefined {
  return variable.exec(value)?.[1];
}

function isPassword({ names }: Field): boolean {
  return /pass(word|phrase|wd)?|pwd/i.test(names.at(-1) ?? '');
}

function isCredential({ place, names, value }: Field): boolean {
  const name = names.at(-1) ?? '';
  if (value === '' || variable.test(value) || /^[[{]/.test(value)) return false;
  if (keyPrefix.test(value) && looksRandom(value)) return true;
  if (place === 'cookie') return sessionName.test(name) || looksRandom(value);
  // The name is only the segment before it, as in /auth/login.
  if (place === 'path') return isSecret(name, value) && looksRandom(value);
  // Most such fields name a thing of the application, as the key of a flag does.
  if (/^(idempotency.?)?(keys?|hash)$/i.test(name)) return !/^idem/i.test(name) && looksRandom(value);
  return isSecret(name, value) || (sessionName.test(name) && looksRandom(value));
}

function addVariable(variables: Map<string, string>, field: string, value: string): string {
  const base =
    field
      .replace(/([a-z])([A-Z])/g, '$1_$2')
      .replace(/\W+/g, '_')
      .toUpperCase() || 'SECRET';
  let name = base;
  for (let number = 2; variables.has(name); number += 1) name = `${base}_${number}`;
  variables.set(name, value);
  return name;
}

function replacer(replacements: ReadonlyMap<string, string>): (message: Message) => Message {
  const inField = (field: Field): string =>
    (field.value.length >= DISTINCT_LENGTH || isCredential(field)
      ? replacements.get(field.value)
      : undefined) ?? field.value;
  // A token may also stand inside a text, such as a script or the body of a mail.
  const tokens = [...replacements].filter(
    ([value]) => value.length >= DISTINCT_LENGTH && /\d|\W/.test(value),
  );
  const inText = (text: string): string =>
    tokens.reduce((result, [value, replacement]) => result.replaceAll(value, () => replacement), text);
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
