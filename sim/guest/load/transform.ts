/**
 * Converts ECMAScript modules and TypeScript to function bodies. Line numbers stay the same, so stacks and
 * breakpoints are right without a source map. Coverage needs columns, too, and gets one.
 */
import type * as Package from 'jiti';
import { createRequire } from 'node:module';
import { extname } from 'node:path';
import { assignsFields, lacksInterop } from './aliases.ts';
import { dropTypeOfClass, hideDefaultValues, withDecorators } from './decorators.ts';
import { arrangeFields } from './fields.ts';
import { exportsOf, namesOf } from './names.ts';
import { withPlainStarImports } from './star-imports.ts';
import { hashOfTransformer } from './transformer-hash.ts';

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
  /** Babel's own output with an inline source map, before the changes that make `code`. Empty in packages. */
  readonly mapped: string;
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
  readonly decorators?: readonly Node[] | null;
  /** `name!: string` */
  definite?: boolean;
  readonly superClass?: Node | null;
  readonly loc?: { readonly start: { readonly line: number } };
}

const load = createRequire(import.meta.url);
/** Loaded on first use, because it takes long, and most files of packages do not need it. */
let jiti: Package.Jiti | undefined;

/**
 * @param isModule whether names imported from CommonJS follow Node's rules; otherwise TypeScript's
 * @param look gets the syntax tree, as its author wrote it
 * @throws SyntaxError with the position, also in `stack`
 */
export function transform(
  file: string,
  source: string,
  isModule: boolean,
  look?: (program: Path) => void,
): Transformed {
  const { stackTraceLimit, prepareStackTrace } = Error;
  try {
    return transformWithBabel(file, source, isModule, look);
  } finally {
    // Babel changes these when it is loaded. A program's stacks must not depend on whether its files were
    // cached.
    Object.assign(Error, { stackTraceLimit, prepareStackTrace });
  }
}

function transformWithBabel(
  file: string,
  source: string,
  isModule: boolean,
  look?: (program: Path) => void,
): Transformed {
  jiti ??= (load('jiti') as typeof Package).createJiti(import.meta.url, { fsCache: false });
  const ending = extname(file);
  const isTypeScript = /^\.[mc]?tsx?$/.test(ending);
  const assigns = isTypeScript && assignsFields(file);
  const imports: Import[] = [];
  let exports: readonly string[] | null = null;
  let awaits = false;
  let showDefaultValues = (): void => {};
  // This runs before jiti's plugins, and `read` after they have entered the program.
  const pre = ({ path: program }: { readonly path: Path }): void => {
    keepPathsOut(program);
    if (isTypeScript) showDefaultValues = hideDefaultValues(program);
  };
  const read = (program: Path): void => {
    showDefaultValues();
    look?.(program);
    const body = program.node.body ?? [];
    for (const node of body)
      if (/^(Import|Export)/.test(node.type) && node.source != null)
        imports.push({
          specifier: node.source.value,
          line: node.loc?.start.line ?? 1,
          // TypeScript may import types, which are gone when it runs.
          names: /tsx?$/.test(ending) ? [] : namesOf(node),
        });
    exports = exportsOf(body);
    const wait = (path: Path): void => {
      awaits ||= path.getFunctionParent() === null;
    };
    program.traverse({
      AwaitExpression: wait,
      ForOfStatement: (path) => {
        if (path.node.await === true) wait(path);
      },
      VariableDeclaration: (path) => {
        if (path.node.kind === 'await using') wait(path);
      },
      // Babel gives decorated fields a value, and then refuses `@Column() name!: string` because it has one.
      ClassProperty: ({ node }) => {
        if ((node.decorators ?? []).length > 0) node.definite = false;
      },
      ClassBody: ({ node, parent }) => {
        if (!isTypeScript) return;
        arrangeFields(node, parent.superClass != null, assigns);
        dropTypeOfClass(parent);
      },
      MetaProperty: asParameter,
    });
  };
  const hasMap = !file.includes('/node_modules/');
  const output = jiti.transform({
    // Babel refuses to export this name. Modules that stand for a CommonJS module do so.
    source: source.replace(/\bas (["']?)__esModule\1/g, 'as __esModuleOfSource'),
    filename: file,
    // Node's own rules apply to `import()` in CommonJS. TypeScript has others for what it compiles.
    interopDefault: !isModule && /x$|ts$/.test(ending),
    ...(isTypeScript && { ts: true }),
    ...(/x$/.test(ending) && { jsx: { runtime: /@jsx\s/.test(source) ? 'classic' : 'automatic' } }),
    babel: {
      sourceType: isModule || /^\.[mc]?ts/.test(ending) ? 'module' : 'script',
      parserOpts: { allowReturnOutsideFunction: !isModule },
      sourceMaps: hasMap && 'inline',
      // Without a name, Babel maps nothing.
      sourceFileName: 'source',
      plugins: [() => ({ pre, visitor: { Program: read }, post: mapToThisFile })],
    },
  });
  const mapAt = hasMap ? output.lastIndexOf('\n//# sourceMappingURL=') : -1;
  const code = mapAt < 0 ? output : output.slice(0, mapAt);
  const [, problem] = /^exports\.__JITI_ERROR__ = (.*)$/.exec(code) ?? [];
  if (problem !== undefined) throw syntaxError(file, JSON.parse(problem) as Problem);
  const text = withDecorators(code.replaceAll('__esModuleOfSource', '__esModule'), assigns);
  const body = isModule ? asModule(text) : text;
  return {
    code: lacksInterop(file) ? withPlainStarImports(body, source) : body,
    imports,
    exports,
    awaits,
    mapped: hasMap ? output : '',
  };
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
  const { version } = load('jiti/package.json') as { version: string };
  return `${version}\n${hashOfTransformer()}`;
}

interface Problem {
  readonly message: string;
  readonly line: number;
  readonly column: number;
}

function syntaxError(file: string, { message, line, column }: Problem): SyntaxError {
  const error = new SyntaxError(message.trim());
  error.stack = `${String(error)}\n    at ${file}:${line}:${column + 1}`;
  return error;
}
