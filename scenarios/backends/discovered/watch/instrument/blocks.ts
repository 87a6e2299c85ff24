/** Inserts probes that report which functions and branches run, and which errors arise or are caught. */
import type { AnyNode, BlockStatement, IfStatement } from 'acorn';
import { type File, type Parents, pass, probe } from './file.ts';
import { isConstructed } from './members.ts';

export function probeBlocks(file: File, node: AnyNode, parents: Parents): void {
  switch (node.type) {
    case 'FunctionDeclaration':
    case 'FunctionExpression':
    case 'ArrowFunctionExpression':
      return node.body.type === 'BlockStatement' ? inStatement(file, node.body) : inValue(file, node.body);
    case 'IfStatement':
      return inIf(file, node, parents.at(-1)!);
    case 'ConditionalExpression':
      inValue(file, node.consequent);
      return inValue(file, node.alternate);
    case 'LogicalExpression':
      return inValue(file, node.right);
    case 'SwitchCase':
      if (node.consequent[0] !== undefined)
        file.edits.insert(node.consequent[0].start, `${ran(file, node)};`);
      return;
    case 'CatchClause':
      if (node.param?.type === 'Identifier')
        file.edits.insert(node.body.start + 1, `${probe('caught')}${node.param.name});`);
      return inStatement(file, node.body);
    case 'ThrowStatement':
      return pass(file, node.argument, 'thrown', file.numberFor(node));
    case 'NewExpression':
      // Many errors are never thrown: `next(new Error())`.
      if (!isConstructed(node, parents)) pass(file, node, 'made', file.numberFor(node));
  }
}

function ran(file: File, node: AnyNode): string {
  return `${probe('ran')}${file.numberFor(node)})`;
}

function inValue(file: File, node: AnyNode): void {
  file.edits.wrap(node, `(${ran(file, node)}, `, ')');
}

function inStatement(file: File, node: AnyNode): void {
  if (node.type !== 'BlockStatement') file.edits.wrap(node, `{${ran(file, node)};`, '}');
  else file.edits.insert(afterDirectives(node), `;${ran(file, node.body[0] ?? node)};`);
}

/** `'use strict'` counts only as the first statement. */
function afterDirectives({ start, body }: BlockStatement): number {
  return body.findLast((one) => 'directive' in one && one.directive !== undefined)?.end ?? start + 1;
}

function inIf(file: File, node: IfStatement, parent: AnyNode): void {
  const list = parent.type === 'SwitchCase' ? parent.consequent : 'body' in parent ? parent.body : null;
  const next = Array.isArray(list) ? (list as AnyNode[]).find(({ start }) => start >= node.end) : undefined;
  if (next !== undefined && leaves(node)) file.edits.wrap(node, '', `;${ran(file, next)};`);
  inStatement(file, node.consequent);
  if (node.alternate != null) inStatement(file, node.alternate);
}

function leaves(node: AnyNode | null | undefined): boolean {
  if (node?.type === 'BlockStatement') return node.body.some(leaves);
  if (node?.type === 'IfStatement') return leaves(node.consequent) || leaves(node.alternate);
  return /^(Return|Throw|Continue|Break)Statement$/.test(node?.type ?? '');
}
