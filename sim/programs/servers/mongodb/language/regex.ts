/** Translates the patterns of PCRE, which the real server uses, into those of JavaScript. */
import { Unsupported } from '../errors.ts';
import { entryOf, fail } from './fields.ts';

const tokens = /\\Q[^]*?(?:\\E|$)|\\[pPx]\{[^}]*\}|\\[^]|\[:\w+:\]|\{\d+(?:,\d*)?\}|\(\?P?<(?=\w)|[^]/gu;
/** Some versions of Node know some of these, and none knows all. */
const foreign = /^(?:\(\?[^:=!<]|\(\*|(?:[*+?]|\{\d+(?:,\d*)?\})\+|\\[GHKNRVXCgo])/;

const end = '(?![^])';
const everywhere: Readonly<Record<string, string>> = { '\\e': '\\x1b', '\\a': '\\x07' };
const outside: Readonly<Record<string, string>> = {
  '\\A': '(?<![^])',
  '\\z': end,
  '\\Z': `(?=\\n?${end})`,
  '\\h': '[ \\t]',
  '(?P<': '(?<',
  '{': '\\{',
  '}': '\\}',
  ']': '\\]',
};
const inside: Readonly<Record<string, string>> = {
  '\\h': ' \\t',
  '[:alpha:]': 'a-zA-Z',
  '[:digit:]': '\\d',
  '[:alnum:]': 'a-zA-Z\\d',
  '[:upper:]': 'A-Z',
  '[:lower:]': 'a-z',
  '[:space:]': '\\s',
  '[:blank:]': ' \\t',
  '[:word:]': '\\w',
  '[:xdigit:]': '\\da-fA-F',
  '[:punct:]': '!-\\/:-@\\[-`\\{-~',
};

export function regexOf(pattern: string, options: string): RegExp {
  const unknown = /[^imsux]/.exec(options);
  if (unknown) fail(51_108, `invalid flag in regex options: ${unknown[0]}`);
  const [prefix = '', inline = ''] = /^\(\?([imsx]+)\)/.exec(pattern) ?? [];
  const flags = options + inline;
  const source = translate(pattern.slice(prefix.length), flags);
  try {
    return new RegExp(source, flags.includes('i') ? 'iu' : 'u');
  } catch {
    return fail(51_091, `Regular expression is invalid: ${pattern}`);
  }
}

function literal(text: string): string {
  return [...text].map((char) => `\\u{${char.codePointAt(0)!.toString(16)}}`).join('');
}

function escapeOf(token: string): string {
  if (token.startsWith('\\Q')) return literal(token.slice(2).replace(/\\E$/, ''));
  if (token.startsWith('\\x{')) return `\\u${token.slice(2)}`;
  if (/^\\[pP]\{[A-Z][a-z]{2,}\}/.test(token)) return token.replace('{', '{Script=');
  return /^\\[^a-zA-Z\d]/.test(token) ? literal(token.slice(1)) : (entryOf(everywhere, token) ?? token);
}

function translate(pattern: string, flags: string): string {
  const byFlags: Readonly<Record<string, string>> = {
    '.': flags.includes('s') ? '[^]' : '[^\\n]',
    '^': flags.includes('m') ? '(?<![^\\n])' : '^',
    $: flags.includes('m') ? '(?![^\\n])' : outside['\\Z']!,
  };
  let source = '';
  /** The members are undefined outside a class of characters. */
  let members: string | undefined;
  let isComment = false;
  for (const { 0: token, index } of pattern.matchAll(tokens)) {
    if (members !== undefined) {
      if (token === ']' && !/^\^?$/.test(members)) [source, members] = [`${source}[${members}]`, undefined];
      else if (token === ']') members += literal(token);
      else members += entryOf(inside, token) ?? escapeOf(token);
    } else if (isComment || (flags.includes('x') && /^[\s#]$/.test(token))) {
      isComment = token === '#' || (isComment && token !== '\n');
    } else if (token === '[') {
      members = '';
    } else {
      const found = token === '(?P<' ? null : foreign.exec(pattern.slice(index));
      if (found) throw new Unsupported(`"${found[0]}" in a regular expression`);
      source += entryOf(byFlags, token) ?? entryOf(outside, token) ?? escapeOf(token);
    }
  }
  return members === undefined ? source : `${source}[${members}`;
}
