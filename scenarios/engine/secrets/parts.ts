/** Finds the secret parts of the variables of an env file or of the environment. */
import { percentDecoded } from '../../../core/text/plain-data.ts';
import { defined } from '../../../core/assert.ts';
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
/** A password of words stands in no text by chance from this length on. */
export const WORDS_MIN = 10;
const SEGMENT_MIN = 6;
const OPAQUE_MIN = { mixed: 7, other: 16 };
/** The value comes from another file, or from the shell. */
const reference = /^\$(\{\w+\}|[A-Z]+(_[A-Z]+)+)$/;
const nameOrPort = /^([a-z]{1,14}([_-][a-z]{1,14})*|\d{1,5})$/;
const url = /^[\w+:.-]+:\/\/(?:([^/?#]*|[^/?#:]*:[^?]*)@)?([^/?#]*)([^?#]*)(?:\?([^#]*))?/s;
const localHost = /^(localhost|127\.[\d.]+|0\.0\.0\.0|host\.docker\.internal|[^.]*)$/i;
/** Whoever knows such an address can use it. */
const secretAddress = /HOOK|SECRET|DSN/i;

/**
 * The names of scenarios, of their files, and of their services with their kinds. Reports are full of them,
 * and a replay needs them, so none is masked.
 */
export const publicWords = new SharedMap<true>('public words');

/** Notes a name, and each word in it, such as `shop` in `my-shop.ts`. */
export function notePublic(name: string): void {
  for (const word of [name, ...name.split(/[^a-z\d]+/i).filter(isShortWord)])
    if (!publicWords.all.has(word)) publicWords.set(word, true);
}

/** A secret that stays readable, because its mask would garble reports, and so give it away. */
export interface Unmaskable {
  readonly name: string;
  /** The rest of a sentence, after "because". */
  readonly why: string;
}

type Variables = Readonly<Record<string, string>>;

/** The parts that can be masked, by the name of the variable. */
export function secretPartsOf(variables: Variables): ReadonlyMap<string, readonly SecretPart[]> {
  const whyNot = obstacleIn(variables);
  return new Map(
    Object.entries(variables).map(([name, value]) => [
      name,
      ownPartsOf(name, value).filter(({ text }) => whyNot(text) === null),
    ]),
  );
}

export function unmaskableIn(variables: Variables): readonly Unmaskable[] {
  const whyNot = obstacleIn(variables);
  return Object.entries(variables).flatMap(([name, value]) => {
    const secret = ownPartsOf(name, value).findLast(({ part }) => part === 'value' || part === 'password');
    const why = secret === undefined ? null : whyNot(secret.text);
    return why === null ? [] : [{ name, why }];
  });
}

function obstacleIn(variables: Variables): (text: string) => string | null {
  // A password such as `shop` is also the name of the user or the database.
  const known = new Set(Object.entries(variables).flatMap(([name, value]) => publicWordsOf(name, value)));
  return (text) => {
    if (text.length < SECRET_MIN) return `it has fewer than ${SECRET_MIN} characters`;
    return known.has(text) || publicWords.all.has(text)
      ? 'it is also the name of a service, a user, a file or a setting'
      : null;
  };
}

function ownPartsOf(name: string, value: string): readonly SecretPart[] {
  return partsOf(name, value).filter(({ text }) => text !== '' && !reference.test(text));
}

/** An ordinary word stands inside other words, and its pieces stand everywhere. */
export function isShortWord(text: string): boolean {
  return text.length < WORDS_MIN && isPlainWords(text);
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
  const segments = path.split('/').filter((one) => one.length >= SEGMENT_MIN && !isPlainWords(one));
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
