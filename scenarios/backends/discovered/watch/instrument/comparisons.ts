/** Inserts probes that report a program's comparisons and conversions. `members.ts` covers method calls. */
import type { AnyNode, BinaryExpression, SwitchStatement } from 'acorn';
import { bare, type File, literal, type Parents, pass, probe } from './file.ts';

const operators = new Set(['===', '!==', '==', '!=', '<', '<=', '>', '>=', 'in']);
/** The type that a global function wants. */
const conversions = new Map([
  ['isNaN', 'number'],
  ['isFinite', 'number'],
  ['Number', 'number'],
  ['parseFloat', 'number'],
  ['parseInt', 'integer'],
  ['BigInt', 'integer'],
  ['Date', 'date'],
]);

export function probeComparisons(file: File, node: AnyNode, parents: Parents): void {
  if (node.type === 'BinaryExpression' && isProbed(node)) inOperator(file, node);
  else if (node.type === 'UnaryExpression' && node.operator === 'typeof') {
    const parent = parents.findLast(({ type }) => type !== 'ParenthesizedExpression');
    if (parent?.type === 'BinaryExpression' && isProbed(parent)) inTypeof(file, node.argument);
  } else if (node.type === 'SwitchStatement') inSwitch(file, node);
  else if (node.type === 'ForOfStatement') pass(file, node.right, 'looped');
  else if (node.type === 'CallExpression' || node.type === 'NewExpression') {
    const [first] = node.arguments;
    if (node.callee.type !== 'Identifier' || first === undefined || first.type === 'SpreadElement') return;
    const type = conversions.get(node.callee.name);
    if (type !== undefined) pass(file, first, 'converted', type);
  }
}

function isProbed({ operator, left, right }: BinaryExpression): boolean {
  return operators.has(operator) && left.type !== 'PrivateIdentifier' && ![left, right].some(isNothing);
}

/** A comparison with one of these tells of no value that a request could have. */
function isNothing(node: AnyNode): boolean {
  if (node.type === 'Literal') return node.raw === 'null' || node.value === 'undefined';
  if (node.type === 'UnaryExpression') return node.operator === 'void';
  return node.type === 'Identifier' && node.name === 'undefined';
}

function inOperator(file: File, node: BinaryExpression): void {
  const [left, right] = [node.left, node.right].map(meaningOf);
  const more = left === '' && right === '' ? '' : `, '${left || right}', ${left === '' ? 1 : 0}`;
  file.edits.wrap(node, probe('compare'), `, '${node.operator}'${more})`);
  file.edits.replace({ start: node.left.end, end: node.right.start }, ', ');
}

function meaningOf(side: AnyNode): 'type' | 'length' | '' {
  const node = bare(side);
  if (node.type === 'UnaryExpression' && node.operator === 'typeof') return 'type';
  const isNamed = node.type === 'MemberExpression' && !node.computed && node.property.type === 'Identifier';
  return isNamed && 'name' in node.property && node.property.name === 'length' ? 'length' : '';
}

function inTypeof(file: File, argument: AnyNode): void {
  const inner = bare(argument);
  // Only `typeof` may name a variable that does not exist.
  const guard = inner.type === 'Identifier' ? `typeof ${inner.name} === 'undefined' ? void 0 : ` : '';
  file.edits.wrap(argument, probe('typed') + guard, ')');
}

/** The engine looks at no case after the one that matches, so the probe gets those that are literals. */
function inSwitch(file: File, { discriminant, cases }: SwitchStatement): void {
  const choices: unknown[] = [];
  for (const { test } of cases) {
    if (test?.type !== 'Literal') continue;
    if (typeof test.value === 'string' || typeof test.value === 'number') choices.push(test.value);
  }
  file.edits.wrap(discriminant, `${probe('switched')}(`, `), ${literal(choices)})`);
  for (const { test } of cases) if (test != null && test.type !== 'Literal') pass(file, test, 'offered');
}
