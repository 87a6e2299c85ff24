/**
 * The class `Module` of `node:module`, as one program has it. `require` goes through its functions, in Node's
 * steps, because packages replace them to see or change what is loaded: tracing (`_load`,
 * `prototype.require`), aliases (`_resolveFilename`), compilers (`_extensions`, `prototype._compile`).
 */
import { SourceMap } from 'node:module';
import { dirname, extname, isAbsolute, join, resolve } from 'node:path/posix';
import { foldersOfPackages } from '../checkout/packages.ts';
import { codedError, validators } from '../engine/node-errors.ts';
import { fileURLToPath } from '../linux/file-urls.ts';
import { isBuiltin } from '../names/is-builtin.ts';
import type { Code } from './code.ts';
import { isBareInModulePackage } from './code.ts';
import { LateTables } from './late-tables.ts';
import type { ProgramFiles } from './program-files.ts';
import { isReplaced } from './stand-ins.ts';
import { compilesToRequire } from './typescript/tsconfig.ts';

type Extension = (module: Module, filename: string) => void;
type Parent = Module | null | undefined;
export type Require = (id: string) => unknown;

/** The `module` of CommonJS. */
export interface Module {
  id: string;
  path: string;
  exports: unknown;
  filename: string | null;
  loaded: boolean;
  children: Module[];
  paths: string[];
  parent: Parent;
  load(filename: string): void;
  require(id: string): unknown;
  _compile(content: string, filename: string): void;
}

interface ResolveOptions {
  readonly paths?: readonly string[];
}

export interface ModuleClass {
  new (id?: string, parent?: Parent): Module;
  readonly prototype: Module;
  _cache: Record<string, Module>;
  _extensions: Record<string, Extension>;
  _load(request: string, parent?: Parent, isMain?: boolean): unknown;
  _resolveFilename(request: string, parent?: Parent, isMain?: boolean, options?: ResolveOptions): string;
  globalPaths: readonly string[];
  _initPaths(): void;
  _preloadModules(requests: readonly string[]): void;
  createRequire(file: string | URL): Require;
  wrap(script: string): string;
  wrapper: readonly string[];
}

/** The rest of a program's loader. */
export interface Loader {
  readonly files: ProgramFiles;
  builtin(name: string): unknown;
  /** Called before a module runs. */
  loads(): void;
  evaluate(module: Module, code: Code): void;
  /** Called with the program's first module, before it runs. */
  begins(main: Module): void;
  /** `require` for an ECMAScript module. */
  requireModule(file: string): unknown;
  /** The exports of TypeScript that still runs, for a `require` in a cycle. Undefined for other files. */
  exportsSoFar(file: string): unknown;
  /** Evaluates a file without any program. */
  evaluateAlone(file: string, makeBuiltin: (name: string) => unknown): unknown;
  dlopen(module: Module, file: string): void;
  syncBuiltinExports(): void;
  register(specifier: unknown, parent: unknown, options: unknown): void;
  folder(): string;
  /** The major version of Node that the program sees. */
  readonly nodeMajor: number;
  /** The program's `NODE_PATH`; empty: it has none. */
  nodePath(): string;
}

const wrapper = ['(function (exports, require, module, __filename, __dirname) { ', '\n});'] as const;
const wrap = (script: string): string => `${wrapper[0]}${script}${wrapper[1]}`;

/** The class, and the functions that the rest of the loader needs. */
interface Made {
  readonly Module: ModuleClass;
  readonly requireOf: (module: Module) => Require;
  /** A `module` that was not loaded by `require`. */
  readonly standIn: (file: string, exports: unknown, isMain?: boolean) => Module;
}

export function makeModuleClass(loader: Loader): Made {
  const { files } = loader;
  const parents = new WeakMap<Module, Parent>();
  const tables = new LateTables(loader);
  let main: Module | undefined;

  class Own {
    // Each boot has a new class, and the engine is slow to define the fields of many classes in one place.
    declare id: string;
    declare path: string;
    declare exports: unknown;
    declare filename: string | null;
    declare loaded: boolean;
    declare children: Module[];
    declare paths: string[];

    constructor(id = '', parent?: Parent) {
      this.id = id;
      this.path = dirname(id);
      this.exports = {};
      this.filename = null;
      this.loaded = false;
      this.children = [];
      this.paths = undefined as never;
      parents.set(this, parent);
      parent?.children.push(this);
    }

    get parent(): Parent {
      return parents.get(this);
    }
    set parent(parent: Parent) {
      parents.set(this, parent);
    }
    get isPreloading(): boolean {
      return false;
    }

    load(filename: string): void {
      this.filename = filename;
      this.paths = [...foldersOfPackages(filename)];
      const { _extensions: known } = Class;
      (known[extname(filename)] ?? known['.js']!)(this, filename);
      this.loaded = true;
    }

    require(id: string): unknown {
      validators().validateString(id, 'id');
      if (id === '') throw wrongValue('id', id, 'must be a non-empty string');
      return Class._load(id, this, false);
    }

    _compile(content: string, filename: string): void {
      const { wrap: around, wrapper: parts } = Class;
      const text = around === wrap ? parts.join(content) : around(content);
      const isWrapped = text !== wrap(content);
      loader.evaluate(this, files.codeFrom(filename, isWrapped ? text : content, isWrapped));
    }
  }
  const { _compile: compile, require: requireIn } = Own.prototype;

  /**
   * Runs a file as it is on the disk, from the code that the thread has compiled, unless the program has its
   * own compiler.
   */
  const javaScript: Extension = (module, filename) => {
    const isPlain = module._compile === compile && Class.wrap === wrap && Class.wrapper === wrapper;
    if (files.kindOf(filename) === 'module') module.exports = loader.requireModule(filename);
    // Older versions ignore the package's type for a file without an extension, such as `yargs/yargs`.
    else if (loader.nodeMajor >= 26 && isBareInModulePackage(files.real(filename)))
      throw new ReferenceError(
        `module is not defined in ES module scope: ${filename} has no extension, and its package has the type "module"`,
      );
    // A compiler such as ts-node would run again at each boot, and lose the lines.
    else if (!isPlain && !compilesToRequire(files.real(filename)))
      module._compile(files.sourceOf(filename), filename);
    else loader.evaluate(module, files.codeOf(filename));
  };

  const begin = (module: Module): void => {
    module.id = '.';
    main = module;
    loader.begins(module);
  };

  /** Whether the program sees or changes what is loaded. */
  const isWatched = (): boolean =>
    Class.prototype.require !== requireIn ||
    Class._load !== load ||
    Class._resolveFilename !== resolveFilename ||
    Class.prototype._compile !== compile ||
    Class._extensions['.js'] !== javaScript;

  const load = (request: string, parent?: Parent, isMain?: boolean): unknown => {
    if (request.startsWith('node:') && !isReplaced(files, request))
      return loader.builtin(request.slice('node:'.length));
    const filename = Class._resolveFilename(request, parent, isMain);
    if (!isAbsolute(filename)) return loader.builtin(filename.replace(/^node:/, ''));
    const { _cache: cache } = Class;
    const calls =
      parent?.filename == null || isWatched() ? null : tables.callsOf(Class, parent, request, filename);
    if (calls !== null) return calls;
    const known = cache[filename];
    if (known?.loaded === false && parents.has(known)) return loader.exportsSoFar(filename) ?? known.exports;
    if (known !== undefined) return known.exports;
    loader.loads();
    const module = new Class(filename, parent);
    if (isMain === true) begin(module);
    cache[filename] = module;
    try {
      module.load(filename);
    } catch (error) {
      delete cache[filename];
      throw error;
    }
    return module.exports;
  };

  const absolute = (folders: readonly string[]): string[] =>
    folders.map((folder) => resolve(loader.folder(), folder));

  const resolveFilename = (
    request: string,
    parent?: Parent,
    _isMain?: boolean,
    options?: ResolveOptions,
  ): string => {
    if (isBuiltin(request) && !isReplaced(files, request)) return request;
    const file = parent?.filename ?? join(loader.folder(), 'program');
    if (options?.paths !== undefined) {
      if (!Array.isArray(options.paths)) throw wrongValue('options.paths', options.paths);
      const folders = absolute(options.paths);
      const isRelative = /^\.\.?(\/|$)/.test(request);
      const found = isRelative ? files.findIn(folders, request) : files.findAbove(folders, request);
      if (found === null) throw files.notFound(file, request, 'require');
      return found;
    }
    try {
      return files.resolve(file, request, 'require');
    } catch (error) {
      // Programs may add folders of their own.
      const global = request.startsWith('.') ? [] : Class.globalPaths;
      const found = files.findIn([...absolute(parent?.paths ?? []), ...global], request);
      if (found !== null) return found;
      throw error;
    }
  };

  const requireOf = (module: Module): Require => {
    // The functions get their names from here. To define a name makes a function slow, and each file has
    // these three.
    const { require, resolve, paths } = {
      require: (id: string): unknown => module.require(id),
      resolve: (request: string, options?: ResolveOptions): string => {
        validators().validateString(request, 'request');
        return Class._resolveFilename(request, module, false, options);
      },
      paths: (request: string): readonly string[] | null => {
        validators().validateString(request, 'request');
        return lookupPaths(request, module);
      },
    };
    return Object.assign(require, {
      resolve: Object.assign(resolve, { paths }),
      main,
      extensions: Class._extensions,
      cache: Class._cache,
    });
  };

  const createRequire = (file: string | URL): Require => {
    const isUrl = file instanceof URL || String(file).startsWith('file:');
    const path = isUrl ? fileURLToPath(file) : file;
    if (typeof path !== 'string' || !isAbsolute(path))
      throw wrongValue(
        'filename',
        file,
        'must be a file URL object, file URL string, or absolute path string',
      );
    if (path.endsWith('/')) return requireOf(standIn(`${path}noop.js`, {}));
    return requireOf(standIn(path, {}));
  };

  const standIn = (file: string, exports: unknown, isMain = false): Module => {
    const module = new Class(file);
    module.filename = file;
    module.paths = [...foldersOfPackages(file)];
    module.exports = exports;
    if (isMain) begin(module);
    return module;
  };

  const Class = Object.assign(Own, {
    _cache: Object.create(null) as Record<string, Module>,
    _pathCache: Object.create(null) as object,
    _extensions: Object.assign(Object.create(null) as Record<string, Extension>, {
      '.js': javaScript,
      '.json': (module: Module, filename: string) => {
        try {
          module.exports = JSON.parse(files.jsonOf(filename));
        } catch (error) {
          (error as Error).message = `${filename}: ${(error as Error).message}`;
          throw error;
        }
      },
      '.node': (module: Module, filename: string) => loader.dlopen(module, filename),
    }),
    globalPaths: [] as string[],
    wrap,
    wrapper: wrapper as readonly string[],
    _debug() {},
    _findPath: (request: string, folders: readonly string[] | null) =>
      files.findIn(absolute(folders ?? ['']), request) ?? false,
    _nodeModulePaths: (folder: string) => [...foldersOfPackages(join(folder, 'file'))],
    _resolveLookupPaths: lookupPaths,
    _load: load,
    _resolveFilename: resolveFilename,
    createRequire,
    _initPaths() {
      Class.globalPaths = absolute(loader.nodePath().split(':').filter(Boolean));
    },
    _preloadModules(requests: readonly string[]) {
      const module = new Class('internal/preload', null);
      module.paths = [...foldersOfPackages(join(loader.folder(), 'file'))];
      for (const request of requests) module.require(request);
    },
    syncBuiltinESMExports: () => loader.syncBuiltinExports(),
    findSourceMap: () => undefined,
    register: (specifier: unknown, parent?: unknown, options?: unknown) =>
      loader.register(specifier, parent, options),
    SourceMap,
  }) as unknown as ModuleClass;
  return {
    Module: Object.assign(named('Module', Class), { Module: Class }),
    requireOf,
    standIn,
  };
}

/** The folders in which Node looks for a request; null: it is a module of Node. */
function lookupPaths(request: string, parent: Parent): readonly string[] | null {
  if (isBuiltin(request)) return null;
  if (/^\.\.?(\/|$)/.test(request)) return [parent?.filename == null ? '.' : dirname(parent.filename)];
  return [...(parent?.paths ?? [])];
}

function wrongValue(name: string, value: unknown, reason?: string): Error {
  return codedError('ERR_INVALID_ARG_VALUE', name, value, reason);
}

/** In the built package, functions may have other names. */
function named<F extends object>(name: string, call: F): F {
  return Object.defineProperty(call, 'name', { value: name, configurable: true });
}
