/**
 * The compiler moves decorators behind their class, and the values of fields into the constructor. There they
 * could not keep their lines. So each goes back to its place as a function, which is called from where the
 * compiler has put it. All code still runs in the compiler's order.
 */
import { max } from 'd3-array';
import type TS from 'typescript';
import type { Token } from './same-lines.ts';
import { isCallOf, nodesIn, ts } from './ts-api.ts';
import type { Emitted } from './ts-emit.ts';
import type { Output } from './ts-output.ts';

export function restoreOrder({ source, output: root }: Emitted, output: Output): void {
  const written = nodesIn(source);
  const fields = startsOf(written.filter(ts.isPropertyDeclaration));
  const parameters = startsOf(written.filter((node) => ts.isParameterPropertyDeclaration(node, node.parent)));
  const functions = new Set(root.statements.filter(ts.isFunctionDeclaration).map(({ name }) => name?.text));
  // Inner nodes come first, because a node takes the changes in it along.
  for (const node of nodesIn(root).toReversed()) {
    if (ts.isConstructorDeclaration(node)) {
      const statements = nodesIn(node, (one) => !ts.isExpression(one) && !ts.isClassLike(one)).filter(
        ts.isExpressionStatement,
      );
      const madeFrom = (starts: ReadonlySet<number>): readonly TS.Node[] =>
        statements.filter((one) => starts.has(output.startOf(one) ?? -1));
      for (const [i, one] of madeFrom(fields).entries()) moveField(output, one, node.parent, `#$field${i}`);
      for (const one of madeFrom(parameters)) dropLines(output, one);
    }
    if (isHoisted(node, functions)) dropLines(output, node);
    if (ts.isSourceFile(node) || ts.isBlock(node) || ts.isCaseOrDefaultClause(node))
      moveAllDecorators(output, node.statements);
  }
}

function startsOf(nodes: readonly (TS.PropertyDeclaration | TS.ParameterDeclaration)[]): ReadonlySet<number> {
  return new Set(nodes.flatMap((node) => [node.getStart(), node.name.getStart()]));
}

function moveField(output: Output, statement: TS.Node, owner: TS.ClassLikeDeclaration, name: string): void {
  const at = output.startOf(statement) ?? 0;
  output.insertBefore(memberAfter(output, owner, at), at, `${name}() {`, output.tokensOf(statement), '}');
  output.replace(statement, `this.${name}();`);
}

function moveAllDecorators(output: Output, statements: readonly TS.Statement[]): void {
  let owner: TS.ClassLikeDeclaration | undefined;
  for (const statement of statements) {
    const value = valueOf(statement);
    if (ts.isClassLike(value)) owner = value;
    else if (owner !== undefined && isCallOf(value, '__decorate') && !needsItsScope(value))
      moveDecorators(output, value, owner);
  }
}

function moveDecorators(output: Output, call: TS.CallExpression, owner: TS.ClassLikeDeclaration): void {
  const [list, ...target] = call.arguments;
  const statement = ts.findAncestor(call, ts.isStatement);
  const declaration = ts.findAncestor(owner, ts.isStatement);
  if (list === undefined || statement === undefined || declaration === undefined) return;
  const name = `$decorate${call.pos}`;
  const isOfClass = target.length === 1;
  const line = output.lineOf(isOfClass ? (owner.name ?? declaration) : statement);
  // Those of parameters would push the head of their method down. Only a function in them is worth that.
  const isWhole = !isOfClass && nodesIn(list).some(ts.isFunctionLike);
  const decorators = output.tokensOf(list).map((token) => (isWhole ? token : upTo(line, token)));
  const applied = {
    text: `__decorate($list, ${target.map((one) => one.getText()).join(', ')});`,
    isSpaced: true,
    line,
  };
  const definition = [`${name} = ($list =`, decorators, ') =>', [applied]];
  if (isOfClass) output.insertBefore(declaration, 1, 'var', ...definition);
  else {
    const at = output.startOf(statement) ?? 0;
    output.insertBefore(declaration, 0, `var ${name};`);
    output.insertBefore(memberAfter(output, owner, at), at - 1, 'static {', ...definition, '}');
  }
  output.replace(call, `${name}()`);
}

/** The first member that follows this offset of the source, or else the bracket that ends the class. */
function memberAfter(output: Output, owner: TS.ClassLikeDeclaration, offset: number): TS.Node {
  // The block of a static field has no place of its own.
  const endOf = (member: TS.Node): number | undefined =>
    output.endOf(member) ?? max(nodesIn(member), (node) => output.endOf(node));
  const before = owner.members.findLastIndex((member) => (endOf(member) ?? Infinity) <= offset);
  return owner.members[before + 1] ?? owner.getLastToken()!;
}

/** What a statement such as `let a = b = value` assigns. */
function valueOf(node: TS.Node): TS.Node {
  if (ts.isExpressionStatement(node)) return valueOf(node.expression);
  if (ts.isBinaryExpression(node)) return valueOf(node.right);
  const value = ts.isVariableStatement(node) ? node.declarationList.declarations[0]?.initializer : undefined;
  return value === undefined ? node : valueOf(value);
}

/** In another function, these words would mean something else. */
function needsItsScope(call: TS.Node): boolean {
  const own = nodesIn(call, (node) => !ts.isFunctionLike(node));
  const withArrows = nodesIn(call, (node) => !ts.isFunctionLike(node) || ts.isArrowFunction(node));
  return (
    own.some((node) => ts.isAwaitExpression(node) || ts.isYieldExpression(node)) ||
    withArrows.some((node) => ts.isToken(node) && ['this', 'super', 'arguments'].includes(node.getText()))
  );
}

/** The compiler puts these first: exports of functions, fields for parameters, and standard decorators. */
function isHoisted(node: TS.Node, functions: ReadonlySet<string | undefined>): boolean {
  if (ts.isPropertyDeclaration(node)) return node.initializer === undefined;
  if (ts.isClassStaticBlockDeclaration(node))
    return node.body.statements.some((one) => isCallOf(valueOf(one), '__esDecorate'));
  if (!ts.isExpressionStatement(node) || node.getFirstToken()?.getText() !== 'exports') return false;
  return functions.has(valueOf(node).getText());
}

function dropLines(output: Output, node: TS.Node): void {
  output.replace(
    node,
    output.tokensOf(node).map((token) => ({ ...token, line: undefined })),
  );
}

function upTo(last: number | undefined, token: Token): Token {
  return (token.line ?? 0) > (last ?? Infinity) ? { ...token, line: last } : token;
}
