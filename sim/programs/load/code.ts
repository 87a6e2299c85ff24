/**
 * Compiles files to functions. A file is compiled once for each thread, into a function with the program's
 * globals as parameters, and called again for each boot. So modules start with fresh state, while the
 * engine's optimised code is kept. All paths here are real.
 */
import { extname, isAbsolute, sep } from 'node:path';
import { Script } from 'node:vm';
import { withoutBom } from '../../../core/text/plain-text.ts';
import { heartbeat, ownWork } from '../../heartbeat.ts';
import { readSource } from '../../platform/line-ends.ts';
import { packageOf } from '../checkout/packages.ts';
import { withNobleHook } from '../checkout/noble-hashes.ts';
import { isPrismaRuntime, withPrismaHook } from '../checkout/prisma-runtime.ts';
import { expectSometimes } from '../notes/hook.ts';
import { textsOfSometimes } from '../notes/literal-calls.ts';
import { currentGuest } from '../program/current.ts';
import { caught } from '../trace/errors.ts';
import { hasLines } from '../trace/tracing.ts';
import { CAUGHT, withReportedCatches } from './catches.ts';
import { countedHead, isCounted, type Origin } from './counted.ts';
import { isScript, withOwnImports, withPlainImports } from './dynamic-imports.ts';
import { globalNames } from './global-parameters.ts';
import { findGraph } from './graph.ts';
import { MARK, markable, reportMark } from './marked.ts';
import { findFrom } from './resolve.ts';
import { transformed } from './transform-cache.ts';
import type { Import, Transformed } from './transform.ts';
import { syntaxNames } from './transform.ts';
import { compilesToRequire, keyOf } from './typescript/tsconfig.ts';
import { sourceOfWasm } from './wasm-modules.ts';
import { PROBES, watchable } from './watched.ts';

export type Kind = 'commonjs' | 'module' | 'json' | 'addon';

/** The parameters of a file's function. A JavaScript module gets only those that its syntax needs. */
const syntax = ['exports', ...syntaxNames];
const all = [...syntax, 'require', 'module', '__filename', '__dirname'];

export type ModuleFunction = (this: unknown, ...args: unknown[]) => unknown;

/** A compiled file. */
export interface Code {
  /** The modules that it imports. */
  readonly imports: readonly Import[];
  /** The names that an ECMAScript module exports; null: it also has all names of another one, or is none. */
  readonly exports: readonly string[] | null;
  /** Whether it has a top-level await. Its function then returns a promise. */
  readonly awaits: boolean;
  /** Creates the module's function from the globals of a program. */
  readonly make: (...globals: unknown[]) => ModuleFunction;
}

/* These two are by `keyOf`. */
const kinds = new Map<string, Kind>();
const codes = new Map<string, Code>();
const loaded = new Set<string>();
const texts = new Map<string, string>();

let compiled: (files: number) => void = () => {};

/** Calls `listener` after each file, with the number of files that this thread has compiled. */
export function onCompiled(listener: typeof compiled): void {
  compiled = listener;
}

export function codeOf(file: string): Code {
  let code = codes.get(keyOf(file));
  if (code === undefined) {
    const read = extname(file) === '.wasm' ? sourceOfWasm : readSource;
    code = ownWork(() => compiledBy(file, read(file), (one) => compile(file, one)));
    codes.set(keyOf(file), code);
    loaded.add(file);
    heartbeat();
    compiled(loaded.size);
  }
  return code;
}

export const isLoaded = (file: string): boolean => loaded.has(file);

/** The last code of files whose text a program has changed before it was compiled. */
const changed = new Map<string, { readonly text: string; readonly code: Code }>();

/** The code of a module of hooks. */
export function moduleFrom(target: string, text: string): Code {
  const known = changed.get(keyOf(target));
  if (known?.text === text) return known.code;
  const code = ownWork(() => compiledBy(target, text, (one) => compile(target, one, 'module')));
  changed.set(keyOf(target), { text, code });
  return code;
}

/** @param isWrapped whether the program has put a function around it, as `Module.wrap` does */
export function codeFrom(file: string, text: string, isWrapped = false): Code {
  const known = changed.get(keyOf(file));
  if (known?.text === text) return known.code;
  const compileText = (one: string): Code =>
    isWrapped ? wrapped(file, one) : compile(file, one, 'commonjs');
  const code = ownWork(() => compiledBy(file, text, compileText));
  changed.set(keyOf(file), { text, code });
  return code;
}

/** The text of a JSON file. It is parsed for each program, because programs may change the result. */
export function jsonOf(file: string): string {
  let text = texts.get(file);
  if (text === undefined) texts.set(file, (text = withoutBom(readSource(file))));
  return text;
}

export function kindOf(file: string): Kind {
  let kind = kinds.get(keyOf(file));
  if (kind === undefined) kinds.set(keyOf(file), (kind = findKind(file)));
  return kind;
}

/** Whether the file has no extension, and its package says that it is an ECMAScript module. */
export function isBareInModulePackage(file: string): boolean {
  return extname(file) === '' && packageOf(file)?.manifest.type === 'module';
}

function findKind(file: string): Kind {
  const ending = extname(file);
  if (ending === '.json') return 'json';
  if (ending === '.node') return 'addon';
  if (ending.startsWith('.m') || ending === '.wasm') return 'module';
  if (ending.startsWith('.c')) return 'commonjs';
  if (compilesToRequire(file)) return kindOfCompiled(file);
  const type = packageOf(file)?.manifest.type;
  if (isBareInModulePackage(file) && isScript(readSource(file))) return 'commonjs';
  if (type !== undefined) return type === 'module' ? 'module' : 'commonjs';
  const text = readSource(file);
  if (!/^\s*(import\b(?!\s*\()|export\b)/m.test(text)) return 'commonjs';
  // As Node finds out, if no package says it: such a word may also be in a comment.
  return ending === '.js' && isScript(text) ? 'commonjs' : 'module';
}

/**
 * CommonJS cannot wait. But a scenario's client may have a top-level await, and stand in a project that
 * compiles to CommonJS. So such a file is a module, and so are those that import it.
 */
function kindOfCompiled(file: string): Kind {
  const isOpen = (one: string): boolean => !kinds.has(keyOf(one)) && compilesToRequire(one);
  const { modules, awaiting } = findGraph(file, {
    codeOf: (one) => {
      try {
        return { ...(isOpen(one) ? asCommonJs(one) : codeOf(one)), exports: null };
      } catch {
        // The program gets the error when it loads that file.
        return { imports: [], exports: null, awaits: false };
      }
    },
    targetOf: (from, specifier) => findFrom(from, specifier, 'import')?.replace(/\?[^/]*$/, ''),
    isModule: (one) => isAbsolute(one) && (isOpen(one) || kindOf(one) === 'module'),
  });
  for (const one of modules)
    if (isOpen(one)) kinds.set(keyOf(one), awaiting.has(one) ? 'module' : 'commonjs');
  return kindOf(file);
}

function asCommonJs(file: string): Transformed {
  heartbeat();
  return ownWork(() => transformed(file, withoutPreamble(readSource(file)), false));
}

function withoutPreamble(source: string): string {
  return withoutBom(source).replace(/^#!/, '//');
}

function compiledBy(file: string, source: string, compileText: (text: string) => Code): Code {
  const plain = compileText(source);
  if (file.includes('/node_modules/') || isPrismaRuntime(file)) return plain;
  const current = markable(file, source, plain, compileText);
  return { ...plain, make: (...globals) => current().make(...globals) };
}

/** A function around a module is called with what Node's own has. */
function wrapped(file: string, text: string): Code {
  const body = `return (${text.replace(/;\s*$/, '')}).call(this, exports, require, module, __filename, __dirname);`;
  const make = functionOf({ file, source: text, mapped: '' }, body, 'commonjs', false);
  return { imports: [], exports: null, awaits: false, make };
}

function compile(file: string, source: string, kind = kindOf(file)): Code {
  const text = withoutPreamble(withPrismaHook(file, withNobleHook(file, source)));
  if (kind === 'commonjs' && extname(file) !== '.jsx' && !/ts/.test(extname(file)))
    return {
      imports: [],
      exports: null,
      awaits: false,
      make: functionOf({ file, source, mapped: '' }, withOwnImports(withPlainImports(text)), kind, false),
    };
  const { code, mapped, ...about } = transformed(file, text, kind === 'module');
  return { ...about, make: functionOf({ file, source, mapped }, code, kind, about.awaits) };
}

let isInspected: (file: string) => boolean = () => false;

/**
 * A debugger sees a variable outside of a function only if the function uses it. In these files, it sees all
 * of the module. Asked once for each file.
 */
export function keepVariables(of: (file: string) => boolean): void {
  isInspected = of;
}

/** While coverage is counted, the application gets functions of its own for its files. */
function functionOf(origin: Origin, text: string, kind: Kind, awaits: boolean): Code['make'] {
  const { file } = origin;
  const plain = scriptOf(file, text, kind, awaits);
  if (file.includes('/node_modules/') || isPrismaRuntime(file)) return plain;
  const usual = withReports(file, text, plain, (changed) => scriptOf(file, changed, kind, awaits));
  const compileCounted = (one: string): Code['make'] => scriptOf(file, one, kind, awaits, origin);
  let counted: Code['make'] | undefined;
  const unwatched: Code['make'] = (...globals) => {
    if (!isCounted(file)) return usual(...globals);
    counted ??= ownWork(() => withReports(file, text, compileCounted(text), compileCounted));
    return counted(...globals);
  };
  return watchable(file, text, unwatched, (probed) => {
    const make = scriptOf(file, probed, kind, awaits);
    const texts = textsOfSometimes(text);
    return (...given) => {
      if (texts.length > 0) expectSometimes(currentGuest()!, texts);
      return make(...given.slice(0, -1), reportMark, undefined, given.at(-1));
    };
  });
}

/** In recorded runs, a file of the program's own has a second function, which reports its catch clauses. */
function withReports(
  file: string,
  text: string,
  plain: Code['make'],
  compileOther: (text: string) => Code['make'],
): Code['make'] {
  const isPlain = isInspected(file);
  const texts = textsOfSometimes(text);
  const reporting = (): Code['make'] => {
    const changed = withReportedCatches(text);
    try {
      return changed === text ? plain : compileOther(changed);
    } catch {
      // The change knows only the common syntax.
      return plain;
    }
  };
  let told: Code['make'] | undefined;
  return (...globals) => {
    const guest = currentGuest();
    if (guest !== null && texts.length > 0) expectSometimes(guest, texts);
    if (guest === null || isPlain || !hasLines(guest)) return plain(...globals, reportMark);
    return (told ??= ownWork(reporting))(...globals, reportMark, caught);
  };
}

/** Two nested functions, because a module may declare variables with the names of globals. */
function scriptOf(file: string, text: string, kind: Kind, awaits: boolean, counted?: Origin): Code['make'] {
  // Much TypeScript is written as modules and compiled to CommonJS.
  const parameters = kind === 'module' && !/ts/.test(extname(file)) ? syntax : all;
  const own = `${awaits ? 'async ' : ''}function (${parameters.join(', ')})`;
  // V8 compiles a function in parentheses at once, and so parses its text only once.
  const head = `(${globalNames.join(', ')}, ${MARK}, ${CAUGHT}, ${PROBES}) { return (${own} {`;
  const before =
    counted === undefined
      ? `(function ${head}`
      : countedHead(counted, text, (name) => `(function ${name}${head}`);
  try {
    // A call of `eval` might use every variable, so the engine keeps them.
    const after = isInspected(file) ? 'if (false) eval("");' : '';
    const script = new Script(`${before}${text}\n${after}}); })`, {
      // Debuggers and tools for coverage know the file by this name.
      filename: file.replaceAll('/', sep),
      columnOffset: -before.length,
    });
    return script.runInThisContext() as Code['make'];
  } catch (error) {
    throw withPlace(error as Error, file);
  }
}

/** For a syntax error, the engine writes the position before the stack, which has no frame of the file. */
function withPlace(error: Error, file: string): Error {
  const [, line = '1'] = /^.*:(\d+)\n/.exec(error.stack ?? '') ?? [];
  error.stack = `${String(error)}\n    at ${file}:${line}`;
  return error;
}
