/** Finds the credentials in a recorded request or response. */
import { decoded, isSecret, isSecretName, keyPrefix, looksRandom, pair } from '../../engine/secrets/signs.ts';
import { fieldsOf, parsed, type Field, type Message } from '../services/journeys/fields.ts';

const sessionName = /sess|sid\b|token|auth|jwt|csrf|xsrf|remember|login/i;
const variable = /^\$\{(\w+)\}$/;
const time = /^\d{4}-\d\d-\d\d[T ][\d:.]+(Z|[+-][\d:]+)?$/;
const keyOfThing = /(for|by|sort|order|group|field|cache|object|foreign|partition|flag|feature)_?keys?$/i;
const jwt = /\beyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*/g;
const passwordInUrl = /:\/\/[\w.%-]{0,99}:([^\s@/"']{1,200})@/g;
/** A shorter value of a cookie or of `?key=` is mostly a setting. */
const OPAQUE_LENGTH = 16;

/** The placeholders of its variables, such as `${PASSWORD}`. */
export function variablesIn(message: Message): readonly string[] {
  return [...new Set(fieldsOf(message).map(({ value }) => value))].filter((value) => variable.test(value));
}

export function isPassword({ names }: Field): boolean {
  const name = names.at(-1) ?? '';
  return /pass(word|phrase|wd)?|pwd/i.test(name) && isSecretName(name);
}

/** Those in its fields, and those in texts that have no fields, such as a script or a `link` header. */
export function credentialsIn(message: Message): readonly Field[] {
  const fields = fieldsOf(message);
  const isPlainText = parsed(message.body) === undefined;
  const inText = (text: string, takesPasswords: boolean): Field[] => [
    ...[...text.matchAll(pair)]
      .map(([, name, , value]) => fieldOf(name!, decoded(value!.replace(/^["']|["'>]+$|^\w+ /g, ''))))
      .filter(
        (one) => looksRandom(one.value) || (takesPasswords && isPassword(one) && !one.value.startsWith('$')),
      ),
    ...[...text.matchAll(passwordInUrl)].map(([, value]) => fieldOf('password', value!)),
    ...[...text.matchAll(jwt)].map(([value]) => fieldOf('token', value)),
  ];
  // In a page, `password` mostly begins a piece of code. A request has no code.
  const isRequest = message.target !== '';
  const hasFields =
    !/^multipart/i.test(typeOf(message)) &&
    fields.some(({ place, names }) => place === 'body' && names[0] !== '');
  const texts = [
    ...message.headers.flatMap(([name, value]) =>
      name.endsWith('authorization') ? [] : inText(value, false),
    ),
    ...inText(message.body, isRequest && isPlainText && !hasFields),
  ];
  return [...fields, ...texts].filter(isCredential);
}

export function isCredential(field: Field): boolean {
  const { place, names, value } = field;
  const name = names.at(-1) ?? '';
  if (value === '' || variable.test(value)) return false;
  if (isPassword(field) && place !== 'path') return true;
  if (typeof parsed(value) === 'object' || /^(\/|\w+:\/\/)/.test(value) || time.test(value)) return false;
  if (keyPrefix.test(value) && looksRandom(value)) return true;
  if (place === 'cookie')
    return sessionName.test(name) || isSecretName(name) || value.length >= OPAQUE_LENGTH;
  // The name is only the segment before it, as in /auth/login.
  if (place === 'path') return isSecret(name, value) && looksRandom(value);
  if (/^(x-)?idempotency/i.test(name)) return false;
  // Most such fields name a thing of the application, as the key of a flag does.
  if (/^(keys?|hash|code)$/i.test(name) || keyOfThing.test(name))
    return looksRandom(value) || (place === 'query' && value.length >= OPAQUE_LENGTH);
  const isInSecret = sessionName.test(name) || (isSecretName(names.at(-2) ?? '') && !/id$/i.test(name));
  return isSecret(name, value) || (isInSecret && !/^author/i.test(name) && looksRandom(value));
}

function fieldOf(name: string, value: string): Field {
  return { place: 'body', names: [name], value };
}

function typeOf({ headers }: Message): string {
  return headers.find(([name]) => name === 'content-type')?.[1] ?? '';
}
