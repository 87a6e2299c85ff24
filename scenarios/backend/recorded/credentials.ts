/** Finds the credentials in a recorded request or response. */
import { isSecret, isSecretName, keyPrefix, looksRandom, pair } from '../../engine/secrets/signs.ts';
import { readingsOf } from '../services/journeys/encodings.ts';
import {
  fieldsOf,
  isJsonInBase64,
  parsed,
  withFields,
  type Field,
  type Message,
} from '../services/journeys/fields.ts';
import { secretsInTexts, textsOf } from '../services/journeys/in-texts.ts';
import { variableOf } from '../services/signing.ts';
import { argumentsOf } from './operations.ts';

const sessionName = /sess|sid\b|token|auth|jwt|csrf|xsrf|remember|login|hmac/i;
/** Secrets of a person, which no env file has. */
const ownSecret =
  /(recovery|backup|pass|scratch)[_-]?codes?$|^t?otp([_-]?code)?$|mnemonic|(seed|recovery)[_-]?phrase/i;
const time = /^\d{4}-\d\d-\d\d[T ][\d:.]+(Z|[+-][\d:]+)?$/;
/** A list of links may have names such as `token`. A key in base64 may begin with a slash, too. */
const plainAddress =
  /^(?=\w+:|\/$|\/.*(auth|token|log[io]|sign|api|key|user|session|callback|admin|v\d))(\w+:\/\/[\w.:-]+)?(\/[a-z_.-]{0,14}|\/v?\d{1,6})*(\?\S*)?$/;
/** Public keys, the test cards of Stripe, and the symbols of coins. */
const publicValue =
  /^(-----BEGIN (RSA )?(PUBLIC KEY|CERTIFICATE)|ssh-\w+ |(tok|pm_card)_[a-z]{3}[a-zA-Z_]*$|[A-Z]{3,5}$)/;
const keyOfThing =
  /^(sort|group|field|cache|object|foreign|partition|flag|feature|url|slug)_?[kK]eys?$|[a-z](For|By)Key$/;
/** Such a field has the meaning of the one that holds it: `password: { new: … }`. */
const partOfOuter = /^(value|data|text|raw|plain\w*|new|old|current|confirm\w*|first|second)$/i;
/** A shorter value of a cookie or of `?key=` is mostly a setting. */
const OPAQUE_LENGTH = 16;

/** The placeholders of its variables, such as `${PASSWORD}`. */
export function variablesIn(message: Message): readonly string[] {
  const whole = fieldsOf(message).flatMap(({ value }) => (variableOf(value) === undefined ? [] : value));
  const readings = textsOf(message).flatMap(readingsOf);
  return [...new Set([...whole, ...readings.flatMap((text) => text.match(/\$\{[A-Z_][A-Z\d_]*\}/g) ?? [])])];
}

/** `X_API_KEY` for `x-api-key`. */
export function variableName(field: string): string {
  return (field || 'secret')
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/\W+/g, '_')
    .replace(/^_(?=[a-z])/i, '')
    .toUpperCase();
}

export function isPassword({ names }: Field): boolean {
  const name = names.at(-1) ?? '';
  return /pass(word|phrase|wd)?|pwd/i.test(name) && isSecretName(name);
}

/** Those in its fields, and those inside its texts. Each has the name that says what it is. */
export function credentialsIn(message: Message): readonly Field[] {
  const inFields: Field[] = [];
  const rest = withCredentials(message, (field) => {
    inFields.push(field);
    return '';
  });
  return [...inFields, ...[...secretsInTexts(rest), ...passwordsInText(rest)].filter(isCredential)];
}

/** Replaces the fields that are credentials. */
export function withCredentials(message: Message, replace: (field: Field) => string): Message {
  const args = argumentsOf({ request: message });
  return withFields(message, (field) => {
    const { names, label } = field;
    const outer = names.at(-2);
    const own = names.at(-1) ?? '';
    const others = [
      label,
      outer === 'variables' ? args.get(own) : undefined,
      partOfOuter.test(own) && field.place !== 'path' ? outer : undefined,
    ];
    const named = others.flatMap((name) => (name === undefined ? [] : { ...field, names: [...names, name] }));
    const credential = [field, ...named].find(isCredential);
    return credential === undefined ? field.value : replace(credential);
  });
}

/** In a page, `password` mostly begins a piece of code. A request in plain text has no code. */
function passwordsInText(message: Message): readonly Field[] {
  const hasFields = fieldsOf(message).some(({ place, names }) => place === 'body' && names[0] !== '');
  const isPlainText = parsed(message.body) === undefined && !hasFields;
  if (message.target === '' || !isPlainText) return [];
  return [...message.body.matchAll(pair)]
    .map(([, name, , value]): Field => ({
      place: 'text',
      names: [name!],
      value: value!.replace(/^["']|["'>]+$/g, ''),
    }))
    .filter((one) => isPassword(one) && !one.value.startsWith('$'));
}

function isCredential(field: Field): boolean {
  const { place, names, value } = field;
  const name = names.at(-1) ?? '';
  if (value === '' || variableOf(value) !== undefined) return false;
  if (isPassword(field) && place !== 'path') return true;
  if (hasFields(value) || [plainAddress, time, publicValue].some((form) => form.test(value))) return false;
  if (keyPrefix.test(value) && looksRandom(value) && !isJsonInBase64(value)) return true;
  // The walk goes on into an address, and finds a key in its query.
  const isAddress = /^\w+:\/\/|^\/[a-z]{2,}\//.test(value);
  if (place === 'cookie')
    return isSecretName(name) || (!isAddress && (sessionName.test(name) || value.length >= OPAQUE_LENGTH));
  // The name is only the segment before it, as in /auth/login.
  if (place === 'path') return isSecret(name, value) && looksRandom(value);
  if (/^(x-)?idempotency/i.test(name)) return false;
  // Most such fields name a thing of the application, as the key of a flag does.
  if (/^(keys?|hash|code)$/i.test(name) || keyOfThing.test(name))
    return !isAddress && (looksRandom(value) || (place === 'query' && value.length >= OPAQUE_LENGTH));
  if (isSecret(name, value) || (ownSecret.test(name) && /^(?!true$|false$).{3}/s.test(value))) return true;
  const isInSecret = sessionName.test(name) || (isSecretName(names.at(-2) ?? '') && !/id$/i.test(name));
  return isInSecret && !isAddress && !/^author/i.test(name) && looksRandom(value);
}

/** The walk goes on into such a value. */
function hasFields(value: string): boolean {
  return /^[[{]/.test(value) && /"\s*:/.test(value) && parsed(value) !== undefined;
}
