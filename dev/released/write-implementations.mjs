/**
 * Prints a program with a value of every type that a built package exports, and of the types within them.
 * Usage: node write-implementations.mjs FOLDER_OF_THE_PACKAGE
 */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import ts from 'typescript';

const root = resolve(process.argv[2]);
const { version, exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const entries = Object.entries(exports)
  .filter(([, { types }]) => types !== undefined)
  .map(([path, { types }]) => ({
    specifier: `stormglass${path.slice(1)}`,
    name: path.slice('./'.length).replace('-', '_') || 'main',
    file: join(root, types),
  }));
const options = {
  strict: true,
  module: ts.ModuleKind.NodeNext,
  target: ts.ScriptTarget.ES2023,
  types: ['node'],
};
const program = ts.createProgram(
  entries.map(({ file }) => file),
  options,
);
const checker = program.getTypeChecker();
const { ObjectFlags, SymbolFlags, TypeFlags } = ts;

/** Stands for a value that has a line of its own, or that no program can write, such as a private class. */
const ELSEWHERE = '_';

/** Each type has its value only where it is met first. Exported ones have theirs under their names. */
const written = new Set();
const exported = new Map();
for (const entry of entries)
  for (const given of checker.getExportsOfModule(
    checker.getSymbolAtLocation(program.getSourceFile(entry.file)),
  )) {
    const symbol = given.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(given) : given;
    if (symbol.flags & (SymbolFlags.Interface | SymbolFlags.TypeAlias) && !exported.has(symbol))
      exported.set(symbol, `${entry.name}.${given.name}`);
  }

/** A variant belongs to the smallest exported union. In a larger one, its value may fit another variant. */
const unionOf = new Map(
  [...exported.keys()]
    .map((symbol) => checker.getDeclaredTypeOfSymbol(symbol))
    .filter((type) => type.isUnion())
    .sort((a, b) => b.types.length - a.types.length)
    .flatMap((union) => union.types.map((variant) => [variant, union])),
);

function valueOf(type, isTop = false) {
  if (!isTop && (exported.has(type.aliasSymbol) || exported.has(type.symbol))) return ELSEWHERE;
  if (type.isUnion()) return unionValueOf(type, isTop);
  if (!isObject(type)) return primitiveOf(type);
  const inner = type.objectFlags & ObjectFlags.Reference ? checker.getTypeArguments(type) : [];
  if (checker.isTupleType(type)) return `[${inner.map((one) => valueOf(one)).join(', ')}]`;
  if (checker.isArrayType(type)) return `[${valueOf(inner[0])}]`;
  if (isForeign(type)) return containerOf(type.symbol.name, inner);
  const [signature] = type.getCallSignatures();
  if (signature !== undefined) return functionOf(type, signature);
  if (written.has(type) && !isTop) return ELSEWHERE;
  written.add(type);
  return objectOf(type);
}

/** The unions whose value is being written. A union such as that of JSON contains itself. */
const openUnions = new Set();

function unionValueOf(union, isTop) {
  if (openUnions.has(union)) return ELSEWHERE;
  openUnions.add(union);
  const values = variantsOf(union, isTop).map((one) => valueOf(one));
  openUnions.delete(union);
  return either(values);
}

/** One primitive stands for all of a union. */
function variantsOf(union, isTop) {
  const objects = union.types.filter(isObject);
  const isOwn = (variant) => !unionOf.has(variant) || (isTop && unionOf.get(variant) === union);
  return objects.length > 0 ? objects.filter(isOwn) : [union.types.at(-1)];
}

function isObject(type) {
  return type.isIntersection() ? type.types.every(isObject) : (type.flags & TypeFlags.Object) !== 0;
}

function isForeign({ symbol }) {
  if (symbol === undefined || symbol.flags & SymbolFlags.Class) return symbol !== undefined;
  const isOwn = (declaration) => resolve(declaration.getSourceFile().fileName).startsWith(join(root, 'dist'));
  return (symbol.flags & SymbolFlags.Interface) !== 0 && !symbol.declarations.some(isOwn);
}

function primitiveOf(type) {
  if (type.flags & TypeFlags.Literal) return checker.typeToString(type);
  if (type.flags & TypeFlags.Number) return '0';
  return type.flags & TypeFlags.String ? '""' : ELSEWHERE;
}

function containerOf(name, inner) {
  if (name === 'Promise') return `promise(${valueOf(inner[0])})`;
  if (/^(Readonly)?Map$/.test(name)) return `map(${valueOf(inner[1])})`;
  return /^Iterable$/.test(name) ? `[${valueOf(inner[0])}]` : ELSEWHERE;
}

function functionOf(type, signature) {
  if (type.getProperties().length > 0 || checker.getTypePredicateOfSignature(signature)) return ELSEWHERE;
  const result = signature.getReturnType();
  if (result.flags & TypeFlags.Void) return '() => {}';
  const value = valueOf(result);
  return `() => ${value.startsWith('{') ? `(${value})` : value}`;
}

/** With optional members there are two values, so that none of them can become required. */
function objectOf(type) {
  const members = type.getProperties();
  const field = (member, value) => `${checker.symbolToString(member)}: ${value}`;
  const literal = (fields) => `{ ${fields.join(', ')} }`;
  const all = members.map((member) => field(member, valueOf(checker.getTypeOfSymbol(member))));
  const indexed = members.length === 0 ? (type.getStringIndexType() ?? type.getNumberIndexType()) : undefined;
  if (indexed !== undefined) return `{ 0: ${valueOf(indexed)} }`;
  const required = members.filter(({ flags }) => !(flags & SymbolFlags.Optional));
  if (required.length === members.length) return literal(all);
  const plain = (member) => {
    const own = checker.getTypeOfSymbol(member);
    return field(member, own.flags & TypeFlags.Literal ? primitiveOf(own) : ELSEWHERE);
  };
  return either([literal(all), literal(required.map(plain))]);
}

function either(values) {
  const distinct = [...new Set(values)].filter((value) => value !== ELSEWHERE);
  const last = distinct.pop() ?? ELSEWHERE;
  return distinct.length === 0 ? last : `(${distinct.map((value) => `or ? ${value} : `).join('')}${last})`;
}

function lineOf([symbol, name]) {
  const parameters = symbol.declarations[0].typeParameters?.map(() => 'any') ?? [];
  const type = parameters.length === 0 ? name : `${name}<${parameters.join(', ')}>`;
  return `is<${type}>(${valueOf(checker.getDeclaredTypeOfSymbol(symbol), true)});`;
}

process.stdout
  .write(`// A value of every type that ${version} exports. write-implementations.mjs wrote it. It is compiled, and never run.
${entries.map(({ name, specifier }) => `import type * as ${name} from '${specifier}';`).join('\n')}

declare const ${ELSEWHERE}: never, or: boolean;
declare function is<T>(value: T): void;
declare function promise<T>(value: NoInfer<T>): Promise<T>;
declare function map<K, T>(value: NoInfer<T>): Map<K, T>;

${[...exported].map(lineOf).join('\n')}
`);
