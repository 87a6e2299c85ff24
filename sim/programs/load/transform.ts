/**
 * Converts ECMAScript modules and TypeScript to function bodies. Line numbers stay the same, so stacks and
 * breakpoints are right without a source map. Coverage needs columns, too, and gets one.
 */
import type * as Package from 'jiti';
import { createRequire } from 'node:module';
import { unrecorded } from '../../platform/real-reads.ts';
import { withOwnImports, withPlainImports } from './dynamic-imports.ts';
import { exportsOf, importedNamesOf } from './names.ts';
import { syntaxError, type Problem } from './syntax-error.ts';
import { hashOfTransformer } from './transformer-hash.ts';
import { isTypeScript } from './typescript/tsconfig.ts';
import { compileTypeScript } from './typescript/typescript.ts';

/** The names that replace module syntax in the output: imports, and `import.meta`. */
export const syntaxNames = ['jitiRequire', 'jitiImport', 'jitiESMResolve', 'importMeta'] as const;

/** A module that is imported, the line of the import, and the names that it needs. */
export interface Import {
  readonly specifier: string;
  readonly line: number;
  readonly names: readonly string[];
}

export interface Transformed {
  readonly code: string;
  readonly imports: readonly Import[];
  /** The names that a module exports; null: it also has all names of another one. */
  readonly exports: readonly string[] | null;
  /** Whether it has a top-level await. */
  readonly awaits: boolean;
  /** The compiler's output with an inline map, before the changes that make `code`. Empty in packages. */
  readonly mapped: string;
  /** The other files whose types went into the code. */
  readonly read: readonly string[];
}

/** The part of Babel (which jiti uses) that is needed here. */
export interface Path {
  readonly node: Node;
  readonly parent: Node;
  traverse(visitor: { readonly [type: string]: (path: Path) => void }): void;
  getFunctionParent(): Path | null;
  replaceWith(node: object): void;
}
export interface Node {
  readonly type: string;
  readonly body?: readonly Node[];
  readonly source?: { readonly value: string } | null;
  readonly await?: boolean;
  readonly kind?: string;
  readonly meta?: { readonly name: string };
  readonly property?: { readonly name?: string };
  loc?: { readonly start: { readonly line: number }; readonly end: { readonly line: number } } | null;
}

const load = createRequire(import.meta.url);
/** Loaded on first use, because it takes long, and most files of packages do not need it. */
let jiti: Package.Jiti | undefined;

/**
 * @param isModule whether names imported from CommonJS follow Node's rules; otherwise TypeScript's
 * @throws SyntaxError with the position, also in `stack`
 */
export function transform(file: string, source: string, isModule: boolean): Transformed {
  return keepingStacks(() => {
    if (!isTypeScript(file)) return transformJavaScript(file, withPlainImports(source), isModule);
    // The compiler looks at many files. The cache then reads those that count.
    const compiled = unrecorded(() => compileTypeScript(file, source, isModule));
    if (!isModule) return { ...compiled, code: withOwnImports(withPlainImports(compiled.code)) };
    return { ...transformJavaScript(file, withPlainImports(compiled.mapped), true), read: compiled.read };
  });
}

/**
 * @param look gets the syntax tree, as its author wrote it
 * @throws SyntaxError
 */
export function readSyntax(
  file: string,
  source: string,
  isModule: boolean,
  look: (program: Path) => void,
): void {
  const pre = ({ path }: { readonly path: Path }): void => {
    look(path);
    // Nothing is left to compile.
    Object.assign(path.node, { body: [] });
  };
  keepingStacks(() =>
    runBabel(file, source, {
      ts: isTypeScript(file),
      jsx: file.endsWith('x'),
      babel: {
        sourceType: isModule || isTypeScript(file) ? 'module' : 'script',
        parserOpts: { allowReturnOutsideFunction: !isModule, plugins: ['decoratorAutoAccessors'] },
        plugins: [() => ({ pre })],
      },
    }),
  );
}

/** Compilers change these. A program's stacks must not depend on whether its files were cached. */
function keepingStacks<T>(work: () => T): T {
  const { stackTraceLimit, prepareStackTrace } = Error;
  try {
    return work();
  } finally {
    Object.assign(Error, { stackTraceLimit, prepareStackTrace });
  }
}

function runBabel(filename: string, source: string, options: Partial<Package.TransformOptions>): string {
  jiti ??= (load('jiti') as typeof Package).createJiti(import.meta.url, { fsCache: false });
  const output = jiti.transform({ ...options, filename, source });
  const [, problem] = /^exports\.__JITI_ERROR__ = (.*)$/.exec(output) ?? [];
  if (problem !== undefined) throw syntaxError(filename, JSON.parse(problem) as Problem);
  return output;
}

function transformJavaScript(file: string, source: string, isModule: boolean): Transformed {
  const isCompiled = isTypeScript(file);
  const hasJsx = file.endsWith('.jsx');
  const imports: Import[] = [];
  let exports: readonly string[] | null = null;
  let awaits = false;
  // A walk through the whole tree is expensive, and most files need none.
  const mayHaveMeta = /\bmeta\b/.test(source);
  // This runs before jiti's plugins, and `read` after they have entered the program.
  const pre = ({ path }: { readonly path: Path }): void => {
    if (mayHaveMeta) keepPathsOut(path);
  };
  const read = (program: Path): void => {
    const body = program.node.body ?? [];
    for (const node of body)
      if (/^(Import|Export)/.test(node.type) && node.source != null)
        imports.push({
          specifier: node.source.value,
          line: node.loc?.start.line ?? 1,
          // TypeScript may import types, which are gone when it runs.
          names: isCompiled ? [] : importedNamesOf(node),
        });
    exports = exportsOf(body);
    if (isCompiled) dropLinesOfLateImports(body);
    const wait = (path: Path): void => {
      awaits ||= path.getFunctionParent() === null;
    };
    if (!mayHaveMeta && !source.includes('await')) return;
    program.traverse({
      AwaitExpression: wait,
      ForOfStatement: (path) => {
        if (path.node.await === true) wait(path);
      },
      VariableDeclaration: (path) => {
        if (path.node.kind === 'await using') wait(path);
      },
      MetaProperty: asParameter,
    });
  };
  const hasMap = !file.includes('/node_modules/');
  // Babel refuses to export this name. Modules that stand for a CommonJS module do so.
  const output = runBabel(file, source.replace(/\bas (["']?)__esModule\1/g, 'as __esModuleOfSource'), {
    interopDefault: !isModule && hasJsx,
    ...(hasJsx && { jsx: { runtime: /@jsx\s/.test(source) ? 'classic' : 'automatic' } }),
    babel: {
      sourceType: isModule ? 'module' : 'script',
      parserOpts: { allowReturnOutsideFunction: !isModule },
      sourceMaps: hasMap && 'inline',
      // Without a name, Babel maps nothing.
      sourceFileName: 'source',
      plugins: [() => ({ pre, visitor: { Program: read }, ...(!isCompiled && { post: mapToThisFile }) })],
    },
  });
  const mapAt = hasMap ? output.lastIndexOf('\n//# sourceMappingURL=') : -1;
  const code = mapAt < 0 ? output : output.slice(0, mapAt);
  const text = code.replaceAll('__esModuleOfSource', '__esModule');
  return {
    code: isModule ? asModule(text) : text,
    imports,
    exports,
    awaits,
    mapped: hasMap ? output : '',
    read: [],
  };
}

/** Babel puts imports first. One that kept its line would push all code before it down to there. */
function dropLinesOfLateImports(body: readonly Node[]): void {
  // The first line has the compiler's own functions.
  const first = body.findIndex(({ source, loc }) => source == null && loc?.end.line !== 1);
  for (const node of first < 0 ? [] : body.slice(first)) if (node.source != null) node.loc = null;
}

/** Otherwise Babel maps to the sources that the file's own source map names. */
function mapToThisFile(file: { inputMap: unknown }): void {
  file.inputMap = null;
}

function asParameter(path: Path): void {
  if (path.node.meta?.name === 'import') path.replaceWith({ type: 'Identifier', name: 'importMeta' });
}

/** jiti's plugins would write the real path of the file in place of these. */
function keepPathsOut(program: Path): void {
  program.traverse({
    MetaProperty: (path) => {
      if (/^(url|dirname|filename)$/.test(path.parent.property?.name ?? '')) asParameter(path);
    },
  });
}

/** Packages use `require` and this mark to detect CommonJS. */
function asModule(code: string): string {
  return code
    .replace('Object.defineProperty(exports, "__esModule", { value: true });', '')
    .replace(/\brequire\("/g, 'jitiRequire("');
}

/** Identifies the transformer and its options, for caches of its results. */
export function transformerText(): string {
  const versions = ['jiti', 'typescript'].map(
    (name) => (load(`${name}/package.json`) as { version: string }).version,
  );
  return [...versions, hashOfTransformer()].join('\n');
}
