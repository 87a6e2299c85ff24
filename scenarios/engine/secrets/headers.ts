/**
 * Finds the credentials of HTTP headers, wherever they come from. A header may stand in a timeline, a log
 * line, JSON, a line of curl or the user's code.
 */
import { isOpaque } from './parts.ts';
import { secrecyOf } from './secrecy.ts';
import { looksRandom, secretEndings, variableName } from './signs.ts';

export interface Credential {
  /** For its mask: `AUTHORIZATION`, `X_API_KEY`, or the name of a cookie. */
  readonly name: string;
  readonly at: number;
  readonly text: string;
}

/**
 * `header`: it is surely one. `data`: a quoted text or a field, which may also be part of a body. `code`: the
 * value may be an expression, as in `authorization: header`.
 */
type Setting = 'header' | 'data' | 'code';

const nameEnd = `auth(?:orization|entication)?|cookie|key|session(?:-id)?|${secretEndings}`;
const quote = String.raw`\\{0,3}["'${'`'}]`;
export const mayBeHeader = new RegExp(`(?:${nameEnd})$`, 'i');
/** `a: b`, `"a":"b"`, `'a' => 'b'`, `set('a', 'b')`, `['a'] = 'b'`, and Go's `A:[b]`. */
const headerStart = new RegExp(
  String.raw`(?:${nameEnd})(${quote})?(: ?|, ?| => |\]? = )(\[ ?)?(${quote})?`,
  'gi',
);
/** Any value of these is a credential. Of others, such as `x-lock-token`, only one that looks like it. */
const credentialHeader =
  /^(?:\w+-)*(?:authorization|api-?(?:key|token|secret)|(?:auth|access|security|private|client)-(?:key|token|secret)|password)$/;
/** Without a hyphen, only these names say that a field is a header. */
const shortHeader = /^(authorization|cookie|apikey)$/;
const namesHeader = /^(authorization|(set-)?cookie|content-type|x(-[a-z]+)+)$/i;
const publicHeader = /idempotency|sec-websocket|public-key/;
const scheme = /^(?:bearer|basic|token|digest|negotiate|ntlm|api-?key|bot|key|oauth|dpop)(?: +|$)/i;
const word = /^[^\s,;"'`\\\]})…]*/;
const cookie = /([^\s=;,"'`\\]+)=((?:\\*")?)([^\s,;"'`\\\]})…]*)(?:\2(?:; ?|$))?/y;
/** A timeline lists the headers of a request in brackets. */
const inHeaderList = /\[(?:[a-z\d-]+: [^\]]*, )?$/;
const setsHeader = new RegExp(
  String.raw`(?<![\w-])([\w-]{0,40}(?:${nameEnd}))(?:${quote}?:|${quote},|(?:${quote}\])? =)([^,;\n]{1,200})`,
  'gi',
);
const constant = /\b([A-Za-z_]\w*)(?:: string)? ?[:=] ?['"`](?:Bearer )?([^\s'"`$]+)['"`]/g;
const NAME_MAX = 60;
const LIST_MAX = 1_000;
const VALUE_MAX = 16_384;

/** From left to right, without overlaps. */
export function credentialsInText(text: string): readonly Credential[] {
  const all: Credential[] = [];
  for (const match of text.matchAll(headerStart)) {
    const [whole, nameQuote = '', between = '', bracket = '', valueQuote = ''] = match;
    const at = match.index + whole.length;
    const last = all.at(-1);
    if (last !== undefined && match.index < last.at + last.text.length) continue;
    if (!between.startsWith(':') && valueQuote === '') continue;
    // Two texts with a comma between them may also be two names of headers.
    if (between.startsWith(',') && (nameQuote === '' || namesHeader.test(wordAt(text, at)))) continue;
    const end = at - (nameQuote + between + bracket + valueQuote).length;
    const before = text.slice(Math.max(0, end - NAME_MAX), end).replace(/^.*\\n/s, '');
    const name = /[\w-]*$/.exec(before)?.[0] ?? '';
    const start = end - name.length;
    const isListed = (): boolean => inHeaderList.test(text.slice(Math.max(0, start - LIST_MAX), start));
    // In code, a name with a hyphen would have quotes.
    const isHeader = nameQuote === '' && (name.includes('-') || bracket !== '' || isListed());
    const setting = valueQuote !== '' ? 'data' : isHeader ? 'header' : 'code';
    const found = credentialsIn(name, text.slice(at, at + VALUE_MAX), setting);
    all.push(...found.map((one) => ({ ...one, at: at + one.at })));
  }
  return all;
}

/** For the value of a field, such as `{ authorization: 'Bearer a' }`. */
export function credentialsInField(name: string, value: string): readonly Credential[] {
  const own = mayBeHeader.test(name) ? credentialsIn(name, value, 'data') : [];
  return own.length > 0 ? own : credentialsInText(value);
}

/**
 * The credentials that these files of code put into headers, as a text or through a constant such as `TOKEN`
 * in `authorization: 'Bearer ' + TOKEN`.
 */
export function credentialsInCode(sources: readonly string[]): readonly Credential[] {
  const headerOf = new Map<string, string>();
  for (const [, header = '', expression = ''] of sources.flatMap((code) => [...code.matchAll(setsHeader)]))
    if (credentialHeader.test(header.toLowerCase()) || /^cookie$/i.test(header))
      for (const name of expression.match(/[A-Za-z_]\w*/g) ?? []) headerOf.set(name, header);
  const ofConstants = sources
    .flatMap((code) => (headerOf.size === 0 ? [] : [...code.matchAll(constant)]))
    .flatMap(({ 1: name = '', 2: text = '', index: at }) => {
      const header = headerOf.get(name);
      return header === undefined ? [] : { name: variableName(header), at, text };
    });
  return [...sources.flatMap(credentialsInText), ...ofConstants];
}

/** @param rest the value, and all that follows it */
function credentialsIn(header: string, rest: string, setting: Setting): readonly Credential[] {
  const name = header.toLowerCase();
  if (/^(set-)?cookie$/.test(name)) return cookiesIn(rest, name === 'cookie');
  if (publicHeader.test(name) || name === 'key') return [];
  if (!name.includes('-') && !shortHeader.test(name) && setting !== 'header') return [];
  const at = scheme.exec(rest)?.[0].length ?? 0;
  const text = wordAt(rest, at);
  const isCredential =
    at > 0 ||
    (credentialHeader.test(name) &&
      (setting === 'header' || name !== 'authorization') &&
      setting !== 'code') ||
    (setting === 'code' ? looksRandom(text) : isOpaque(text));
  if (!isCredential || !isValue(text)) return [];
  // After a scheme that we do not know, the credential is the second word.
  const hasSecond = at === 0 && name.endsWith('authorization') && rest[text.length] === ' ';
  const second = hasSecond ? wordAt(rest, text.length + 1) : '';
  const found =
    isOpaque(second) || second.startsWith('${') ? { at: text.length + 1, text: second } : { at, text };
  return isValue(found.text) ? [{ name: variableName(name), ...found }] : [];
}

/** @param isList false: the other pairs are attributes, such as `Path=/` */
function cookiesIn(rest: string, isList: boolean): readonly Credential[] {
  const pairs = [...rest.matchAll(new RegExp(cookie, 'gy'))].slice(0, isList ? undefined : 1);
  return pairs.flatMap(({ 1: name = '', 2: opening = '', 3: text = '', index }) => {
    const isSecret =
      secrecyOf({ place: 'cookie', names: [name], value: text }) === 'secret' || isOpaque(text);
    const at = index + name.length + 1 + opening.length;
    return isSecret && isValue(text) ? { name: variableName(name), at, text } : [];
  });
}

function wordAt(text: string, at: number): string {
  return word.exec(text.slice(at))?.[0] ?? '';
}

/** Masks, variables and missing values stay, because they tell more than a new mask would. */
function isValue(text: string): boolean {
  return text !== '' && !/\$\{|^[$<%][A-Za-z_]+>?$|^(undefined|null)$/.test(text);
}
