/** Reads the comments of the package's exports from its built declarations, as an editor shows them. */
import { join } from 'node:path';
import ts from 'typescript';

const root = join(import.meta.dirname, '../../..');
const entries = {
  stormglass: 'scenarios/index',
  'stormglass/notes': 'sim/notes',
  'stormglass/properties': 'properties/index',
  'stormglass/fast-check': 'scenarios/testing/fast-check',
  'stormglass/host': 'core/host/index',
};
export type Entry = keyof typeof entries;
export const entryNames = Object.keys(entries) as Entry[];

const fileOf = (entry: Entry): string => join(root, `dist/${entries[entry]}.d.ts`);
const program = ts.createProgram(entryNames.map(fileOf), {
  module: ts.ModuleKind.NodeNext,
  target: ts.ScriptTarget.ES2023,
  strict: true,
  types: [],
});
const checker = program.getTypeChecker();

export interface Export {
  readonly name: string;
  readonly kind: 'function' | 'value' | 'type';
  /** The first paragraph of its comment. */
  readonly comment: string;
  readonly symbol: ts.Symbol;
}

export interface Field {
  readonly name: string;
  readonly isRequired: boolean;
  readonly comment: string;
  /** Two types that inherit a field have the same one. */
  readonly declaration: ts.Declaration;
}

function firstParagraph(parts: ts.SymbolDisplayPart[] | undefined): string {
  const [first = ''] = ts.displayPartsToString(parts).split(/\n\n|\n```/);
  return first
    .replaceAll(/\{@link ([\w.]+) ?\}/g, '`$1`')
    .replaceAll(/\s+/g, ' ')
    .trim();
}

function isHidden(symbol: ts.Symbol): boolean {
  const tags = symbol.declarations!.flatMap((declaration) => ts.getJSDocTags(declaration));
  return tags.some(({ tagName }) => ['deprecated', 'internal', 'hidden'].includes(tagName.text));
}

function kindOf({ flags }: ts.Symbol): Export['kind'] {
  if (flags & ts.SymbolFlags.Function) return 'function';
  return flags & ts.SymbolFlags.Value ? 'value' : 'type';
}

/** The exports of an entry point that are not deprecated. */
export function exportsOf(entry: Entry): Export[] {
  const module = checker.getSymbolAtLocation(program.getSourceFile(fileOf(entry))!)!;
  return checker.getExportsOfModule(module).flatMap((named) => {
    const symbol = named.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(named) : named;
    if (isHidden(named) || isHidden(symbol)) return [];
    const comment = firstParagraph(symbol.getDocumentationComment(checker));
    return [{ name: named.name, kind: kindOf(symbol), comment, symbol }];
  });
}

const all = entryNames.flatMap(exportsOf);
export const exportNamed = (name: string): Export => all.find((one) => one.name === name)!;

/** The fields of an exported type, or those of the last parameter of an exported function or class. */
export function fieldsOf(name: string): Field[] {
  const { kind, symbol } = exportNamed(name);
  const value = checker.getTypeOfSymbol(symbol);
  const parameter = [...value.getCallSignatures(), ...value.getConstructSignatures()][0]?.parameters.at(-1);
  const type =
    kind === 'type' ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(parameter!);
  // The fields of a type without a name are described by tags such as `@param options.everyMs`.
  const tagged = (field: string): string => {
    const tags = symbol.getJsDocTags().map(({ text }) => firstParagraph(text));
    const text = tags.find((one) => one.startsWith(`options.${field} `))?.replace(/^\S+ /, '') ?? '';
    return text.replace(/^./, (first) => first.toUpperCase()).replace(/[^.]$/, '$&.');
  };
  return checker
    .getNonNullableType(type)
    .getProperties()
    .filter((field) => !isHidden(field))
    .map((field) => ({
      name: field.name,
      declaration: field.declarations![0]!,
      isRequired: !(field.flags & ts.SymbolFlags.Optional),
      comment: firstParagraph(field.getDocumentationComment(checker)) || tagged(field.name),
    }));
}
