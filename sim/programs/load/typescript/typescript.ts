/** Compiles TypeScript to JavaScript with the same line numbers. README.md lists the steps. */
import type TS from 'typescript';
import { CannotRun } from '../../../cannot-run.ts';
import { onSameLines } from './same-lines.ts';
import type { Import, Transformed } from '../transform.ts';
import { isCallOf, nodesIn, ts, variablesOf, withCompiler } from './ts-api.ts';
import { emit } from './ts-emit.ts';
import { restoreOrder } from './ts-order.ts';
import { adaptCommonJs, adaptModule } from './ts-other-tools.ts';
import { Output } from './ts-output.ts';
import { settingsOf } from './tsconfig.ts';

/** The compiler's functions that call decorators. */
const HELPERS = new Set(['__decorate', '__param', '__esDecorate', '__runInitializers']);

/**
 * @param isModule whether `import` and `export` stay; otherwise the result is CommonJS
 * @throws SyntaxError, or CannotRun if the compiler fails
 */
export function compileTypeScript(file: string, text: string, isModule: boolean): Transformed {
  try {
    return withCompiler(() => compile(file, text, isModule));
  } catch (error) {
    if (error instanceof SyntaxError) throw error;
    const next = 'Build the project, and run its JavaScript. Please report this, too.';
    throw new CannotRun('CANNOT_RUN', `Stormglass cannot compile ${file} (${String(error)}).`, next);
  }
}

function compile(file: string, text: string, isModule: boolean): Transformed {
  const emitted = emit(file, text, isModule);
  const { source, output: root, read } = emitted;
  const output = new Output(emitted);
  const nodes = nodesIn(root);
  const starts = new Set(source.statements.filter(isImport).map((one) => one.getStart()));
  const imports = root.statements.filter((one) => starts.has(output.startOf(one) ?? -1));
  hideHelpers(root, output);
  if (isModule) adaptModule(nodes, output);
  else adaptCommonJs(emitted, imports, output, settingsOf(file));
  guardUnknownTypes(nodes, output);
  restoreOrder(emitted, output);
  const { code, comment } = onSameLines(output.tokensOf(root), text);
  return {
    code,
    mapped: code + comment,
    imports: imports.flatMap((one) => requiredBy(one, output)),
    exports: null,
    awaits: nodesIn(source, (node) => !ts.isFunctionLike(node)).some(isAwait),
    read,
  };
}

function isImport(node: TS.Node): boolean {
  return ts.isImportDeclaration(node) || ts.isExportDeclaration(node);
}

function requiredBy(statement: TS.Node, output: Output): readonly Import[] {
  return nodesIn(statement)
    .filter(ts.isStringLiteral)
    .filter(({ parent }) => ts.isCallExpression(parent) && parent.expression.getText() === 'require')
    .map(({ text }) => ({ specifier: text, line: (output.lineOf(statement) ?? 0) + 1, names: [] }));
}

function isAwait(node: TS.Node): boolean {
  const { AwaitUsing } = ts.NodeFlags;
  if (ts.isVariableDeclarationList(node)) return (node.flags & AwaitUsing) === AwaitUsing;
  return ts.isAwaitExpression(node) || node.kind === ts.SyntaxKind.AwaitKeyword;
}

/** An error of a decorator would seem to come from line 1. Code of `eval` has no file, so stacks skip it. */
function hideHelpers(root: TS.SourceFile, output: Output): void {
  for (const { name, initializer } of variablesOf(root.statements))
    if (initializer !== undefined && HELPERS.has(name.getText()) && output.startOf(name) === undefined)
      output.replace(initializer, `(0, eval)(${JSON.stringify(`'use strict'; ${initializer.getText()}`)})`);
}

/**
 * The compiler sees fewer files than `tsc`. For a type that it does not know, metadata tests whether there is
 * such a class. That test may name an import that is gone, or a constant that has no value yet.
 */
function guardUnknownTypes(nodes: readonly TS.Node[], output: Output): void {
  const metadata = nodes.filter((node) => isCallOf(node, '__metadata')).flatMap((call) => nodesIn(call));
  // With `catch`, reports would show the error as one of the program.
  const [before, after] = ['(($type) => { try { $type =', '} finally { return $type; } })(Object)'];
  for (const test of metadata.filter(ts.isConditionalExpression))
    output.replace(test, before, output.tokensOf(test), after);
}
