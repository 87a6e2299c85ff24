/** Finds and replaces values that stand inside a text of a message, and are no field of their own. */
import { isCardNumber, privateKey } from '../../../engine/secrets/secrecy.ts';
import { isSecret, looksRandom, pair } from '../../../engine/secrets/signs.ts';
import { readingsOf, ValueSearch } from './encodings.ts';
import { fieldsOf, parsed, withFields, type Field, type Message } from './fields.ts';

const jwt = /\beyJ[\w-]{8,4000}\.[\w-]{8,16000}\.[\w-]*/g;
const sessionInUrl = /[;?&](\w{0,20}sess\w{0,20}|sid)=([\w.-]{16,400})/gi;
const passwordInUrl = /:\/\/[\w.%-]{0,99}:([^\s@/"']{1,200})@/g;
const numberAfterWord = /(?<=\p{L}:? )\d(?:[ -]?\d){13,15}\b/gu;
const pairOfJson = /"([\w-]{2,80})"\s*:\s*("(?:\\.|[^"\\]){8,4000}")/g;
const element = /<(?:\w+:)?([\w-]{2,80})(?:\s[^<>]{0,200})?>([^<>]{8,4000})<\//g;
/** Without one of these words, a text names no secret. */
const secretWord = /secret|pass|pwd|token|key|auth|sig|salt|cred|sess|csrf|xsrf|jwt/i;

/** Each stage that reads a recording asks for them, and a long response takes a while. */
const givenFields = new WeakMap<Message, readonly Field[]>();

/** All that a later request may take from a response. */
export function givenFieldsOf(response: Message): readonly Field[] {
  return givenFields.get(response) ?? findGivenFields(response);
}

function findGivenFields(response: Message): readonly Field[] {
  const fields = fieldsOf(response);
  const known = new Set(fields.map(({ value }) => value));
  const all = [...fields, ...secretsInTexts(response).filter(({ value }) => !known.has(value))];
  givenFields.set(response, all);
  return all;
}

/** The values behind the names of secrets in a script, an attribute or a `link` header, in any encoding. */
export function secretsInTexts(message: Message): readonly Field[] {
  const texts = message.isBinary === true ? textsOf(message).slice(0, -1) : textsOf(message);
  const tokens = texts.flatMap((text) => text.match(jwt) ?? []);
  // The claims of a token are no secrets of their own.
  const readings = texts.flatMap((text) => readingsOf(text.replace(jwt, '')));
  const found = new Map([
    ...tokens.map((value) => [value, 'token'] as const),
    ...readings.flatMap((text) => secretsIn(text, message.target !== '')),
  ]);
  return [...found].map(([value, name]) => ({ place: 'text', names: [name], value }));
}

function secretsIn(text: string, isRequest: boolean): readonly (readonly [value: string, name: string])[] {
  const named = (pattern: RegExp, valueOf: (match: RegExpExecArray) => string | undefined) =>
    [...text.matchAll(pattern)].flatMap((match) => {
      const name = match[1]!;
      const value = secretWord.test(name) ? valueOf(match) : undefined;
      return value !== undefined && mayBeSecret(name, value, isRequest) ? [[value, name] as const] : [];
    });
  return [
    ...(text.match(jwt) ?? []).map((value) => [value, 'token'] as const),
    ...(text.match(privateKey) ?? []).flatMap((value) =>
      value.includes('\\') ? [] : [[value, 'privateKey'] as const],
    ),
    ...(text.match(numberAfterWord) ?? []).filter(isCardNumber).map((value) => [value, 'card'] as const),
    ...[...text.matchAll(passwordInUrl)].map(([, value]) => [value!, 'password'] as const),
    ...(secretWord.test(text)
      ? [
          ...named(pairOfJson, ([, , quoted]) => parsed(quoted!) as string | undefined),
          ...named(sessionInUrl, ([, , value]) => value),
          ...named(element, ([, , value]) => value),
          ...named(pair, ([, , , value]) => valueOfPair(value!)),
        ]
      : []),
  ];
}

/** Undefined: it is a piece of code, or its end shows only in a reading with fewer escapes. */
function valueOfPair(written: string): string | undefined {
  const value = written.replace(/^["']|["'>]+$|^\w+ /g, '');
  const isQuoted = /^["']/.test(written);
  if (/\\|&#?\w+;/.test(value)) return undefined;
  return isQuoted || looksRandom(value) || !/[.()[\]<]/.test(value) ? value : undefined;
}

/** A page has labels and code under such names, too: `password: 'Enter your password'`. */
function mayBeSecret(name: string, value: string, isRequest: boolean): boolean {
  const isOneWord = isRequest && /^[a-z]+$/.test(value) && value !== name;
  const isWords = /^[A-Z]?[\p{Ll}\s.,:!?'/_-]*$/u.test(value) && !/[a-z]{15}/.test(value);
  return looksRandom(value) || (value.length >= 8 && (isOneWord || !isWords) && isSecret(name, value));
}

/** The target, the value of each header, and the body. */
export function textsOf({ target, headers, body }: Message): readonly string[] {
  return [target, ...headers.map(([, value]) => value), body];
}

export function valuesIn(message: Message, search: ValueSearch): ReadonlySet<string> {
  const isBinary = (text: string): boolean => message.isBinary === true && text === message.body;
  return new Set(textsOf(message).flatMap((text) => [...search.foundIn(text, isBinary(text))]));
}

/**
 * Replaces each of these values wherever it stands, also as a part of a field, and in any encoding. A message
 * without any stays the same object.
 */
export function replacerOf(replacements: ReadonlyMap<string, string>): (message: Message) => Message {
  const search = new ValueSearch(replacements.keys());
  const inText = (text: string, isBinary = false): string =>
    search.replacedIn(text, (value) => replacements.get(value)!, isBinary);
  // A field goes first, because the walk knows how to escape it. The walk goes on into one that is JSON.
  const inField = ({ value }: Field): string =>
    replacements.get(value) ?? (typeof parsed(value) === 'object' ? value : inText(value));
  return (message) => {
    if (valuesIn(message, search).size === 0) return message;
    const { target, headers, body, ...rest } = withFields(message, inField);
    return {
      ...rest,
      target: inText(target),
      headers: headers.map(([name, value]) => [name, inText(value)]),
      body: inText(body, message.isBinary),
    };
  };
}
