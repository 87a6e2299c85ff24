/**
 * Shows the values of expressions whenever a line of a program runs, as the logpoints of a debugger do.
 * Programs are compiled as always, so their stacks, line numbers and the texts of their functions stay the
 * same.
 */
import type { Debugger } from 'node:inspector';
import { basename } from 'node:path';
import { inspect } from 'node:util';
import { nearest } from '../../../core/text/nearest.ts';
import { counted } from '../../../reports/words/figures.ts';
import { oneLine } from '../../../reports/words/visible-text.ts';
import { isOwnCode, keepVariables, kindOf, readSyntax, transform } from '../../../sim/programs/index.ts';
import { readSource } from '../../../sim/platform/line-ends.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import type { PrintPoint } from '../../engine/replay/trace-lines.ts';
import { listOf, withoutPrivate, withPrivate } from './print-point.ts';
import { ThreadDebugger } from './thread-debugger.ts';
import { whereKnown, type Known } from './where-known.ts';

/** How values are written. No code of the program runs for it. */
const shown = {
  depth: 3,
  maxArrayLength: 20,
  maxStringLength: 200,
  breakLength: Infinity,
  customInspect: false,
};
const textMax = 400;
const filesNamed = 5;

interface Placed {
  readonly point: PrintPoint;
  readonly path: string;
  /** The expression in the words of the compiled file. */
  readonly compiled: string;
}

export class Printing {
  readonly #points: readonly PrintPoint[];
  readonly #print: (text: string) => void;
  readonly #debugger: ThreadDebugger;
  /** The files of the programs. */
  readonly #loaded = new Set<string>();
  /** By what the debugger returned for their place. */
  readonly #placed = new Map<string, readonly Placed[]>();
  /** Why a point has no place. Another file of that name may have one. */
  readonly #problems = new Map<PrintPoint, InputError>();
  /** The points that match a file outside of packages. */
  readonly #inOwnFiles = new Set<PrintPoint>();
  readonly #ran = new Set<PrintPoint>();
  /** How often an expression had no value, by the sentence that says why. */
  readonly #failed = new Map<string, number>();

  /** @param print takes `wallet.ts:12 balance = 40`, during the event in which the line ran */
  constructor(points: readonly PrintPoint[], print: (text: string) => void) {
    this.#points = points;
    this.#print = print;
    keepVariables((file) => this.#load(file));
    this.#debugger = new ThreadDebugger(
      (path, scriptId) => {
        if (this.#loaded.has(path)) this.#place(path, scriptId);
      },
      (id, frameId) => {
        for (const placed of this.#placed.get(id) ?? []) this.#emit(placed, frameId);
      },
    );
  }

  /** A protocol is part of its scenario, so its files were loaded before the run. */
  includeLoadedFiles(): void {
    for (const path of this.#debugger.earlier.keys()) this.#load(path);
    for (const [path, scriptId] of this.#debugger.earlier) this.#place(path, scriptId);
  }

  /**
   * Ends it after the run.
   * @returns sentences about lines that never ran, and expressions without a value
   * @throws InputError BAD_PRINT if no program has such a file, or if the variables are not known on that
   *   line
   */
  end(): readonly string[] {
    this.#debugger.end();
    keepVariables(() => false);
    const meant = [...this.#placed.values()].flat().filter(({ point, path }) => this.#isMeant(point, path));
    const placed = new Set(meant.map(({ point }) => point));
    const missing = this.#points.find((point) => !placed.has(point));
    if (missing !== undefined) throw this.#problems.get(missing) ?? notLoaded(missing, [...this.#loaded]);
    const idle = this.#points.filter((point) => !this.#ran.has(point));
    return [
      ...idle.map(({ file, line }) => `${file}:${line} never ran.`),
      ...[...this.#failed].map(([why, times]) => (times === 1 ? why : `${why} (${counted(times, 'time')})`)),
    ];
  }

  /** @returns whether a point is in this file */
  #load(file: string): boolean {
    this.#loaded.add(file);
    const matching = this.#points.filter((point) => isIn(point, file));
    if (inPackage(file) === null) for (const point of matching) this.#inOwnFiles.add(point);
    return matching.length > 0;
  }

  #place(path: string, scriptId: string): void {
    const points = this.#points.filter((one) => isIn(one, path));
    if (points.length === 0) return;
    const source = readSource(path);
    const ids = new Map<string, string>();
    for (const point of points) {
      const { compiled, known } = readIn(path, source, point);
      const statement = this.#statementFor(scriptId, point, known);
      if (statement === undefined || known.later !== undefined) {
        const [next] = this.#debugger.statements(scriptId, point.line, source.split('\n').length);
        if (this.#isMeant(point, path))
          this.#problems.set(point, notThere(point, known, next && next.lineNumber + 1));
        continue;
      }
      const place = `${statement.lineNumber}:${statement.columnNumber}`;
      const id = ids.get(place) ?? this.#debugger.stopAt(statement);
      ids.set(place, id);
      this.#placed.set(id, [...(this.#placed.get(id) ?? []), { point, path, compiled }]);
    }
  }

  #statementFor(scriptId: string, { line }: PrintPoint, known: Known): Debugger.Location | undefined {
    for (const one of known.lines) {
      const statements = this.#debugger.statements(scriptId, one, one);
      // Behind a declaration on the same line: `const sum = a + b; pay(sum);`
      const statement = known.isDeclared === true && one === line ? statements.at(-1) : statements[0];
      if (statement !== undefined) return statement;
    }
    return undefined;
  }

  /** Many packages have an `index.js`. If the project has such a file, too, the point means that one. */
  #isMeant(point: PrintPoint, path: string): boolean {
    return inPackage(path) === null || !this.#inOwnFiles.has(point);
  }

  #emit({ point, path, compiled }: Placed, frameId: string): void {
    if (!this.#isMeant(point, path)) return;
    this.#ran.add(point);
    const { file, line, expression } = point;
    const asWritten = this.#debugger.evaluate(frameId, listOf(expression));
    // Imported names, and TypeScript, have other words in the compiled file.
    const isForeign = 'error' in asWritten && /^(Reference|Syntax)Error/.test(asWritten.error);
    const result = isForeign ? this.#debugger.evaluate(frameId, compiled) : asWritten;
    const place = `${inPackage(path) ?? file}:${line} ${expression}`;
    if ('values' in result) {
      const values = result.values.map((value) => inspect(value, shown)).join(', ');
      this.#print(`${place} = ${oneLine(values, textMax)}`);
      return;
    }
    const why = `${place}: ${adviceOn(result.error)}`;
    this.#failed.set(why, (this.#failed.get(why) ?? 0) + 1);
  }
}

function isIn({ file }: PrintPoint, path: string): boolean {
  return (path === file || path.endsWith(`/${file}`)) && !isOwnCode(path);
}

/** `undici/lib/core/request.js`; null for a file of the project. */
function inPackage(path: string): string | null {
  return /.*\/node_modules\/(.*)/.exec(path)?.[1] ?? null;
}

/**
 * Compiles a file with the expression at its end, where the names that it imports have the same new names:
 * `_promises.setTimeout` for `sleep`.
 */
function readIn(
  path: string,
  source: string,
  { line, expression }: PrintPoint,
): { readonly compiled: string; readonly known: Known } {
  const mark = 'stormglassPrint(';
  const text = `${source}\n;${mark}${withoutPrivate(listOf(expression))});`;
  let known: Known = { lines: [line] };
  const isModule = kindOf(path) === 'module';
  const { code } = transform(path, text, isModule);
  readSyntax(path, text, isModule, (program) => {
    known = whereKnown(program, line, expression);
  });
  const compiled = code.slice(code.lastIndexOf(mark) + mark.length).replace(/\);?\s*$/, '');
  return { compiled: withPrivate(compiled), known };
}

/** Why an expression has no value, and what to do. */
function adviceOn(error: string): string {
  const [, unknown] = /^ReferenceError: (.*) is not defined/.exec(error) ?? [];
  if (unknown !== undefined)
    return `"${unknown}" is not known there. Name a line of the function that uses it.`;
  if (error.startsWith('EvalError'))
    return 'this might change something, and with it the run. Print values, without calls that change them.';
  return `${error}. Print only what is there: write a?.b for a.b.`;
}

function notThere(
  { file, line, expression }: PrintPoint,
  { later }: Known,
  next: number | undefined,
): InputError {
  const other = later?.line ?? next;
  const why =
    later === undefined
      ? `${file} has no statement on line ${line}${next === undefined ? ', or after it' : `; the next one is on line ${next}`}`
      : `"${later.name}" gets its value only on line ${later.line} of ${file}`;
  const advice = other === undefined ? [] : [`try: … --print '${file}:${other} ${expression}'`];
  return new InputError('BAD_PRINT', `--print: ${why}.`, advice);
}

function notLoaded({ file, line, expression }: PrintPoint, loaded: readonly string[]): InputError {
  const own = loaded.filter((path) => !isOwnCode(path) && !path.includes('/node_modules/')).map(shownPath);
  if (own.length === 0)
    return new InputError(
      'BAD_PRINT',
      '--print works only in your own programs and protocols, and this run has none.',
      ['In the handler of a property, call console.log(), and replay without --print.'],
    );
  const ofPackages = loaded.flatMap((path) => (isOwnCode(path) ? [] : (inPackage(path) ?? [])));
  const near =
    nearest(file, [...own, ...own.map((name) => basename(name)), ...ofPackages], 1)[0] ??
    ofPackages.find((path) => basename(path) === basename(file) && path.startsWith(file.split('/')[0]!)) ??
    own[0];
  const known = `${own.slice(0, filesNamed).join(', ')}${own.length > filesNamed ? ', …' : ''}`;
  const message = `no program of this run has a file ${file}. They have ${known}`;
  const advice = [`try: … --print '${near}:${line} ${expression}'`];
  return new InputError('BAD_PRINT', `--print: ${message}.`, advice);
}
