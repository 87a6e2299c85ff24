/** For `show --emit script`: locates the values in a request's URL, headers and body, to replace them. */
import { isUtf8 } from 'node:buffer';
import type { HttpRequest } from '../plan/trial.ts';

/** The texts of a request, as a script has them: its target, its body, and the value of each header. */
export interface Texts {
  readonly texts: readonly string[];
  readonly headerNames: readonly string[];
  readonly encoding: 'utf8' | 'latin1';
}

export interface FoundValue {
  /** Its text, by the index in `Texts`, and its range there. */
  readonly text: number;
  readonly from: number;
  readonly to: number;
  /** Without its escapes. */
  readonly value: string;
  readonly escape: '' | 'json' | 'url';
  /** The name of its field or header, or the word before it. */
  readonly label: string;
  /** `word`: a part of a longer value. */
  readonly kind: 'path' | 'field' | 'header' | 'cookie' | 'word';
}

export const TARGET = 0;
export const BODY = 1;

/** `fetch` sets these, or they would name a host of the simulation. */
const USUAL_HEADER =
  /^(host: |accept-encoding: |sec-|accept(-language)?: \*(\/\*)?$|user-agent: (node|undici)$)/;
const JSON_TOKEN = /"((?:[^"\\]|\\.)*)"(\s*:)?|-?\d[\d.eE+-]*/g;
const PAIR = /([^?&=]+)=([^&]*)/dg;
const COOKIE = /([^=;\s]+)=([^;]*)/dg;
const PART = /\bname="([^"]*)"\r\n\r\n([^\r]*)/dg;

export function textsOfRequest({ target, headers, body }: HttpRequest): Texts {
  const own = headers.filter(([name, value]) => !USUAL_HEADER.test(`${name}: ${value}`));
  const bytes = Buffer.from(body, 'latin1');
  const encoding = isUtf8(bytes) ? 'utf8' : 'latin1';
  return {
    texts: [target, bytes.toString(encoding), ...own.map(([, value]) => value)],
    headerNames: own.map(([name]) => name),
    encoding,
  };
}

export function valuesOfRequest({ texts, headerNames }: Texts): readonly FoundValue[] {
  const [target = '', body = '', ...headers] = texts;
  const [path = ''] = target.split('?');
  const segments = [...path.matchAll(/[^/]+/g)].map(({ 0: raw, index }, i, all): FoundValue => ({
    ...found(TARGET, index, raw, 'url', all[i - 1]?.[0] ?? ''),
    kind: 'path',
  }));
  const query = pairsIn(TARGET, ' '.repeat(path.length) + target.slice(path.length), PAIR, 'url');
  const ofHeaders = headers.flatMap((text, i): FoundValue[] => {
    const name = headerNames[i] ?? '';
    const index = BODY + 1 + i;
    if (name === 'cookie') return pairsIn(index, text, COOKIE, '').map((one) => ({ ...one, kind: 'cookie' }));
    const scheme = name === 'authorization' ? (/^\w+ /.exec(text)?.[0].length ?? 0) : 0;
    return [{ ...found(index, scheme, text.slice(scheme), '', name), kind: 'header' }];
  });
  const type = headers[headerNames.indexOf('content-type')] ?? '';
  return [...segments, ...query, ...valuesOfBody(body, type), ...ofHeaders].filter(
    ({ value }) => value !== '',
  );
}

/** The words of a longer value, such as a query of GraphQL or a link. */
export function wordsIn(whole: FoundValue, { texts }: Texts): readonly FoundValue[] {
  const raw = texts[whole.text]?.slice(whole.from, whole.to) ?? '';
  // A text in quotes is an argument.
  return [...raw.matchAll(/(?<=[:=]\s*\\")([^\\]+)(?=\\")|(?<!\\)[\w.@+-]+/g)].map(
    ({ 0: word, 1: quoted, index }, i, all) => ({
      ...found(
        whole.text,
        whole.from + index,
        word,
        quoted === undefined ? '' : 'json',
        all[i - 1]?.[0] ?? whole.label,
      ),
      kind: quoted === undefined ? 'word' : 'field',
    }),
  );
}

export function escaped(value: string, escape: FoundValue['escape']): string {
  if (escape === 'json') return JSON.stringify(value).slice(1, -1);
  return escape === 'url' ? encodeURIComponent(value) : value;
}

function valuesOfBody(body: string, type: string): readonly FoundValue[] {
  if (type.includes('urlencoded')) return pairsIn(BODY, body, PAIR, 'url');
  if (type.includes('multipart')) return pairsIn(BODY, body, PART, '');
  if (!/^\s*[[{]/.test(body)) return [found(BODY, 0, body, '', '')];
  const values: FoundValue[] = [];
  let label = '';
  for (const { 0: token, 1: text, 2: colon, index } of body.matchAll(JSON_TOKEN)) {
    if (text === undefined) values.push(found(BODY, index, token, '', label));
    else if (colon === undefined) values.push(found(BODY, index + 1, text, 'json', label));
    else label = text;
  }
  return values;
}

function pairsIn(text: number, whole: string, pair: RegExp, escape: FoundValue['escape']): FoundValue[] {
  return [...whole.matchAll(pair)].map(({ 1: name = '', 2: raw = '', indices }) =>
    found(text, indices?.[2]?.[0] ?? 0, raw, escape, name),
  );
}

function found(
  text: number,
  from: number,
  raw: string,
  escape: FoundValue['escape'],
  label: string,
): FoundValue {
  return { text, from, to: from + raw.length, value: unescaped(raw, escape), escape, label, kind: 'field' };
}

function unescaped(raw: string, escape: FoundValue['escape']): string {
  try {
    if (escape === 'json') return JSON.parse(`"${raw}"`) as string;
    return escape === 'url' ? decodeURIComponent(raw.replaceAll('+', ' ')) : raw;
  } catch {
    return raw;
  }
}
