/** Splits Lua source into tokens. Strings are bytes, one character each. */

export interface Token {
  readonly kind: 'name' | 'keyword' | 'symbol' | 'string' | 'number' | 'end';
  readonly text: string;
  readonly line: number;
}

export class SyntaxProblem extends Error {}

const keywords = new Set(
  'and break do else elseif end false for function if in local nil not or repeat return then true until while'.split(
    ' ',
  ),
);
const space = /\s+/y;
const word = /[A-Za-z_]\w*/y;
const number = /0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?/y;
const symbol = /\.\.\.|\.\.|==|~=|<=|>=|[-+*/%^#<>=(){}[\];:,.]/y;
const longOpening = /\[(=*)\[\r?\n?/y;
const escapes: { readonly [letter: string]: string } = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

/** @throws SyntaxProblem */
export function tokensOf(source: string): readonly Token[] {
  const tokens: Token[] = [];
  let [at, line] = [source.startsWith('#') ? source.indexOf('\n') : 0, 1];
  const take = (pattern: RegExp): string | null => {
    pattern.lastIndex = at;
    const found = pattern.exec(source)?.[0] ?? null;
    if (found !== null) at += found.length;
    return found;
  };
  const passLines = (text: string): void => void (line += text.split('\n').length - 1);
  /** A long string between `[[` and `]]`, or with equals signs between the brackets. */
  const longText = (): string | null => {
    longOpening.lastIndex = at;
    const opening = longOpening.exec(source);
    if (opening === null) return null;
    const closing = `]${opening[1]}]`;
    const start = at + opening[0].length;
    const end = source.indexOf(closing, start);
    if (end < 0)
      throw new SyntaxProblem(`${line}: unfinished long string (starting at line ${line}) near '<eof>'`);
    passLines(source.slice(at, end));
    at = end + closing.length;
    return source.slice(start, end);
  };
  while (at < source.length) {
    const blank = take(space);
    if (blank !== null) passLines(blank);
    if (at >= source.length) break;
    if (source.startsWith('--', at)) {
      at += 2;
      if (longText() === null) at = source.includes('\n', at) ? source.indexOf('\n', at) : source.length;
      continue;
    }
    const from = line;
    const add = (kind: Token['kind'], text: string): void => void tokens.push({ kind, text, line: from });
    const first = source[at] as string;
    if (first === '"' || first === "'") {
      const [text, end] = quoted(source, at, line);
      passLines(source.slice(at, end));
      at = end;
      add('string', text);
      continue;
    }
    const long = first === '[' ? longText() : null;
    if (long !== null) {
      add('string', long);
      continue;
    }
    const name = take(word);
    if (name !== null) add(keywords.has(name) ? 'keyword' : 'name', name);
    else {
      const digits = take(number);
      const sign = digits === null ? take(symbol) : null;
      if (digits !== null) add('number', String(Number(digits)));
      else if (sign !== null) add('symbol', sign);
      else throw new SyntaxProblem(`${line}: unexpected symbol near '${first}'`);
    }
  }
  tokens.push({ kind: 'end', text: '<eof>', line });
  return tokens;
}

function quoted(source: string, start: number, line: number): [text: string, end: number] {
  const quote = source[start];
  let text = '';
  for (let at = start + 1; at < source.length; at += 1) {
    const character = source[at] as string;
    if (character === quote) return [text, at + 1];
    if (character === '\n') break;
    if (character !== '\\') {
      text += character;
      continue;
    }
    const code = /^\d{1,3}/.exec(source.slice(at + 1, at + 4))?.[0];
    if (code !== undefined) {
      text += String.fromCharCode(Number(code) & 255);
      at += code.length;
    } else {
      at += 1;
      text += escapes[source[at] as string] ?? source[at] ?? '';
    }
  }
  const isEnd = !source.includes('\n', start);
  const near = isEnd ? '<eof>' : source.slice(start, source.indexOf('\n', start));
  throw new SyntaxProblem(`${line}: unfinished string near '${near}'`);
}
