/** Stryker empties blocks, but leaves out no single statement. So each gets a block of its own. */
import ts from 'typescript';

/** Checkers need the observations, and nothing should depend on an assertion. */
const isNoBehaviour = /^(assert|[\w.#]+\.(observe|emit))(\?\.)?\(/;

/** The lines stay as they are, so a mutant has its true line. Its column may be off by a brace or two. */
export function withStatementsInBlocks(source: string): string {
  const statements: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    if (mayBeLeftOut(node)) statements.push(node);
    // Without a statement of its constructor, an object breaks at its first use.
    if (!ts.isConstructorDeclaration(node)) ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile('mutated.ts', source, ts.ScriptTarget.Latest, true));
  const braces = statements.flatMap((one) => [
    { at: one.getStart(), brace: '{' },
    { at: one.getEnd(), brace: '}' },
  ]);
  return braces
    .sort((a, b) => b.at - a.at)
    .reduce((text, { at, brace }) => text.slice(0, at) + brace + text.slice(at), source);
}

function mayBeLeftOut(node: ts.Node): boolean {
  if (!ts.isExpressionStatement(node) || isNoBehaviour.test(node.getText())) return false;
  const { parent } = node;
  return ts.isBlock(parent) ? parent.statements.length > 1 : !ts.isSourceFile(parent);
}
