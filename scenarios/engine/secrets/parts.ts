/** Finds the secret parts of the variables of an env file or of the environment. */
import { percentDecoded } from '../../../core/text/plain-data.ts';
import { defined } from '../../../sim/defined.ts';
import { SharedMap } from '../../../sim/platform/shared-map.ts';
import { secrecyOf } from './secrecy.ts';
import { isSecret, looksRandom, pair } from './signs.ts';

export interface SecretPart {
  /** Repro files store it: `value`, `password`, `segment 2`. */
  readonly part: string;
  readonly text: string;
  /** Whether a piece of it is secret, too. Pieces of a URL, such as `https://`, are not. */
  readonly isDivisible: boolean;
}

/** Shorter values stand in every report by chance. */
const SECRET_MIN = 4;
const WORD_MIN = 6;
const OPAQUE_MIN = { mixed: 7, other: 16 };
const usualWord =
  /^(localhost|password|secret|default|example|testing|development|production|changeme|disabled|undefined)$/i;
/** The value comes from another file, or from the shell. */
const reference = /^\$(\{\w+\}|[A-Z]+(_[A-Z]+)+)$/;
const nameOrPort = /^([a-z]{1,14}([_-][a-z]{1,14})*|\d{1,5})$/;
const url = /^[\w+:.-]+:\/\/(?:([^/?#]*|[^/?#:]*:[^?]*)@)?([^/?#]*)([^?#]*)(?:\?([^#]*))?/s;
const localHost = /^(localhost|127\.[\d.]+|0\.0\.0\.0|host\.docker\.internal|[^.]*)$/i;
/** Whoever knows such an address can use it. */
const secretAddress = /HOOK|SECRET|DSN/i;

/** The names and kinds of the services in scenarios. Reports are full of them, so none counts as a secret. */
export const serviceWords = new SharedMap<true>('service words');

/** By the name of the variable. */
export function secretPartsOf(
  variables: Readonly<Record<string, string>>,
): ReadonlyMap<string, readonly SecretPart[]> {
  const all = Object.entries(variables);
  // A password such as `shop` is also the name of the user or the database.
  const known = new Set(all.flatMap(([name, value]) => publicWordsOf(name, value)));
  const isOrdinary = (text: string): boolean =>
    text.length < SECRET_MIN ||
    usualWord.test(text) ||
    reference.test(text) ||
    known.has(text) ||
    serviceWords.all.has(text) ||
    (text.length < WORD_MIN && isPlainWords(text));
  return new Map(
    all.map(([name, value]) => [name, partsOf(name, value).filter(({ text }) => !isOrdinary(text))]),
  );
}

/** Words as people write them: without digits, without capitals inside, and not too long. */
export function isPlainWords(text: string): boolean {
  return !/\d|[A-Za-z][A-Z]|[a-z]{15}/.test(text);
}

/** Whether a text stands nowhere by chance: no word, no name such as `client-12`, and no number. */
export function isOpaque(text: string): boolean {
  if (/^[\d.:-]*$/.test(text)) return false;
  const isMixed = /\d[a-z]|[a-z]\d/i.test(text);
  return !isPlainWords(text) && text.length >= (isMixed ? OPAQUE_MIN.mixed : OPAQUE_MIN.other);
}

function publicWordsOf(name: string, value: string): readonly string[] {
  const [isUrl, login = '', address = '', path = ''] = url.exec(value) ?? [];
  const user = login.includes(':') ? login.slice(0, login.indexOf(':')) : '';
  const inUrl = [user, address.replace(/:.*/s, ''), path.slice(1)];
  const words = isUrl !== undefined ? inUrl : isSecret(name, value) ? [] : [value];
  return words.filter((word) => nameOrPort.test(word));
}

function partsOf(name: string, value: string): readonly SecretPart[] {
  if (url.test(value)) return partsOfUrl(name, value);
  if (value.includes('-----BEGIN ')) return [whole('value', value), ...numbered('key', linesOfKey(value))];
  if (secrecyOf({ place: 'variable', names: [name], value }) === 'secret') return [divisible('value', value)];
  return [...numbered('setting', secretSettingsIn(value)), ...numbered('word', randomWordsIn(value))];
}

function partsOfUrl(name: string, value: string): readonly SecretPart[] {
  const [, login = '', address = '', path = '', query = ''] = defined(url.exec(value), 'the value is a URL');
  const [user = '', password = ''] = login.split(/:(.*)/s);
  const host = address.replace(/:\d*$/, '');
  const segments = path.split('/').filter((one) => one.length >= WORD_MIN && !isPlainWords(one));
  const keys = [...secretSettingsIn(query), ...randomWordsIn(query)];
  const isGuarded = secretAddress.test(`${name} ${value}`) || isSecret(name, value);
  const hasKey = password !== '' || !isPlainWords(user) || keys.length > 0 || segments.some(looksRandom);
  if (!hasKey && !(isGuarded && (segments.length > 0 || !localHost.test(host)))) return [];
  // The name of a database, or a short route, says nothing.
  const hasOwnPath = segments.length > 0 || /\w\/\w/.test(path);
  return [
    whole('value', value),
    ...(localHost.test(host) ? [] : [whole('host', host)]),
    ...(hasOwnPath ? [whole('path', path)] : []),
    ...(keys.length > 0 ? [whole('query', query)] : []),
    ...(password === '' ? [] : [whole('login', percentDecoded(login))]),
    ...(isPlainWords(user) ? [] : [divisible('user', user)]),
    divisible('password', percentDecoded(password)),
    divisible('written password', password),
    ...numbered('segment', segments),
    ...numbered('parameter', keys.map(percentDecoded)),
    ...numbered('written parameter', keys),
  ];
}

/** The first and the last line of a key in PEM are the same in all keys. */
function linesOfKey(value: string): readonly string[] {
  return value.replaceAll('\\n', '\n').match(/[A-Za-z\d+/]{16,}={0,2}/g) ?? [];
}

/** The values of `token=a` and `"password": "a"`, and the passwords of URLs. */
function secretSettingsIn(text: string): readonly string[] {
  const settings = [...text.matchAll(pair)]
    .map(([, name = '', , value = '']) => [name, value.replace(/^(["']|Bearer |Basic )|["']$/g, '')] as const)
    .filter(([name, value]) => isSecret(name, value));
  return [...settings.map(([, value]) => value), ...(text.match(/(?<=:\/\/[^:/\s]*:)[^@\s]+(?=@)/g) ?? [])];
}

function randomWordsIn(text: string): readonly string[] {
  return (text.match(/[\w+/-]{16,}={0,2}/g) ?? []).filter(looksRandom);
}

function numbered(part: string, texts: readonly string[]): SecretPart[] {
  return texts.map((text, i) => divisible(`${part} ${i + 1}`, text));
}

function whole(part: string, text: string): SecretPart {
  return { part, text, isDivisible: false };
}

function divisible(part: string, text: string): SecretPart {
  return { part, text, isDivisible: true };
}
