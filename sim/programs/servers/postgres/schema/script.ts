/** Splits a file of SQL as psql does (psqlscan.l): into statements, rows for `COPY`, and its own commands. */

export interface Statement {
  readonly kind: 'statement';
  /** Where it begins in the file. */
  readonly at: number;
  readonly text: string;
  /** The lines that follow `COPY … FROM stdin`. */
  readonly rows?: string;
  /** It ends with `\gexec`: each value of its result is a statement. */
  readonly givesStatements?: true;
}

/** A line such as `\connect shop`. */
export interface Command {
  readonly kind: 'command';
  readonly at: number;
  readonly name: string;
  readonly rest: string;
}

/** A comment; or a quoted text, the start of a body in dollars, a word, a command, or one character. */
const TOKEN =
  /--.*|\/\*|[eE]'(?:[^'\\]+|\\[^]|'')*'?|'[^']*'?|"[^"]*"?|\$(?:[a-zA-Z_\u0080-\uffff][\w\u0080-\uffff]*)?\$|[\w\u0080-\uffff][\w$\u0080-\uffff]*|\\.*|\S/g;
const ROUTINE = /^create (or replace )?(function|procedure) /;
const COPY_FROM_STDIN = /^copy .*\bfrom stdin\b/;

export function* partsOf(script: string): Generator<Statement | Command> {
  const tokens = new RegExp(TOKEN);
  let open = null as OpenStatement | null;
  /** The rows of a `COPY` begin in the next line, and other statements may come before. */
  let rows = { from: 0, to: 0 };
  for (let found; (found = tokens.exec(script)) !== null;) {
    const { 0: token, index } = found;
    if (index >= rows.from && index < rows.to) tokens.lastIndex = rows.to;
    else if (token === '/*') tokens.lastIndex = endOfComment(script, index);
    else if (token.startsWith('\\')) {
      const [, name = '', rest = ''] = /^\\([^\s;]*)(.*)/.exec(token)!;
      if (open === null || !['g', 'gexec'].includes(name)) {
        yield { kind: 'command', at: index, name, rest: rest.trim() };
        continue;
      }
      yield { ...open.upTo(script, index), ...(name === 'gexec' && { givesStatements: true }) };
      open = null;
    } else if (token === ';' && open?.isNested !== true) {
      if (open?.wantsRows === true) {
        const { text, ...range } = rowsAfter(script, Math.max(index, rows.to - 1));
        rows = { from: index < rows.from ? rows.from : range.from, to: range.to };
        yield { ...open.upTo(script, index), rows: text };
      } else if (open !== null) yield open.upTo(script, index);
      open = null;
    } else if (!token.startsWith('--')) {
      (open ??= new OpenStatement(index)).add(token);
      if (/^\$.*\$$/.test(token)) tokens.lastIndex = endOf(token, script, tokens.lastIndex);
    }
  }
  if (open !== null) yield open.upTo(script, script.length);
}

class OpenStatement {
  readonly #at: number;
  /** Its first words outside of parentheses, in lower case. */
  #words = '';
  #parentheses = 0;
  /** `BEGIN ATOMIC … END` in a function contains semicolons. */
  #blocks = 0;

  constructor(at: number) {
    this.#at = at;
  }

  get isNested(): boolean {
    return this.#parentheses > 0 || this.#blocks > 0;
  }

  get wantsRows(): boolean {
    return COPY_FROM_STDIN.test(this.#words);
  }

  add(token: string): void {
    if (token === '(') this.#parentheses += 1;
    if (token === ')' && this.#parentheses > 0) this.#parentheses -= 1;
    if (this.#parentheses > 0 || !/^\w+$/.test(token)) return;
    const word = token.toLowerCase();
    if (this.#words.length < 500) this.#words += `${word} `;
    if (!ROUTINE.test(this.#words)) return;
    if (word === 'begin' || (word === 'case' && this.#blocks > 0)) this.#blocks += 1;
    if (word === 'end' && this.#blocks > 0) this.#blocks -= 1;
  }

  upTo(script: string, end: number): Statement {
    return { kind: 'statement', at: this.#at, text: script.slice(this.#at, end) };
  }
}

/** The position after the next `mark`, or the end of the script. */
function endOf(mark: string, script: string, from: number): number {
  const at = script.indexOf(mark, from);
  return at < 0 ? script.length : at + mark.length;
}

/** Comments nest. */
function endOfComment(script: string, start: number): number {
  const marks = /\/\*|\*\//g;
  marks.lastIndex = start;
  for (let depth = 0, found; (found = marks.exec(script)) !== null;)
    if ((depth += found[0] === '/*' ? 1 : -1) === 0) return marks.lastIndex;
  return script.length;
}

/** The lines from the next one up to `\.` */
function rowsAfter(script: string, at: number): { from: number; to: number; text: string } {
  const from = endOf('\n', script, at);
  const last = /(?<=\n)\\\.\r?(\n|$)|$/g;
  last.lastIndex = from;
  const { index } = last.exec(script)!;
  return { from, to: last.lastIndex, text: script.slice(from, index) };
}
