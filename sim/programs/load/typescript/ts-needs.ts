/**
 * Finds the files that the compiler must see to compile one file as `tsc` does. A project has thousands,
 * and each edit would outdate all of the cache. So this follows only the names that change the compiled code.
 */
import type TS from 'typescript';
import { nodesIn, ts } from './ts-api.ts';
import { globalFilesFor, resolveTypes, sourceFileAt } from './ts-files.ts';
import { aliasAt, declarationsOf, erasableAt, namesIn, ownerAt, typesAt, type Name } from './ts-names.ts';

/**
 * How much of a name matters. `kind`: whether it is a type, a constant or another value. `type`: also what an
 * alias of a type stands for. `all`: also its members, because such an alias uses it.
 */
type Depth = 'kind' | 'type' | 'all';

export class Needs {
  readonly files = new Map<string, TS.SourceFile>();
  /** By file and specifier. The compiler takes all other imports for values of an unknown type. */
  readonly imports = new Map<string, TS.ResolvedModuleFull>();
  /** A change of one of these may change the result. Some do not exist. */
  readonly read = new Set<string>();
  /** Whether types of JavaScript itself matter, such as `Array`. */
  readonly needsLibrary: boolean;
  readonly #root: TS.SourceFile;
  readonly #found = new Map<string, boolean>();
  /** Declarations of which all matters. A queue, because their chains are longer than the stack. */
  readonly #whole = new Set<TS.Node>();

  constructor(root: TS.SourceFile, hasMetadata: boolean) {
    this.#root = root;
    this.files.set(root.fileName, root);
    const nodes = nodesIn(root);
    this.#findConstEnums(nodes);
    const types = hasMetadata ? nodes.filter(ts.isDecorator).flatMap(typesAt) : [];
    this.needsLibrary = types.length > 0;
    for (const name of types) this.#use(root, name, 'type');
    for (const name of nodes.map(erasableAt)) if (name.length > 0) this.#use(root, name, 'kind');
    for (const node of nodes.filter(ts.isEnumDeclaration)) this.#whole.add(node);
    for (const node of this.#whole) {
      for (const name of namesIn(node)) this.#use(node.getSourceFile(), name, 'all');
      for (const type of nodesIn(node).filter(ts.isImportTypeNode)) this.#follow(type, [], 'all');
    }
  }

  /** Without one, the compiler must not see these files. It would spend seconds on the types of a schema. */
  #findConstEnums(nodes: readonly TS.Node[]): void {
    for (const name of nodes.map(ownerAt)) if (name.length > 0) this.#use(this.#root, name, 'kind');
    const isConst = (node: TS.EnumDeclaration): boolean =>
      (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Const) !== 0;
    if ([...this.#whole].filter(ts.isEnumDeclaration).some(isConst)) return;
    for (const known of [this.files, this.imports, this.#found, this.#whole]) known.clear();
    this.files.set(this.#root.fileName, this.#root);
  }

  #use(file: TS.SourceFile, name: Name, depth: Depth): void {
    const isLocal = declarationsOf(file, name[0] ?? '').length > 0;
    for (const one of isLocal ? [file] : globalFilesFor(this.#root.fileName)) this.#find(one, name, depth);
  }

  /** @returns whether the file has the name. `isNamed` is as in `#enter` */
  #find(file: TS.SourceFile, name: Name, depth: Depth, isNamed = true): boolean {
    const key = `${file.fileName}\n${name.join('.')}\n${depth} ${isNamed}`;
    const known = this.#found.get(key);
    if (known !== undefined) return known;
    this.#found.set(key, false);
    const [first, ...rest] = name;
    const declared = first === undefined ? [] : declarationsOf(file, first);
    const own = isNamed || declared.some(isExported) ? declared : [];
    for (const node of own) this.#follow(node, rest, depth);
    const others = own.some(isExported) ? [] : starExportsOf(file);
    const isPassedOn = others.some((module) => this.#enter(module, name, depth, false));
    const has = own.length > 0 || isPassedOn;
    this.#found.set(key, has);
    if (has) this.#add(file);
    else if (!file.fileName.includes('/node_modules/')) this.read.add(file.fileName);
    return has;
  }

  /** @param rest the parts of the name after the declared one */
  #follow(node: TS.Node, rest: Name, depth: Depth): void {
    const alias = aliasAt(node);
    const name = [...(alias?.name ?? []), ...rest].slice(0, PARTS_MAX);
    if (alias?.module !== undefined) this.#enter(alias.module, name, depth, true);
    else if (alias !== null || ts.isModuleDeclaration(node)) this.#use(node.getSourceFile(), name, depth);
    else if (depth === 'all' || ts.isEnumDeclaration(node) || (depth === 'type' && isComputed(node)))
      this.#whole.add(node);
  }

  /** @param isNamed whether the name is asked of this very module, and not of all in `export *` */
  #enter(specifier: TS.Node, name: Name, depth: Depth, isNamed: boolean): boolean {
    if (!ts.isStringLiteral(specifier)) return false;
    const parent = specifier.getSourceFile().fileName;
    const { module, missing } = resolveTypes(parent, specifier.text);
    for (const path of missing) this.read.add(path);
    const file = module && (this.files.get(module.resolvedFileName) ?? sourceFileAt(module.resolvedFileName));
    if (module === undefined || file === undefined) return this.#enterAmbient(specifier.text, name, depth);
    const has = this.#find(file, name, depth, isNamed);
    if (!has && !isNamed) return false;
    this.#add(file);
    this.imports.set(`${parent}\n${specifier.text}`, module);
    // With `export =`, the name is a member of what the module exports.
    if (!has) this.#find(file, ['default', ...name], depth);
    return has;
  }

  /** A module of `declare module 'name'` may have no code, so an import of its types must not stay. */
  #enterAmbient(module: string, name: Name, depth: Depth): boolean {
    const files = globalFilesFor(this.#root.fileName);
    return files.filter((file) => this.#find(file, [module, ...name], depth)).length > 0;
  }

  #add(file: TS.SourceFile): void {
    if (this.files.has(file.fileName)) return;
    this.files.set(file.fileName, file);
    this.read.add(file.fileName);
    for (const { fileName } of file.referencedFiles) {
      const other = sourceFileAt(ts.resolveTripleslashReference(fileName, file.fileName));
      if (other !== undefined) this.#add(other);
    }
  }
}

/** `import a = a.b` would make a name longer without end. */
const PARTS_MAX = 8;

function isExported(node: TS.Node): boolean {
  if (ts.findAncestor(node, ts.isModuleBlock) !== undefined) return false;
  const flags = ts.getCombinedModifierFlags(node as TS.Declaration);
  return ts.isExportSpecifier(node) || ts.isNamespaceExport(node) || (flags & ts.ModifierFlags.Export) !== 0;
}

/** Whether other names decide what the metadata says of it. */
function isComputed(node: TS.Node): boolean {
  if (ts.isTypeAliasDeclaration(node)) return !ts.isTypeLiteralNode(node.type);
  return ts.isVariableDeclaration(node);
}

function starExportsOf({ statements }: TS.SourceFile): readonly TS.Node[] {
  return statements
    .filter(ts.isExportDeclaration)
    .flatMap(({ exportClause, moduleSpecifier }) =>
      exportClause === undefined ? (moduleSpecifier ?? []) : [],
    );
}
