/**
 * Reads simple SQL statements: those with one table, whose `WHERE` compares columns with values. So facts and
 * properties know which rows a program means.
 */
import type { RowFacts } from '../../../../core/observe-requests.ts';
import { cachedByText } from './by-text.ts';

type Where = RowFacts['where'];
type NewValues = RowFacts['set'];
type Results = Pick<RowFacts, 'reads' | 'aliases'>;

/**
 * Finds what a statement reads and writes.
 * @param values of its parameters `$1`, `$2` …
 * @returns null if the statement is not simple
 */
export function readsAndWrites(text: string, values: readonly string[]): RowFacts | null {
  try {
    return new Parser(cachedTokens(text), values).statement();
  } catch (error) {
    if (error === notSimple) return null;
    throw error;
  }
}

/** Empty if the statement has a token that this file does not know. */
export function tokensIn(text: string): readonly Token[] {
  try {
    return tokensOf(text);
  } catch (error) {
    if (error === notSimple) return [];
    throw error;
  }
}

const cachedTokens = cachedByText(tokensIn);

const notSimple = new Error('This statement is not simple.');

export interface Token {
  readonly kind: 'word' | 'name' | 'text' | 'number' | 'parameter' | 'sign' | 'end';
  readonly text: string;
}

/** Space or a comment, and each kind of token. */
const TOKEN =
  /(\s+|--[^\n]*|\/\*.*?\*\/)|([a-z_\u0080-\uffff][\w$\u0080-\uffff]*)|"((?:[^"]|"")*)"|'((?:[^']|'')*)'|(\d+(?:\.\d+)?)|\$(\d+)|(::|[<>!=]+|[^\w\s$"'])/isy;
/** By the groups of `TOKEN`. Named groups would take most of the time. */
const kinds = ['space', 'word', 'name', 'text', 'number', 'parameter', 'sign'] as const;

function tokensOf(sql: string): readonly Token[] {
  const tokens: Token[] = [];
  const pattern = new RegExp(TOKEN);
  while (pattern.lastIndex < sql.length) {
    const found = pattern.exec(sql);
    if (found === null) throw notSimple;
    const group = found.findIndex((one: string | undefined, i) => i > 0 && one !== undefined);
    const [kind, text] = [kinds[group - 1]!, found[group]!];
    // The text in `E'\n'` has rules of its own.
    if (kind === 'word' && /^(e|b|x|n)$/i.test(text) && sql[pattern.lastIndex] === "'") throw notSimple;
    if (kind === 'word') tokens.push({ kind, text: text.toLowerCase() });
    else if (kind === 'name') tokens.push({ kind, text: text.replaceAll('""', '"') });
    else if (kind === 'text') tokens.push({ kind, text: text.replaceAll("''", "'") });
    else if (kind !== 'space') tokens.push({ kind, text });
  }
  return tokens;
}

const END: Token = { kind: 'end', text: '' };
/** Words that can follow a table, so they are not its alias. */
const clauses = new Set(
  'where set values default select on group having window union intersect except order limit offset fetch for returning using from join inner left right full cross natural tablesample'.split(
    ' ',
  ),
);
/** Words of expressions that are no columns. */
const operators = new Set(
  'all distinct case when then else end and or not is in like null true false'.split(' '),
);

class Parser {
  readonly #tokens: readonly Token[];
  readonly #values: readonly string[];
  #at = 0;

  constructor(tokens: readonly Token[], values: readonly string[]) {
    this.#tokens = tokens;
    this.#values = values;
  }

  statement(): RowFacts {
    const statement = this.#kinds();
    this.#has(';');
    if (this.#token !== END) throw notSimple;
    return statement;
  }

  #kinds(): RowFacts {
    if (this.#has('select')) return this.#select();
    if (this.#has('insert', 'into')) return this.#insert();
    if (this.#has('update')) return this.#update();
    if (this.#has('delete', 'from')) return this.#delete();
    throw notSimple;
  }

  #select(): RowFacts {
    const results = this.#results('from');
    this.#must('from');
    const table = this.#table();
    const where = this.#where();
    if (this.#has('order', 'by')) {
      do this.#expression();
      while (this.#has(','));
    }
    if (this.#has('limit')) this.#value();
    // Which rows are left out is not known.
    if (this.#has('offset') && this.#value() !== '0') throw notSimple;
    const locks = this.#has('for') && !this.#has('key', 'share');
    if (locks) while (this.#token.kind === 'word') this.#at += 1;
    return { kind: 'select', table, ...results, where, set: {}, adds: {}, locks };
  }

  #insert(): RowFacts {
    const table = this.#table();
    const columns = this.#token.text === '(' ? this.#list(() => this.#name()) : [];
    this.#must('values');
    const rows = [this.#list(() => this.#newValue())];
    while (this.#has(',')) rows.push(this.#list(() => this.#newValue()));
    const row = rows.length === 1 ? rows[0]! : [];
    const set = Object.fromEntries(
      columns.flatMap((column, i) => (i < row.length ? [[column, row[i]!]] : [])),
    );
    if (!this.#has('on', 'conflict'))
      return { kind: 'insert', table, ...this.#returning(), where: {}, set, adds: {}, locks: true };
    const keys = this.#token.text === '(' ? this.#list(() => this.#name()) : [];
    this.#must('do');
    if (this.#has('nothing'))
      return { kind: 'insert', table, ...this.#returning(), where: {}, set, adds: {}, locks: true };
    this.#must('update');
    const where: { [column: string]: string } = {};
    for (const key of keys) {
      const value = set[key];
      if (value == null) throw notSimple;
      where[key] = value;
    }
    if (keys.length === 0) throw notSimple;
    return { kind: 'update', table, where, ...this.#set(set), ...this.#returning(), locks: true };
  }

  #update(): RowFacts {
    this.#has('only');
    const table = this.#table();
    const changes = this.#set({});
    return { kind: 'update', table, ...changes, where: this.#where(), ...this.#returning(), locks: true };
  }

  #delete(): RowFacts {
    this.#has('only');
    const table = this.#table();
    const where = this.#where();
    return { kind: 'delete', table, set: {}, adds: {}, where, ...this.#returning(), locks: true };
  }

  #table(): string {
    const name = this.#name();
    const table = !this.#has('.') ? name : name === 'public' ? this.#name() : `${name}.${this.#name()}`;
    // An alias. Columns are recorded without their table, so it does not matter.
    if (this.#has('as') || (this.#isName() && !clauses.has(this.#token.text))) this.#name();
    return table;
  }

  /** @param excluded what an `INSERT` could not insert */
  #set(excluded: NewValues): Pick<RowFacts, 'set' | 'adds'> {
    this.#must('set');
    const set: { [column: string]: string | null } = {};
    const adds: { [column: string]: string } = {};
    do {
      const column = this.#column();
      this.#must('=');
      const added = this.#added(column);
      if (added !== null) adds[column] = added;
      set[column] = this.#has('excluded', '.') ? (excluded[this.#name()] ?? null) : this.#newValue();
    } while (this.#has(','));
    return { set, adds };
  }

  /** Looks at an expression such as `points - 5`, without taking it. */
  #added(column: string): string | null {
    return this.#tried(() => {
      if (this.#column() !== column) throw notSimple;
      const sign = this.#has('-') ? '-' : '';
      if (sign === '') this.#must('+');
      const value = this.#value();
      if (!this.#isAfterExpression()) throw notSimple;
      return `${sign}${value}`.replace(/^--/, '');
    }, true);
  }

  #where(): Where {
    const where: { [column: string]: string } = {};
    if (this.#has('where')) this.#conditions(where);
    return where;
  }

  #conditions(where: { [column: string]: string }): void {
    do {
      if (this.#has('(')) {
        this.#conditions(where);
        this.#must(')');
      } else if (this.#isName() && !operators.has(this.#token.text)) {
        const column = this.#column();
        const value = this.#compared();
        if ((where[column] ?? value) !== value) throw notSimple;
        where[column] = value;
      } else {
        // ORMs write `1=1`.
        const value = this.#value();
        this.#must('=');
        if (this.#value() !== value) throw notSimple;
      }
    } while (this.#has('and'));
  }

  /** The value that a column must have. */
  #compared(): string {
    if (this.#has('=')) return this.#value();
    if (this.#has('is', 'null')) return 'null';
    this.#must('in');
    const values = this.#list(() => this.#value());
    if (values.length !== 1) throw notSimple;
    return values[0]!;
  }

  #returning(): Results {
    return this.#has('returning') ? this.#results('') : { reads: [], aliases: {} };
  }

  /** The columns in the expressions up to this word. */
  #results(end: string): Results {
    const reads = new Set<string>();
    const aliases: { [name: string]: string | null } = {};
    while (!['', ';', end].includes(this.#token.text)) {
      const own: string[] = [];
      let isColumn = true;
      for (let depth = 0; depth > 0 || !['', ';', ',', end].includes(this.#token.text);) {
        if (this.#token === END || this.#token.text === 'select') throw notSimple;
        if (this.#has('as')) aliases[this.#name()] = isColumn ? own[0]! : null;
        else if (this.#has('::')) this.#name();
        else if (this.#isName() && !operators.has(this.#token.text)) {
          const name = this.#name();
          if (!['(', '.'].includes(this.#token.text)) own.push(name);
        } else if (own.length === 0 && depth === 0 && this.#has('*')) own.push('*');
        else {
          if (this.#token.text === '(') depth += 1;
          if (this.#token.text === ')') depth -= 1;
          if (!this.#has('.')) {
            isColumn = false;
            this.#at += 1;
          }
        }
      }
      for (const column of own) reads.add(column);
      this.#has(',');
    }
    return { reads: [...reads], aliases };
  }

  /** A value, or null for an expression. */
  #newValue(): string | null {
    const value = this.#tried(() => {
      const found = this.#value();
      if (!this.#isAfterExpression()) throw notSimple;
      return found;
    });
    if (value === null) this.#expression();
    return value;
  }

  /** Null, and nothing is taken, if this is not what comes next. */
  #tried(read: () => string, onlyLook = false): string | null {
    const start = this.#at;
    try {
      const found = read();
      if (onlyLook) this.#at = start;
      return found;
    } catch (error) {
      if (error !== notSimple) throw error;
      this.#at = start;
      return null;
    }
  }

  /** Skips an expression, and what follows it up to the next comma or clause. */
  #expression(): void {
    const start = this.#at;
    for (let depth = 0; depth > 0 || !this.#isAfterExpression(); this.#at += 1) {
      if (this.#token === END) throw notSimple;
      if (this.#token.text === '(') depth += 1;
      if (this.#token.text === ')') depth -= 1;
    }
    if (this.#at === start) throw notSimple;
  }

  #isAfterExpression(): boolean {
    const { kind, text } = this.#token;
    return (
      kind === 'end' ||
      (kind === 'sign' ? [',', ')', ';'].includes(text) : kind === 'word' && clauses.has(text))
    );
  }

  #value(): string {
    const sign = this.#has('-') ? '-' : '';
    const { kind, text } = this.#token;
    const isValue = ['text', 'number', 'parameter'].includes(kind) || /^(true|false|null)$/.test(text);
    const value = kind === 'parameter' ? this.#values[Number(text) - 1] : text;
    if (!isValue || value === undefined) throw notSimple;
    this.#at += 1;
    if (this.#has('::')) this.#name();
    return sign + value;
  }

  #list<T>(item: () => T): T[] {
    const items: T[] = [];
    this.#must('(');
    do items.push(item());
    while (this.#has(','));
    this.#must(')');
    return items;
  }

  /** Without its table. */
  #column(): string {
    let name = this.#name();
    while (this.#has('.')) name = this.#name();
    return name;
  }

  #name(): string {
    if (!this.#isName()) throw notSimple;
    this.#at += 1;
    return this.#tokens[this.#at - 1]!.text;
  }

  #isName(): boolean {
    return this.#token.kind === 'word' || this.#token.kind === 'name';
  }

  get #token(): Token {
    return this.#tokens[this.#at] ?? END;
  }

  /** Takes these words or signs if they come next. */
  #has(...texts: readonly string[]): boolean {
    const isNext = texts.every((text, i) => {
      const token = this.#tokens[this.#at + i];
      return token?.text === text && (token.kind === 'word' || token.kind === 'sign');
    });
    if (isNext) this.#at += texts.length;
    return isNext;
  }

  #must(text: string): void {
    if (!this.#has(text)) throw notSimple;
  }
}
