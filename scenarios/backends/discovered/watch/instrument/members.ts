/**
 * Probes for `a.b`, `a[b]` and `a.b()`. They get only the object, and the read stays where it is. So a getter
 * runs once, and a call keeps its `this`.
 */
import type { AnyNode } from 'acorn';
import { type File, type Parents, pass } from './file.ts';

export function probeMembers(file: File, node: AnyNode, parents: Parents): void {
  if (node.type !== 'MemberExpression') return;
  const { object, property } = node;
  if (object.type === 'Super' || property.type === 'PrivateIdentifier') return;
  // A probe would end the chain, and the rest of it would no longer be skipped.
  if (!node.optional && maySkip(object)) return;
  if (isConstructed(node, parents)) return;
  const use = useOf(node, parents);
  if (use === 'target') return;
  if (!node.computed && property.type === 'Identifier') {
    if (use === 'call') pass(file, object, 'called', property.name, file.numberFor(property));
    else pass(file, object, 'read', property.name);
  } else if (use === 'read') {
    const number = file.numberFor(node);
    pass(file, object, 'table', number);
    pass(file, property, 'key', number);
  }
}

function maySkip(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || maySkip(node.object);
  return node.type === 'CallExpression' && (node.optional || maySkip(node.callee));
}

/** Whether it begins the class after a `new`, which would take a probe for that class. */
export function isConstructed(node: AnyNode, parents: Parents): boolean {
  let inner = node;
  for (let i = parents.length - 1; i >= 0; i -= 1) {
    const parent = parents[i]!;
    if (parent.type === 'NewExpression') return parent.callee === inner;
    const isLink = parent.type === 'MemberExpression' || parent.type === 'TaggedTemplateExpression';
    if (!isLink || parent.start !== inner.start) return false;
    inner = parent;
  }
  return false;
}

function useOf(node: AnyNode, parents: Parents): 'read' | 'call' | 'target' {
  const at = parents.findLastIndex(({ type }) => !/^(Parenthesized|Chain)Expression$/.test(type));
  const parent = parents[at]!;
  const inner = parents[at + 1] ?? node;
  switch (parent.type) {
    case 'CallExpression':
      return parent.callee === inner ? 'call' : 'read';
    case 'AssignmentExpression':
    case 'AssignmentPattern':
    case 'ForInStatement':
    case 'ForOfStatement':
      return parent.left === inner ? 'target' : 'read';
    case 'UnaryExpression':
      return parent.operator === 'delete' ? 'target' : 'read';
    case 'Property':
      return parents[at - 1]?.type === 'ObjectPattern' && parent.value === inner ? 'target' : 'read';
    case 'UpdateExpression':
    case 'ArrayPattern':
    case 'RestElement':
      return 'target';
    default:
      return 'read';
  }
}
