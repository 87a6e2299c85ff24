/** The names that ECMAScript modules import and export, read from their syntax trees. */
import type { Node } from './transform.ts';

interface Named {
  readonly name?: string;
  readonly value?: string;
}
interface Specifier {
  readonly type: string;
  readonly imported?: Named;
  readonly local?: Named;
  readonly exported?: Named;
}
interface Pattern extends Named {
  readonly type: string;
  readonly elements?: readonly (Pattern | null)[];
  readonly properties?: readonly Pattern[];
  readonly argument?: Pattern;
  readonly left?: Pattern;
  readonly value?: never;
}
interface Declaration {
  readonly id?: Named;
  readonly declarations?: readonly { readonly id: Pattern }[];
}
type Statement = Node & {
  readonly specifiers?: readonly Specifier[];
  readonly declaration?: Declaration | null;
  readonly exportKind?: string;
};

/** The names that an import, or an export from another module, needs there. */
export function importedNamesOf(node: Node): readonly string[] {
  return ((node as Statement).specifiers ?? []).flatMap(({ type, imported, local }) => {
    if (type === 'ImportDefaultSpecifier') return ['default'];
    if (type === 'ImportSpecifier') return [textOf(imported!)];
    return type === 'ExportSpecifier' ? [textOf(local!)] : [];
  });
}

/** Null: a module also exports all names of another one. */
export function exportsOf(body: readonly Node[]): readonly string[] | null {
  if (body.some(({ type }) => type === 'ExportAllDeclaration')) return null;
  return body.flatMap((node) => {
    if (node.type === 'ExportDefaultDeclaration') return ['default'];
    if (node.type !== 'ExportNamedDeclaration') return [];
    const { specifiers = [], declaration } = node as Statement;
    return [
      ...specifiers.map(({ exported }) => textOf(exported!)),
      ...(declaration?.id == null ? [] : [textOf(declaration.id)]),
      ...(declaration?.declarations ?? []).flatMap(({ id }) => variablesIn(id)),
    ];
  });
}

function variablesIn(pattern: Pattern | null | undefined): readonly string[] {
  if (pattern == null) return [];
  if (pattern.type === 'Identifier') return [pattern.name!];
  const { elements = [], properties = [], argument, left, value } = pattern;
  return [...elements, ...properties, argument, left, value].flatMap(variablesIn);
}

function textOf({ name, value }: Named): string {
  return name ?? value ?? '';
}
