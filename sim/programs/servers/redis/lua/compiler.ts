/**
 * Compiles Lua 5.1 to a JavaScript function, which the engine optimises like any other. So scripts are about
 * as fast as the server itself. Existing Lua interpreters for JavaScript implement a newer version of the
 * language with different numbers, where `10 / 2` is `5.0`.
 */
import type { Token } from './tokens.ts';
import { SyntaxProblem, tokensOf } from './tokens.ts';

/** The JavaScript for a Lua expression. */
interface Code {
  readonly text: string;
  /** Whether it may have several results, or none. */
  readonly many?: true;
  /** A JavaScript condition with the same truth value. */
  readonly test?: string;
  /** The name that errors show: `local 'x'`. */
  readonly what?: string;
  /** Assigns a value to it. */
  readonly assign?: (value: string) => string;
}

type Rank = readonly [left: number, right: number];
/** The binding strength of operators on their left and right side. */
const ranks: { readonly [operator: string]: Rank } = {
  or: [1, 1],
  and: [2, 2],
  '<': [3, 3],
  '>': [3, 3],
  '<=': [3, 3],
  '>=': [3, 3],
  '~=': [3, 3],
  '==': [3, 3],
  '..': [5, 4],
  '+': [6, 6],
  '-': [6, 6],
  '*': [7, 7],
  '/': [7, 7],
  '%': [7, 7],
  '^': [10, 9],
};
const UNARY_RANK = 8;
const arithmetic: { readonly [operator: string]: string } = {
  '+': 'add',
  '-': 'subtract',
  '*': 'multiply',
  '/': 'divide',
  '%': 'modulo',
  '^': 'power',
};

/**
 * @param globals names that a script may use. Others are errors, as in Redis
 * @returns the body of a function
 * @throws SyntaxProblem
 */
export function compile(source: string, globals: ReadonlySet<string>): string {
  return new Compiler(tokensOf(source), globals).program();
}

class Compiler {
  readonly #tokens: readonly Token[];
  readonly #globals: ReadonlySet<string>;
  #at = 0;
  #scopes: Map<string, string>[] = [new Map()];
  #names = 0;
  /** Temporary variables of the current function, for values that are used twice. */
  #temporaries: string[] = [];

  constructor(tokens: readonly Token[], globals: ReadonlySet<string>) {
    this.#tokens = tokens;
    this.#globals = globals;
  }

  program(): string {
    const body = this.#function(() => this.#block());
    if (this.#token.kind !== 'end') this.#unexpected(`'<eof>' expected`);
    return body;
  }

  /* Tokens. */

  get #token(): Token {
    return this.#tokens[this.#at]!;
  }
  #is(text: string): boolean {
    const { kind } = this.#token;
    return this.#token.text === text && (kind === 'symbol' || kind === 'keyword');
  }
  #takes(text: string): boolean {
    const is = this.#is(text);
    if (is) this.#at += 1;
    return is;
  }
  #expect(text: string): void {
    if (!this.#takes(text)) this.#unexpected(`'${text}' expected`);
  }
  #name(): string {
    const { kind, text } = this.#token;
    if (kind !== 'name') this.#unexpected('<name> expected');
    this.#at += 1;
    return text;
  }
  #unexpected(problem: string): never {
    throw new SyntaxProblem(`${this.#token.line}: ${problem} near '${this.#token.text}'`);
  }

  /* Names. */

  #fresh(name: string): string {
    this.#names += 1;
    return `${name}$${this.#names}`;
  }
  #declare(name: string): string {
    const own = this.#fresh(name);
    this.#scopes.at(-1)!.set(name, own);
    return own;
  }
  #temporary(): string {
    const name = this.#fresh('');
    this.#temporaries.push(name);
    return name;
  }
  #variable(name: string, line: number): Code {
    const own = this.#scopes.findLast((scope) => scope.has(name))?.get(name);
    if (own !== undefined)
      return { text: own, what: `local '${name}'`, assign: (value) => `${own} = ${value};` };
    const text = this.#globals.has(name) ? `$${name}` : `noGlobal(${JSON.stringify(name)}, ${line})`;
    return { text, what: `global '${name}'`, assign: () => `readOnly(${line});` };
  }

  /* Statements. */

  #function(body: () => string): string {
    const outer = this.#temporaries;
    this.#temporaries = [];
    const text = body();
    const own = this.#temporaries.length > 0 ? `let ${this.#temporaries.join(', ')};\n` : '';
    this.#temporaries = outer;
    return `${own}${text}return none;`;
  }

  #scoped<T>(work: () => T): T {
    this.#scopes.push(new Map());
    const result = work();
    this.#scopes.pop();
    return result;
  }

  #block(): string {
    return this.#scoped(() => this.#statements());
  }

  #statements(): string {
    let text = '';
    while (!['end', 'else', 'elseif', 'until'].some((word) => this.#is(word)) && this.#token.kind !== 'end') {
      const isLast = this.#is('return') || this.#is('break');
      text += `${this.#statement()}\n`;
      this.#takes(';');
      if (isLast) break;
    }
    return text;
  }

  #statement(): string {
    const { line } = this.#token;
    if (this.#takes('if')) return this.#if();
    if (this.#takes('while')) {
      const condition = test(this.#expression());
      this.#expect('do');
      return `while (${condition}) {\nstep();\n${this.#body()}}`;
    }
    if (this.#takes('do')) return `{\n${this.#body()}}`;
    if (this.#takes('for')) return this.#for(line);
    if (this.#takes('repeat')) {
      // The condition can use variables of the block.
      return this.#scoped(() => {
        const body = this.#statements();
        this.#expect('until');
        return `while (true) {\nstep();\n${body}if (${test(this.#expression())}) break;\n}`;
      });
    }
    if (this.#takes('function')) return this.#namedFunction(line);
    if (this.#takes('local')) return this.#local();
    if (this.#takes('return')) return this.#return();
    if (this.#takes('break')) return 'break;';
    return this.#callOrAssignment();
  }

  #body(): string {
    const body = this.#block();
    this.#expect('end');
    return body;
  }

  #if(): string {
    const condition = test(this.#expression());
    this.#expect('then');
    const text = `if (${condition}) {\n${this.#block()}}`;
    if (this.#takes('elseif')) return `${text} else ${this.#if()}`;
    return this.#takes('else') ? `${text} else {\n${this.#body()}}` : (this.#expect('end'), text);
  }

  #for(line: number): string {
    const names = [this.#name()];
    if (this.#takes('=')) {
      const from = `limit(${one(this.#expression())}, ${line}, 'initial value')`;
      this.#expect(',');
      const to = `limit(${one(this.#expression())}, ${line}, 'limit')`;
      const step = this.#takes(',') ? `limit(${one(this.#expression())}, ${line}, 'step')` : null;
      this.#expect('do');
      const [count, end, by] = ['i', 'end', 'by'].map((name) => this.#fresh(name)) as [
        string,
        string,
        string,
      ];
      const goesOn =
        step === null ? `${count} <= ${end}` : `${by} > 0 ? ${count} <= ${end} : ${count} >= ${end}`;
      return this.#scoped(() => {
        const own = this.#declare(names[0]!);
        const head = `let ${count} = ${from}, ${end} = ${to}, ${by} = ${step ?? 1}; ${goesOn}; ${count} += ${by}`;
        return `for (${head}) {\nstep();\nlet ${own} = ${count};\n${this.#body()}}`;
      });
    }
    while (this.#takes(',')) names.push(this.#name());
    this.#expect('in');
    const given = this.#fresh('given');
    const control = this.#fresh('control');
    const results = this.#fresh('results');
    const head = `const ${given} = ${listOf(this.#expressions())};\nlet ${control} = ${given}[2];`;
    this.#expect('do');
    return this.#scoped(() => {
      const own = names.map((name) => this.#declare(name));
      const next = `const ${results} = spread(callee(${given}[0], ${line}, '')(${given}[1], ${control}));`;
      const variables = own.map((name, i) => `${name} = ${results}[${i}]`).join(', ');
      const body = `${next}\nlet ${variables};\nif (${own[0]} === undefined) break;\n${control} = ${own[0]};`;
      return `{\n${head}\nwhile (true) {\nstep();\n${body}\n${this.#body()}}\n}`;
    });
  }

  #local(): string {
    if (this.#takes('function')) {
      const { line } = this.#token;
      const own = this.#declare(this.#name());
      return `let ${own};\n${own} = ${this.#closure(false, line)};`;
    }
    const names = [this.#name()];
    while (this.#takes(',')) names.push(this.#name());
    const values = this.#takes('=') ? this.#expressions() : [];
    // Declared after the values were evaluated: `local x = x`.
    const own = names.map((name) => this.#declare(name));
    if (values.at(-1)?.many === true && values.length < own.length) {
      const all = this.#fresh('all');
      return `const ${all} = ${listOf(values)};\nlet ${own.map((name, i) => `${name} = ${all}[${i}]`).join(', ')};`;
    }
    const texts = own.map((name, i) => (values[i] === undefined ? name : `${name} = ${one(values[i])}`));
    const extra = values.slice(own.length).map((value) => `${value.text};`);
    return `let ${texts.join(', ')};${extra.join('')}`;
  }

  #return(): string {
    const isEmpty =
      this.#token.kind === 'end' || [';', 'end', 'else', 'elseif', 'until'].some((word) => this.#is(word));
    if (isEmpty) return 'return none;';
    const values = this.#expressions();
    return values.length === 1 ? `return ${values[0]!.text};` : `return new Many(${listOf(values)});`;
  }

  #namedFunction(line: number): string {
    let target = this.#variable(this.#name(), line);
    let isMethod = false;
    while (!isMethod && (this.#is('.') || this.#is(':'))) {
      isMethod = this.#takes(':');
      if (!isMethod) this.#expect('.');
      target = indexed(target, JSON.stringify(this.#name()), line);
    }
    return target.assign!(this.#closure(isMethod, line));
  }

  #callOrAssignment(): string {
    const first = this.#suffixed();
    if (!this.#is('=') && !this.#is(',')) {
      if (first.many !== true || first.text === 'varargs') this.#unexpected(`'=' expected`);
      return `${first.text};`;
    }
    const targets = [first];
    while (this.#takes(',')) targets.push(this.#suffixed());
    this.#expect('=');
    const values = this.#expressions();
    if (targets.some(({ assign }) => assign === undefined)) this.#unexpected('syntax error');
    if (targets.length === 1 && values.length === 1) return first.assign!(one(values[0]!));
    const all = this.#fresh('all');
    const assignments = targets.map(({ assign }, i) => assign!(`${all}[${i}]`));
    return `const ${all} = ${listOf(values)};\n${assignments.join('\n')}`;
  }

  /* Expressions. */

  #expressions(): readonly Code[] {
    const all = [this.#expression()];
    while (this.#takes(',')) all.push(this.#expression());
    return all;
  }

  #expression(least = 0): Code {
    let left = this.#unary();
    for (;;) {
      const { text: operator, line, kind } = this.#token;
      const rank = kind === 'symbol' || kind === 'keyword' ? ranks[operator] : undefined;
      if (rank === undefined || rank[0] <= least) return left;
      this.#at += 1;
      left = this.#binary(operator, left, this.#expression(rank[1]), line);
    }
  }

  #unary(): Code {
    const { line } = this.#token;
    if (this.#takes('not')) return boolean(`!${test(this.#expression(UNARY_RANK))}`);
    if (this.#takes('-')) return { text: `negate(${one(this.#expression(UNARY_RANK))}, ${line})` };
    if (this.#takes('#')) return { text: `length(${one(this.#expression(UNARY_RANK))}, ${line})` };
    return this.#simple();
  }

  #binary(operator: string, left: Code, right: Code, line: number): Code {
    const [a, b] = [one(left), one(right)];
    if (operator === 'and' || operator === 'or') {
      const isAnd = operator === 'and';
      const kept = this.#temporary();
      const choice = isAnd ? `${b} : ${kept}` : `${kept} : ${b}`;
      const text = `(truthy(${kept} = ${a}) ? ${choice})`;
      return { text, test: `(${test(left)} ${isAnd ? '&&' : '||'} ${test(right)})` };
    }
    if (operator === '==') return boolean(`(${a} === ${b})`);
    if (operator === '~=') return boolean(`(${a} !== ${b})`);
    if (operator === '<') return boolean(`less(${a}, ${b}, ${line})`);
    if (operator === '<=') return boolean(`atMost(${a}, ${b}, ${line})`);
    if (operator === '>') return boolean(`less(${b}, ${a}, ${line})`);
    if (operator === '>=') return boolean(`atMost(${b}, ${a}, ${line})`);
    if (operator === '..') {
      const what = left.what ?? right.what ?? '';
      return { text: `concat(${a}, ${b}, ${line}, ${JSON.stringify(what)})` };
    }
    return { text: `${arithmetic[operator]}(${a}, ${b}, ${line})` };
  }

  #simple(): Code {
    const { kind, text, line } = this.#token;
    if (kind === 'string' || kind === 'number') {
      this.#at += 1;
      return { text: kind === 'string' ? JSON.stringify(text) : text };
    }
    if (this.#takes('nil')) return { text: 'undefined' };
    if (this.#takes('true')) return boolean('true');
    if (this.#takes('false')) return boolean('false');
    if (this.#takes('...')) return { text: 'new Many(varargs)', many: true };
    if (this.#is('{')) return this.#table();
    if (this.#takes('function')) return { text: this.#closure(false, line) };
    return this.#suffixed();
  }

  #suffixed(): Code {
    const { line } = this.#token;
    let code: Code;
    if (this.#takes('(')) {
      code = { text: `(${one(this.#expression())})` };
      this.#expect(')');
    } else if (this.#token.kind === 'name') code = this.#variable(this.#name(), line);
    else return this.#unexpected('unexpected symbol');
    for (;;) {
      const { line: here } = this.#token;
      if (this.#takes('.')) code = indexed(code, JSON.stringify(this.#name()), here);
      else if (this.#takes('[')) {
        code = indexed(code, one(this.#expression()), here);
        this.#expect(']');
      } else if (this.#takes(':')) {
        const object = this.#temporary();
        const name = this.#name();
        const method = `index(${object} = ${one(code)}, ${JSON.stringify(name)}, ${here}, ${whatOf(code)})`;
        const args = [object, ...this.#arguments()].join(', ');
        code = { text: `callee(${method}, ${here}, "method '${name}'")(${args})`, many: true };
      } else if (this.#is('(') || this.#is('{') || this.#token.kind === 'string')
        code = {
          text: `callee(${one(code)}, ${here}, ${whatOf(code)})(${this.#arguments().join(', ')})`,
          many: true,
        };
      else return code;
    }
  }

  #arguments(): readonly string[] {
    if (!this.#takes('(')) return [one(this.#simple())];
    if (this.#takes(')')) return [];
    const values = this.#expressions();
    this.#expect(')');
    return items(values);
  }

  #table(): Code {
    this.#expect('{');
    const list: Code[] = [];
    const pairs: string[] = [];
    while (!this.#is('}')) {
      const next = this.#tokens[this.#at + 1];
      if (this.#takes('[')) {
        pairs.push(one(this.#expression()));
        this.#expect(']');
        this.#expect('=');
        pairs.push(one(this.#expression()));
      } else if (this.#token.kind === 'name' && next?.kind === 'symbol' && next.text === '=') {
        pairs.push(JSON.stringify(this.#name()));
        this.#expect('=');
        pairs.push(one(this.#expression()));
      } else list.push(this.#expression());
      if (!this.#takes(',') && !this.#takes(';')) break;
    }
    this.#expect('}');
    return { text: `table(${listOf(list)}, [${pairs.join(', ')}])` };
  }

  #closure(isMethod: boolean, line: number): string {
    return this.#scoped(() => {
      const names = isMethod ? [this.#declare('self')] : [];
      this.#expect('(');
      while (!this.#is(')')) {
        if (this.#takes('...')) names.push('...varargs');
        else names.push(this.#declare(this.#name()));
        if (!this.#takes(',')) break;
      }
      this.#expect(')');
      const body = this.#function(() => this.#block());
      if (!this.#takes('end')) this.#unexpected(`'end' expected (to close 'function' at line ${line})`);
      return `function (${names.join(', ')}) {\n${body}\n}`;
    });
  }
}

function boolean(text: string): Code {
  return { text, test: text };
}
function one(code: Code): string {
  return code.many === true ? `first(${code.text})` : code.text;
}
function test(code: Code): string {
  return code.test ?? `truthy(${one(code)})`;
}
function whatOf({ what = '' }: Code): string {
  return JSON.stringify(what);
}
/** The last of several expressions contributes all its results. */
function items(codes: readonly Code[]): readonly string[] {
  return codes.map((code, i) =>
    code.many === true && i === codes.length - 1 ? `...spread(${code.text})` : one(code),
  );
}
function listOf(codes: readonly Code[]): string {
  return `[${items(codes).join(', ')}]`;
}

function indexed(table: Code, key: string, line: number): Code {
  const what = whatOf(table);
  return {
    text: `index(${one(table)}, ${key}, ${line}, ${what})`,
    what: key.startsWith('"') ? `field '${key.slice(1, -1)}'` : `field '?'`,
    assign: (value) => `setIndex(${one(table)}, ${key}, ${value}, ${line}, ${what});`,
  };
}
