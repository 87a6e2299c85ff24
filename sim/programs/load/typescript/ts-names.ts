/** The names that a file of TypeScript declares, and those whose meaning changes its compiled code. */
import { group } from 'd3-array';
import type TS from 'typescript';
import { nodesIn, ts } from './ts-api.ts';

/** The parts of `Types.ObjectId`. */
export type Name = readonly string[];

/** Empty if the node is no name. */
function nameOf(node: TS.Node): Name {
  if (ts.isIdentifier(node)) return [node.text];
  if (ts.isQualifiedName(node)) return [...nameOf(node.left), node.right.text];
  const left = ts.isPropertyAccessExpression(node) ? nameOf(node.expression) : [];
  return left.length === 0 ? [] : [...left, (node as TS.PropertyAccessExpression).name.text];
}

/** The names that a declaration uses. */
export function namesIn(declaration: TS.Node): readonly Name[] {
  return nodesIn(
    declaration,
    (node) => !ts.isBlock(node) && !ts.isDecorator(node) && nameOf(node).length === 0,
  )
    .filter(
      (node) =>
        (node.parent as TS.NamedDeclaration).name !== node || ts.isShorthandPropertyAssignment(node.parent),
    )
    .map(nameOf)
    .filter((name) => name.length > 0);
}

/** The types that the metadata of this decorator describes. */
export function typesAt({ parent }: TS.Decorator): readonly Name[] {
  const target = ts.isParameter(parent) ? parent.parent : parent;
  const members = ts.isClassLike(target) ? target.members.filter(ts.isConstructorDeclaration) : [target];
  return members
    .flatMap((member) => [member, ...(ts.isFunctionLike(member) ? member.parameters : [])])
    .flatMap((typed) => (typed as { readonly type?: TS.TypeNode }).type ?? [])
    .flatMap((type) => nodesIn(type, (node) => !ts.isTypeReferenceNode(node) && !ts.isTypeLiteralNode(node)))
    .filter(ts.isTypeReferenceNode)
    .map(({ typeName }) => nameOf(typeName));
}

/** The name in this node that may have no value at run time: an exported type, or an alias of one. */
export function erasableAt(node: TS.Node): Name {
  if (ts.isExportSpecifier(node)) return ts.isTypeOnlyExportDeclaration(node) ? [] : [node.name.text];
  if (ts.isExportAssignment(node)) return nameOf(node.expression);
  return ts.isImportEqualsDeclaration(node) ? nameOf(node.moduleReference) : [];
}

/** The name whose member this node reads. It may be a `const enum`. */
export function ownerAt(node: TS.Node): Name {
  if (ts.isElementAccessExpression(node)) return nameOf(node.expression);
  if (!ts.isPropertyAccessExpression(node)) return [];
  const isCalled = ts.isCallOrNewExpression(node.parent) && node.parent.expression === node;
  return isCalled ? [] : nameOf(node.expression);
}

const declared = new WeakMap<TS.SourceFile, ReadonlyMap<string, readonly TS.Node[]>>();

/** The declarations, imports and exports with this name, outside of functions and classes. */
export function declarationsOf(file: TS.SourceFile, name: string): readonly TS.Node[] {
  if (!declared.has(file)) {
    const all = nodesIn(file, holdsDeclarations);
    const byName = group(all, (node) => (node as { readonly name?: TS.Identifier }).name?.text ?? '');
    declared.set(file, byName.set('default', [...(byName.get('default') ?? []), ...all.filter(isDefault)]));
  }
  return declared.get(file)?.get(name) ?? [];
}

function holdsDeclarations(node: TS.Node): boolean {
  return [
    ...[ts.isSourceFile, ts.isModuleDeclaration, ts.isModuleBlock],
    ...[ts.isVariableStatement, ts.isVariableDeclarationList],
    ...[
      ts.isImportDeclaration,
      ts.isImportClause,
      ts.isNamedImports,
      ts.isExportDeclaration,
      ts.isNamedExports,
    ],
  ].some((is) => is(node));
}

function isDefault(node: TS.Node): boolean {
  return (
    ts.isExportAssignment(node) ||
    (ts.getCombinedModifierFlags(node as TS.Declaration) & ts.ModifierFlags.Default) !== 0
  );
}

/** What an import or an export stands for. Without a module, the name is of the same file. */
interface Alias {
  readonly module?: TS.Node | undefined;
  readonly name: Name;
}

export function aliasAt(node: TS.Node): Alias | null {
  if (ts.isImportClause(node)) return { module: node.parent.moduleSpecifier, name: ['default'] };
  if (ts.isNamespaceImport(node)) return { module: node.parent.parent.moduleSpecifier, name: [] };
  if (ts.isNamespaceExport(node)) return { module: node.parent.moduleSpecifier, name: [] };
  if (ts.isImportSpecifier(node) || ts.isExportSpecifier(node)) {
    const { moduleSpecifier } = ts.isImportSpecifier(node) ? node.parent.parent.parent : node.parent.parent;
    return { module: moduleSpecifier, name: [(node.propertyName ?? node.name).text] };
  }
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument))
    return { module: node.argument.literal, name: nameOf(node.qualifier ?? node) };
  if (ts.isExportAssignment(node) && ts.isIdentifier(node.expression))
    return { name: [node.expression.text] };
  if (!ts.isImportEqualsDeclaration(node)) return null;
  const { moduleReference: target } = node;
  return ts.isExternalModuleReference(target)
    ? { module: target.expression, name: [] }
    : { name: nameOf(target) };
}
