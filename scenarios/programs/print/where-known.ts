/**
 * Finds where the variables of an expression have their values: a debugger shows `undefined` before they are
 * declared.
 */
import type { Path as AnyPath } from '../../../sim/programs/index.ts';

interface Span {
  readonly start: { readonly line: number };
  readonly end: { readonly line: number };
}
interface Body {
  readonly loc: Span;
  readonly body?: readonly Body[];
}
/** The part of Babel's paths that is needed here. */
interface Path extends AnyPath {
  readonly node: AnyPath['node'] & { readonly loc: Span; readonly body?: Body };
  readonly parentPath: Path;
  readonly key: string | number;
  readonly scope: { readonly bindings: { readonly [name: string]: { readonly kind: string } } };
  getFunctionParent(): Path | null;
  getBindingIdentifiers(): { readonly [name: string]: unknown };
  getAllNextSiblings(): readonly Path[];
}

/** Lines are counted from 1. */
export interface Known {
  /** Where to evaluate: the first of these lines with a statement counts. */
  readonly lines: readonly number[];
  /** The wanted line declares one of the variables. */
  readonly isDeclared?: true;
  /** Set if a variable gets its value only on a later line. */
  readonly later?: { readonly name: string; readonly line: number };
}

/**
 * Where to evaluate an expression that is wanted on this line. If the line declares one of its variables,
 * that is right after it; of a function's parameter, in the function.
 */
export function whereKnown(program: AnyPath, line: number, expression: string): Known {
  const used = new Set(expression.match(/(?<![.\w$])[A-Za-z_$][\w$]*/g));
  const covers = ({ start, end }: Span): boolean => start.line <= line && line <= end.line;
  let around: Path | null = null;
  let known: Known = { lines: [line] };
  program.traverse({
    Function(path) {
      const { node, scope } = path as Path;
      // Functions inside come after those around them. One that begins on the line may be the value of what
      // the line declares.
      if (covers(node.loc) && node.loc.start.line < line) around = path as Path;
      const isParameter = ([name, { kind }]: [string, { kind: string }]): boolean =>
        kind === 'param' && used.has(name);
      if (node.loc.start.line === line && Object.entries(scope.bindings).some(isParameter))
        known = { lines: linesOf(node.body!), isDeclared: true };
    },
  });
  program.traverse({
    VariableDeclaration(path) {
      const declaration = path as Path;
      const { loc } = declaration.node;
      const name = Object.keys(declaration.getBindingIdentifiers()).find((one) => used.has(one));
      const isThere = covers(declaration.parentPath.node.loc) && declaration.getFunctionParent() === around;
      if (name === undefined || !isThere) return;
      if (covers(loc)) known = { lines: linesAfter(declaration), isDeclared: true };
      else if (loc.start.line > line) known = { ...known, later: { name, line: loc.start.line } };
    },
  });
  return known;
}

/** The next statements of the block, and its end. For the variable of a loop: what the loop repeats. */
function linesAfter(declaration: Path): readonly number[] {
  const { parentPath: parent, key } = declaration;
  if (key === 'left' || key === 'init') return linesOf(parent.node.body!);
  const statement = parent.node.type === 'ExportNamedDeclaration' ? parent : declaration;
  const next = statement.getAllNextSiblings().map(({ node }) => node.loc.start.line);
  return [...next, statement.parentPath.node.loc.end.line];
}

/** The statements of a block, and its end; or the one line that a loop or an arrow function has instead. */
function linesOf({ loc, body }: Body): readonly number[] {
  return Array.isArray(body) ? [...body.map((one) => one.loc.start.line), loc.end.line] : [loc.start.line];
}
