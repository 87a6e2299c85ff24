/** Gives the routes, headers, tables, keys and fields of a folder of programs other names. No line moves. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { vocabularies } from './vocabularies.test-support.ts';
import type { Folder, Role } from './vocabularies.test-support.ts';

export type Style = 'original' | 'nonsense' | 'misleading';
export type NewNames = ReadonlyMap<string, string>;

/** Words that suggest another meaning in each role. Stores and fields must be valid in SQL without quotes. */
const misleading: { readonly [role in Role]: readonly string[] } = {
  routes: ['logout', 'delete', 'search', 'token', 'graphql', 'archive', 'log', 'event'],
  headers: ['version', 'duration', 'trace', 'language'],
  stubPaths: ['graphql', 'search', 'token', 'verify', 'lookup'],
  stores: ['event', 'log', 'audit', 'history', 'metrics', 'activity', 'attempts'],
  fields: ['version', 'duration', 'number', 'token', 'revision', 'latency', 'retries'],
};

const hashOf = (...parts: readonly string[]): Buffer => createHash('sha256').update(parts.join('/')).digest();

function nonsenseOf(seed: string, name: string): string {
  const bytes = [...hashOf(seed, name).subarray(0, 4)];
  return bytes.map((byte) => 'bfjkmpwz'.charAt(byte % 8) + 'aou'.charAt((byte >> 3) % 3)).join('');
}

function shuffled<T>(items: readonly T[], seed: string, textOf: (item: T) => string = String): T[] {
  return items.toSorted((a, b) => hashOf(seed, textOf(a)).compare(hashOf(seed, textOf(b))));
}

/** A word that goes on in `${` is only the start of a value. */
const patternOf = (names: Iterable<string>): RegExp =>
  new RegExp(String.raw`(?<![\w$-])(?:${[...names].join('|')})(?![\w-]|\$\{)`, 'g');

/**
 * No two names get the same new one. When the misleading words of a role run out, they get a suffix.
 * @param ownText the program under test. Its names choose first, so they get the plain words
 */
export function newNamesOf(folder: Folder, style: Style, seed: string, ownText = ''): NewNames {
  if (style === 'original') return new Map();
  const all = Object.entries(vocabularies[folder].names).flatMap(([role, names]) =>
    (names.match(/\S+/g) ?? []).map((name) => ({ name, role: role as Role })),
  );
  if (style === 'nonsense') return new Map(all.map(({ name }) => [name, nonsenseOf(seed, name)]));

  const isOwn = ({ name }: { name: string }): number => Number(patternOf([name]).test(ownText));
  const inTurn = shuffled(all, seed, ({ name }) => name).sort((a, b) => isOwn(b) - isOwn(a));
  const newNames = new Map<string, string>();
  for (const { name, role } of inTurn) {
    const words = shuffled(misleading[role], `${seed}/${name}`);
    const taken = new Set([name, ...newNames.values()]);
    newNames.set(name, words.find((word) => !taken.has(word)) ?? `${words[0]}_${nonsenseOf(seed, name)}`);
  }
  return newNames;
}

function renameWords(text: string, newNames: NewNames): string {
  return text.replace(patternOf(newNames.keys()), (name) => newNames.get(name) ?? name);
}

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

function boundNames(name: ts.BindingName): readonly string[] {
  if (ts.isIdentifier(name)) return [name.text];
  return name.elements.flatMap((element) => (ts.isBindingElement(element) ? boundNames(element.name) : []));
}

function declaredNames(statement: ts.Node): readonly string[] {
  if (ts.isFunctionDeclaration(statement)) return statement.name === undefined ? [] : [statement.name.text];
  if (!ts.isVariableStatement(statement)) return [];
  return statement.declarationList.declarations.flatMap(({ name }) => boundNames(name));
}

/** `export` becomes `export { add as search };`, before the same declaration. */
function exportEdits(keyword: ts.Node, newNames: NewNames): readonly Edit[] {
  const names = declaredNames(keyword.parent);
  if (!names.some((name) => newNames.has(name))) return [];
  const list = names.map((name) => `${name} as ${newNames.get(name) ?? name}`).join(', ');
  return [{ start: keyword.getStart(), end: keyword.end, text: `export { ${list} };` }];
}

function propertyEdits(word: ts.Identifier, newNames: NewNames): readonly Edit[] {
  const { parent } = word;
  const newName = newNames.get(word.text);
  if (newName === undefined) return [];
  const becomes = (text: string): readonly Edit[] => [{ start: word.getStart(), end: word.end, text }];
  if (ts.isShorthandPropertyAssignment(parent)) return becomes(`${newName}: ${word.text}`);
  if (ts.isBindingElement(parent) && ts.isObjectBindingPattern(parent.parent)) {
    if (parent.propertyName === word) return becomes(newName);
    const isShort = parent.name === word && !parent.propertyName && !parent.dotDotDotToken;
    return isShort ? becomes(`${newName}: ${word.text}`) : [];
  }
  const hasProperty =
    ts.isPropertyAccessExpression(parent) ||
    ts.isPropertyAssignment(parent) ||
    ts.isMethodDeclaration(parent);
  return hasProperty && parent.name === word ? becomes(newName) : [];
}

function editsIn(node: ts.Node, newNames: NewNames): readonly Edit[] {
  if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node))
    return [...node.getText().matchAll(patternOf(newNames.keys()))].map(({ 0: name, index }) => ({
      start: node.getStart() + index,
      end: node.getStart() + index + name.length,
      text: newNames.get(name) ?? name,
    }));
  if (ts.isIdentifier(node)) return propertyEdits(node, newNames);
  if (node.kind === ts.SyntaxKind.ExportKeyword) return exportEdits(node, newNames);
  const edits: Edit[] = [];
  node.forEachChild((child) => {
    edits.push(...editsIn(child, newNames));
  });
  return edits;
}

/**
 * Renames the words in strings, the properties and the exports. Variables and comments stay, so a new name
 * may be a reserved word.
 */
export function renameCode(code: string, newNames: NewNames, kept: readonly RegExp[]): string {
  const spans = kept.flatMap((pattern) => [...code.matchAll(pattern)]);
  const isKept = ({ start }: Edit): boolean =>
    spans.some(({ 0: text, index }) => index <= start && start < index + text.length);
  return editsIn(ts.createSourceFile('program.mjs', code, ts.ScriptTarget.Latest, true), newNames)
    .filter((edit) => !isKept(edit))
    .reduceRight(
      (renamed, { start, end, text }) => renamed.slice(0, start) + text + renamed.slice(end),
      code,
    );
}

/** The programs and schemas of a folder, by the names of their files. */
export function filesOf(folder: Folder, newNames: NewNames = new Map()): { readonly [file: string]: string } {
  const path = join(import.meta.dirname, '..', folder);
  const textOf = (file: string): string => {
    const text = readFileSync(join(path, file), 'utf8');
    if (newNames.size === 0) return text;
    if (file.endsWith('.sql')) return renameWords(text, newNames);
    return renameCode(text, newNames, vocabularies[folder].kept);
  };
  const files = readdirSync(path).filter((file) => /\.(mjs|sql)$/.test(file));
  return Object.fromEntries(files.map((file) => [file, textOf(file)]));
}
