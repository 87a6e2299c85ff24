/** For `run --changed`: lists the functions of a file, and finds those that differ from its old version. */
import { readSyntax } from '../../../sim/programs/index.ts';

/** The fields of Babel's nodes that are needed here. */
interface Node {
  readonly type: string;
  /** Missing in nodes that a compiler has added. */
  readonly start: number;
  readonly end: number;
  readonly loc: { readonly start: { readonly line: number } };
  readonly name?: string;
  readonly value?: unknown;
  readonly declare?: boolean;
  readonly id?: Node | null;
  readonly key?: Node;
  readonly init?: Node | null;
  readonly local?: Node;
  readonly imported?: Node;
  readonly source?: Node;
  readonly declaration?: Node | null;
  readonly body?: Node | readonly Node[];
  readonly declarations?: readonly Node[];
  readonly directives?: readonly Node[];
  readonly specifiers?: readonly Node[];
}

/** A function, or the module-level code of a file. Positions are offsets in its text. */
export interface Part {
  /** Empty: it has none. */
  readonly name: string;
  readonly line: number;
  readonly start: number;
  readonly end: number;
  /** Finds it in another version of the file. */
  readonly key: string;
  /** Its syntax tree, without the functions in it, and without comments or positions. */
  readonly own: string;
  /** The keys of the functions that it declares. */
  readonly declares: readonly string[];
  /** A statement may be added at `start`. A body that is an expression also has an `end`. */
  readonly body: { readonly start: number; readonly end?: number };
  /** Where the statements of its body begin. */
  readonly statements: readonly number[];
}

const FUNCTION =
  /^(Function(Declaration|Expression)|ArrowFunctionExpression|(Object|Class|ClassPrivate)Method)$/;
const TYPE = /^TS(InterfaceDeclaration|TypeAliasDeclaration|DeclareFunction|DeclareMethod)$/;
const NO_CODE = /^(start|end|loc|range|extra|\w+Comments)$/;

/** The first part is the module-level code. Null: the text has a syntax error. */
export function partsOf(file: string, text: string): readonly Part[] | null {
  for (const isModule of [true, false]) {
    let parts: readonly Part[] | null = null;
    try {
      readSyntax(file, text, isModule, ({ node }) => (parts = partsIn(node as unknown as Node)));
    } catch {
      // Only scripts may have some syntax.
    }
    if (parts !== null) return parts;
  }
  return null;
}

/** A function that is gone counts as a change of the code around it. */
export function changedParts(before: readonly Part[], after: readonly Part[]): readonly Part[] {
  const old = new Map(before.map((part) => [part.key, part]));
  return after.filter(({ key, own, declares }) => {
    const was = old.get(key);
    return was?.own !== own || was.declares.some((one) => !declares.includes(one));
  });
}

/** The innermost part around a position. Where a function begins, the code around it runs. */
export function partAt(parts: readonly Part[], offset: number): Part | undefined {
  return parts.findLast(({ start, end }) => start < offset && offset < end);
}

function partsIn(program: Node): readonly Part[] {
  const imports = importsIn(program);
  const parts: Part[] = [];
  /** @param whole the function with its declaration */
  function add(whole: Node, node: Node, name: string, key: string): void {
    const counts = new Map<string, number>();
    const addInner = (innerWhole: Node, inner: Node, holder: Node): string => {
      const innerName = nameOf(inner) || nameOf(holder);
      const nth = (counts.get(innerName) ?? 0) + 1;
      counts.set(innerName, nth);
      const innerKey = `${key}/${innerName} ${nth}`;
      add(innerWhole, inner, innerName, innerKey);
      return innerKey;
    };
    const declares: string[] = [];
    // A new declaration changes nothing until some code uses it.
    const withoutDeclarations = (list: readonly (Node | null)[]): readonly (Node | null)[] => {
      const kept: (Node | null)[] = [];
      for (const one of list) {
        const declared = one && declaredBy(one);
        if (declared) declares.push(addInner(one, ...declared));
        else if (one === null || !(isType(one) || isNamedImport(one))) kept.push(one);
      }
      return kept;
    };
    const own = JSON.stringify(whole, function (this: Node, field, value: Node | null) {
      if (NO_CODE.test(field)) return undefined;
      if (Array.isArray(value)) return withoutDeclarations(value);
      if (value !== node && isFunction(value)) return addInner(value, value, this);
      return field === 'name' ? (imports.get(String(value)) ?? value) : value;
    });
    const { start, end, loc } = node;
    parts.push({ name, line: loc.start.line, start, end, key, own, declares, ...bodyOf(node) });
  }
  add(program, program, '', '');
  const functions = parts.slice(0, -1).sort((a, b) => a.start - b.start);
  return [...parts.slice(-1), ...functions];
}

/** An import counts where its name is used. So each name stands for what it imports. */
function importsIn({ body }: Node): ReadonlyMap<string, string> {
  return new Map(
    (body as readonly Node[])
      .filter(isNamedImport)
      .flatMap(({ source, specifiers = [] }) =>
        specifiers.map(({ type, local, imported }): [string, string] => [
          local?.name ?? '',
          JSON.stringify([imported?.name ?? imported?.value ?? type, source?.value]),
        ]),
      ),
  );
}

function isNamedImport({ type, specifiers = [] }: Node): boolean {
  return type === 'ImportDeclaration' && specifiers.length > 0;
}

function isType(node: Node): boolean {
  const { type, declare } = node.declaration ?? node;
  return TYPE.test(type) || declare === true;
}

function isFunction(node: Node | null | undefined): node is Node {
  return FUNCTION.test(node?.type ?? '') && typeof node?.start === 'number';
}

/** The function that a statement or a member declares, and the node with its name. */
function declaredBy(given: Node): readonly [fn: Node, holder: Node] | null {
  const node = given.declaration ?? given;
  if (isFunction(node) && /(Declaration|Method)$/.test(node.type)) return [node, node];
  const [only, second] = node.declarations ?? [];
  return second === undefined && isFunction(only?.init) ? [only.init, only] : null;
}

function nameOf({ id, key }: Node): string {
  const named = id ?? key?.id ?? key;
  return named?.name ?? (typeof named?.value === 'string' ? named.value : '');
}

function bodyOf(node: Node): Pick<Part, 'body' | 'statements'> {
  const body = node.body as Node;
  if (node.type === 'Program') return { body: { start: 0 }, statements: [] };
  if (body.type !== 'BlockStatement')
    return { body: { start: body.start, end: body.end }, statements: [body.start] };
  const starts = (body.body as readonly Node[]).flatMap(({ start }) => start ?? []);
  return {
    // `'use strict'` counts only as the first statement.
    body: { start: body.directives?.at(-1)?.end ?? body.start + 1 },
    statements: starts.length > 0 ? starts : [body.start],
  };
}
