/**
 * Reads a file of configuration as data: JSON with comments, JSON5, or JavaScript such as `babel.config.js`.
 * It runs nothing, because a project's code may run only inside the simulation.
 */
import type * as Acorn from 'acorn';
import { createRequire } from 'node:module';
import { readSourceText } from '../../../platform/source-map.ts';

/** Stands for a value that only running the file would show. */
export const COMPUTED = Symbol('computed');

type Names = ReadonlyMap<string, Acorn.AnyNode>;

const load = createRequire(import.meta.url);
const known = new Map<string, unknown>();

/** @returns undefined if there is no such file, and `COMPUTED` if it cannot be parsed */
export function readConfig(file: string): unknown {
  if (!known.has(file)) {
    const text = readSourceText(file);
    known.set(file, text === null ? undefined : dataIn(text, /\.[cm]?[jt]s$/.test(file)));
  }
  return known.get(file);
}

export function dataIn(text: string, isCode: boolean): unknown {
  try {
    const { body } = (load('acorn') as typeof Acorn).parse(isCode ? text : `export default (${text}\n)`, {
      ecmaVersion: 'latest',
      sourceType: 'module',
    });
    return resultOf(body, new Map());
  } catch {
    return COMPUTED;
  }
}

export function objectIn(value: unknown): Record<string, unknown> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
}

/** Many options take one value or a list. */
export function listIn(value: unknown): readonly unknown[] {
  return value == null ? [] : [value].flat();
}

/** The value that a module exports or a function returns. */
function resultOf(body: readonly Acorn.AnyNode[], outer: Names): unknown {
  const names = new Map(outer);
  for (const node of body) {
    // The file may return early, or add to its lists.
    if (node.type === 'IfStatement') return COMPUTED;
    if (node.type === 'ImportDeclaration')
      for (const { local } of node.specifiers) names.set(local.name, node.source);
    if (node.type === 'VariableDeclaration')
      for (const { id, init } of node.declarations)
        if (id.type === 'Identifier' && init) names.set(id.name, init);
    const result = resultNodeOf(node);
    if (result != null) return valueOf(result, names, true);
  }
  return COMPUTED;
}

function resultNodeOf(node: Acorn.AnyNode): Acorn.AnyNode | null | undefined {
  if (node.type === 'ReturnStatement') return node.argument;
  if (node.type === 'ExportDefaultDeclaration') return node.declaration;
  if (node.type !== 'ExpressionStatement' || node.expression.type !== 'AssignmentExpression') return null;
  return dottedName(node.expression.left) === 'module.exports' ? node.expression.right : null;
}

/** @param isWhole whether it is the whole configuration, which may be a function that returns it */
function valueOf(node: Acorn.AnyNode, names: Names, isWhole = false): unknown {
  if (node.type === 'Literal') return node.value;
  if (node.type === 'Identifier')
    return names.has(node.name) ? valueOf(names.get(node.name)!, names, isWhole) : COMPUTED;
  if (node.type === 'ArrayExpression')
    return node.elements.flatMap((one) =>
      one?.type === 'SpreadElement' ? valueOf(one.argument, names) : [one && valueOf(one, names)],
    );
  if (node.type === 'ObjectExpression') return objectOf(node, names);
  // A plugin is known by the name of its module.
  if (node.type === 'CallExpression' && /^require(\.resolve)?$/.test(dottedName(node.callee)))
    return valueOf(node.arguments[0]!, names);
  if (!isWhole || !('params' in node)) return COMPUTED;
  return node.body.type === 'BlockStatement' ? resultOf(node.body.body, names) : valueOf(node.body, names);
}

function objectOf({ properties }: Acorn.ObjectExpression, names: Names): unknown {
  const parts = properties.map((one) => {
    if (one.type === 'SpreadElement') return valueOf(one.argument, names);
    const key = one.key.type === 'Identifier' && !one.computed ? one.key.name : valueOf(one.key, names);
    return typeof key === 'string' ? { [key]: valueOf(one.value, names) } : COMPUTED;
  });
  return parts.every((part) => typeof part === 'object') ? Object.assign({}, ...parts) : COMPUTED;
}

function dottedName(node: Acorn.AnyNode): string {
  if (node.type === 'MemberExpression') return `${dottedName(node.object)}.${dottedName(node.property)}`;
  return node.type === 'Identifier' ? node.name : '';
}
