/**
 * Loads the modules of one boot of a program, as Node would. CommonJS is the work of its class `Module`
 * (`module-class.ts`).
 */
import { dirname, extname } from 'node:path/posix';
import { isDrainReplaced } from '../engine/drain.ts';
import { verdictOf } from '../names/verdicts.ts';
import type { Globals } from '../program/guest.ts';
import type { EntryModule } from '../program/program.ts';
import { EMPTY_MODULE } from './browser-builds.ts';
import type { Code } from './code.ts';
import { globalNames } from './global-parameters.ts';
import type { Graph } from './graph.ts';
import { checkNames, findGraph } from './graph.ts';
import { Hooks } from './hooks.ts';
import type { Module as CommonJs, ModuleClass, Require } from './module-class.ts';
import { makeModuleClass } from './module-class.ts';
import {
  hasCompiledDefault,
  importedOf,
  importedOfBuiltin,
  importedOfCompiled,
  newNamespace,
  requiredOf,
  syncBuiltin,
} from './namespace.ts';
import { preloadsOf } from './preloads.ts';
import type { ProgramFiles } from './program-files.ts';
import type { Import } from './transform.ts';
import { compilesToRequire, findsCompiledDefault, mayBeCommonJs } from './typescript/tsconfig.ts';
import { fileOf, urlOf } from './urls.ts';
import { announced, isWatching } from './watched.ts';

/** A program's module, for its machine. */
export interface Module {
  readonly exports: unknown;
  /** Set for a module with a top-level await, or one that imports such a module. */
  readonly ready: Promise<void> | null;
}

interface EsModule extends Module {
  /** The module's file. Hooks may add a query. */
  readonly target: string;
  ready: Promise<void> | null;
  /** The error that ended it. Each later import gets the same one. */
  failure: { readonly error: unknown } | null;
}

export class Modules {
  #globals: Globals = {};
  #global: Globals = {};
  /** The module that the program was started with. Null: Stormglass has imported its first module. */
  #main: string | null = null;
  readonly #files: ProgramFiles;
  readonly #nodeMajor: number;
  readonly #makeBuiltin: (name: string) => unknown;
  readonly #loads: () => void;
  readonly #builtins = new Map<string, unknown>();
  /** Node's modules, as ECMAScript modules of this program see them. */
  readonly #facades = new Map<string, object>();
  readonly #loaded = new Map<string, EsModule>();
  /** One for each module that was imported from outside of the others. */
  readonly #graphs: Graph[] = [];
  readonly #Module: ModuleClass;
  readonly #requireOf: (module: CommonJs) => Require;
  readonly #standIn: ReturnType<typeof makeModuleClass>['standIn'];
  /** Set once the program has registered hooks. */
  #hooks: Hooks | null = null;

  /**
   * @param makeBuiltin creates this program's version of a Node module
   * @param loads called before each new module runs
   */
  constructor(
    files: ProgramFiles,
    nodeMajor: number,
    makeBuiltin: (name: string) => unknown,
    loads: () => void,
  ) {
    this.#nodeMajor = nodeMajor;
    this.#files = files;
    this.#makeBuiltin = makeBuiltin;
    this.#loads = loads;
    const { Module, requireOf, standIn } = makeModuleClass({
      files,
      nodeMajor,
      builtin: (name) => this.builtin(name),
      loads,
      evaluate: (module, code) => this.#evaluate(module, code),
      begins: (main) => Object.assign(this.#globals['process'] as object, { mainModule: main }),
      requireModule: (file) => this.#requireModule(file),
      exportsSoFar: (file) => (/ts/.test(extname(file)) ? this.#loaded.get(file)?.exports : undefined),
      evaluateAlone: (file, builtins) =>
        new Modules(files, nodeMajor, builtins, () => {}).#Module._load(file),
      dlopen: (module, file) => (this.#globals['process'] as NodeJS.Process).dlopen(module, file),
      syncBuiltinExports: () => this.#facades.forEach(syncBuiltin),
      register: (...given) => (this.#hooks ??= this.#makeHooks()).register(...given),
      folder: () => this.#folder(),
      nodePath: () => {
        const { env } = this.#globals['process'] as NodeJS.Process;
        // A read would count as one of the program.
        return 'NODE_PATH' in env ? (env['NODE_PATH'] ?? '') : '';
      },
    });
    this.#Module = Module;
    this.#requireOf = requireOf;
    this.#standIn = standIn;
    this.#builtins.set('module', Module);
  }

  /**
   * @param ran called with the program's first module when it has run, up to its first await
   * @param failed called with errors that it throws later
   * @param isImported Stormglass calls its exports, so what it does as a command must not run
   */
  run(
    entry: string,
    globals: Globals,
    ran: (main: Module) => void,
    failed: (error: unknown) => void,
    isImported = false,
  ): void {
    if (!this.#files.exists(entry)) throw new Error(`there is no file ${entry} to run`);
    this.#globals = globals;
    this.#global = globals['globalThis'] as Globals;
    this.#main = isImported ? null : entry;
    const isModule = this.#files.isModule(entry);
    const load = (): Promise<void> | null => {
      const main = isModule ? this.#load(entry) : this.#runCommonJs(entry);
      ran(main);
      return main.ready;
    };
    const { required, imported } = preloadsOf(globals);
    this.#Module._initPaths();
    this.#Module._preloadModules(required);
    // Node runs the first module inside a promise if it is an ECMAScript module, so its microtasks come
    // before its ticks.
    if (imported.length > 0) this.#loadAfter(imported, entry, load).catch(failed);
    // While another thread is blocked, promises may have to wait, and that thread may wait for this one.
    else if (isModule && isDrainReplaced()) void load()?.catch(failed);
    else if (isModule) Promise.resolve().then(load).catch(failed);
    else void load();
  }

  /** As `run`, for a file that a program names, or for code without a file. */
  runFirst(
    { file, text }: EntryModule,
    globals: Globals,
    ran: (main: Module) => void,
    failed: (error: unknown) => void,
  ): void {
    this.#globals = globals;
    this.#global = globals['globalThis'] as Globals;
    if (text === undefined) return this.run(this.#Module._resolveFilename(file, null), globals, ran, failed);
    this.#Module._initPaths();
    this.#Module._preloadModules(preloadsOf(globals).required);
    this.#loads();
    const main = this.#standIn(file, {});
    main._compile(text, file);
    ran({ exports: main.exports, ready: null });
  }

  async #loadAfter(imported: readonly string[], entry: string, load: () => unknown): Promise<void> {
    for (const specifier of imported) await this.#import(`${this.#folder()}/program`, specifier);
    await this.#hooks?.link(null, urlOf(entry));
    await load();
  }

  #runCommonJs(entry: string): Module {
    if (entry === this.#main) this.#Module._load(entry, null, true);
    // Packages expect a `require.main`.
    else this.#Module._load(entry, this.#standIn(`${dirname(entry)}/[stormglass]`, {}, true));
    const main = this.#Module._cache[entry];
    return {
      get exports() {
        return main?.exports;
      },
      ready: null,
    };
  }

  builtin(name: string): unknown {
    let known = this.#builtins.get(name);
    if (known === undefined) {
      this.#builtins.set(name, (known = name === EMPTY_MODULE ? {} : this.#makeBuiltin(name)));
      announced(known, () => `node:${name}`);
    }
    return known;
  }

  /** `require` for a file that the program names itself. */
  requireOf(file: string): Require {
    return this.#Module.createRequire(file);
  }

  #folder(): string {
    return (this.#globals['process'] as NodeJS.Process | undefined)?.cwd() ?? '/';
  }

  #requireModule(file: string): unknown {
    const { exports, ready } = this.#load(file);
    if (ready === null) return requiredOf(exports as object);
    const error = new Error(`${file} awaits at its top level, so it cannot be required: import it.`);
    throw Object.assign(error, { code: 'ERR_REQUIRE_ASYNC_MODULE' });
  }

  #load(target: string): EsModule {
    const known = this.#loaded.get(target);
    if (known?.failure != null) throw known.failure.error;
    if (known !== undefined) return known;
    this.#loads();
    const exports = mayBeCommonJs(this.#files.real(target)) ? {} : newNamespace();
    const module: EsModule = { target, exports, ready: null, failure: null };
    const own = this.#ownNamesOf(target, module);
    this.#loaded.set(target, module);
    try {
      const run = (): unknown =>
        this.#codeAt(target)
          .make(...this.#ownGlobals())
          .call(undefined, ...this.#surroundingsOf(target, module.exports), ...own);
      if (this.#link(target)) module.ready = this.#runWhenReady(module, run);
      else run();
      if (module.ready === null) announced(module.exports, () => this.#files.real(target));
    } catch (error) {
      module.failure = { error };
      throw error;
    }
    return module;
  }

  /**
   * Much TypeScript is written as modules and compiled to CommonJS. So it may use the names that CommonJS
   * has.
   */
  #ownNamesOf(target: string, module: EsModule): readonly unknown[] {
    if (!/ts/.test(extname(target))) return [];
    const own = this.#standIn(target, module.exports, target === this.#main);
    Object.defineProperty(module, 'exports', { get: () => own.exports });
    return [this.#requireOf(own), own, target, dirname(target)];
  }

  /** Read for each module, because an earlier one may have replaced `fetch` or `WebSocket`. */
  #ownGlobals(): readonly unknown[] {
    return globalNames.map((name) => this.#global[name]);
  }

  #evaluate(module: CommonJs, code: Code): void {
    const file = module.filename ?? module.id;
    code
      .make(...this.#ownGlobals())
      .call(
        module.exports,
        ...this.#surroundingsOf(file, module.exports),
        ...[this.#requireOf(module), module, file, dirname(file)],
      );
    if (!isWatching()) return;
    const { exports } = module;
    const given = announced(exports, () => (file.startsWith('/') ? this.#files.real(file) : file));
    if (given !== exports) module.exports = given;
  }

  /** Runs imported modules first, in order. Those with a top-level await wait concurrently. */
  #runWhenReady({ target }: EsModule, run: () => unknown): Promise<void> {
    const before = this.#codeAt(target).imports.flatMap((one) => this.#importNow(target, one)?.ready ?? []);
    const ran = before.length === 0 ? run() : Promise.all(before).then(run);
    return Promise.resolve(ran).then(() => {});
  }

  #importNow(from: string, { specifier, line }: Import): Module | null {
    let target: string;
    try {
      target = this.#resolve(from, specifier);
    } catch (error) {
      // No code of the module has run yet, so the stack has no frame of it.
      (error as Error).stack = `${String(error)}\n    at import (${from}:${line}:1)`;
      throw error;
    }
    if (this.#isModule(target)) return this.#load(target);
    if (target.startsWith('/')) this.#loadCommonJs(target);
    return null;
  }

  /** The first arguments of a file's function, in the order of its parameters (`code.ts`). */
  #surroundingsOf(target: string, exports: unknown): unknown[] {
    const filename = fileOf(target);
    const resolve = (specifier: string): string =>
      // A path need not lead to a file.
      /^(\.{0,2}\/|file:)/.test(specifier) && this.#files.find(filename, specifier, 'import') === null
        ? new URL(specifier, urlOf(filename)).href
        : urlOf(this.#files.resolve(filename, specifier, 'import'));
    const meta = {
      __proto__: null,
      dirname: dirname(filename),
      filename,
      main: target === this.#main,
      resolve,
      url: urlOf(target),
    };
    const importNow = (specifier: string): object => this.#namespaceOf(target, specifier);
    const importLater = (specifier: unknown): Promise<unknown> => this.#import(target, String(specifier));
    // Compiled CommonJS asks this before it uses `require` for an `import()`.
    importLater.awaits = (specifier: string): boolean => {
      const found = this.#files.find(filename, specifier, 'require');
      return found !== null && this.#isModule(found) && this.#link(found);
    };
    return [exports, importNow, importLater, resolve, meta];
  }

  async #import(from: string, specifier: string): Promise<unknown> {
    if (this.#hooks !== null) await this.#hooks.link(urlOf(from), specifier);
    const namespace = this.#namespaceOf(from, specifier);
    await this.#loaded.get(this.#resolve(from, specifier))?.ready;
    return namespace;
  }

  #namespaceOf(from: string, specifier: string): object {
    const target = this.#resolve(from, specifier);
    if (this.#isModule(target)) return this.#load(target).exports as object;
    if (!target.startsWith('/')) return this.#facadeOf(target);
    const exports = this.#loadCommonJs(target);
    const isCompiled = compilesToRequire(this.#files.real(target));
    if (hasCompiledDefault(exports) && (isCompiled || findsCompiledDefault(this.#files.real(from))))
      return exports;
    const isComplete = this.#Module._cache[fileOf(target)]?.loaded;
    return (isCompiled ? importedOfCompiled : importedOf)(exports, isComplete);
  }

  #loadCommonJs(module: string): unknown {
    const target = fileOf(module);
    const script = this.#hooks?.scriptOf(target);
    const { _cache: cache } = this.#Module;
    if (script !== undefined && cache[target] === undefined) {
      this.#loads();
      const module = (cache[target] = this.#standIn(target, {}));
      module._compile(script, target);
      module.loaded = true;
    }
    return this.#Module._load(target);
  }

  #facadeOf(name: string): object {
    let facade = this.#facades.get(name);
    if (facade === undefined) this.#facades.set(name, (facade = importedOfBuiltin(this.builtin(name))));
    return facade;
  }

  /* With hooks, a module may be another one, and have other code. */

  #resolve(from: string, specifier: string): string {
    return (
      this.#hooks?.targetOf(urlOf(from), specifier) ?? this.#files.resolve(fileOf(from), specifier, 'import')
    );
  }
  #isModule(target: string): boolean {
    return this.#hooks?.codeOf(target) != null || this.#files.isModule(target);
  }
  #codeAt(target: string): Code {
    return this.#hooks?.codeOf(target) ?? this.#files.codeOf(target);
  }
  /**
   * Looks at a module and all that it imports, before any of them runs. Named exports of Node's modules have
   * their values from then.
   * @returns whether one of them has a top-level await
   */
  #link(target: string): boolean {
    const known = this.#graphs.find(({ modules }) => modules.has(target));
    if (known !== undefined) return known.awaiting.has(target);
    const graph = this.#graphOf(target);
    this.#graphs.push(graph);
    for (const { name, by } of graph.builtins) {
      // For a bundler, each name of the empty module is undefined.
      if (name === EMPTY_MODULE) continue;
      const facade = this.#facadeOf(name);
      // Every supported version of Node has these names, so a program may import one that it does not call.
      checkNames(by, (one) => one in facade || verdictOf(name, one)?.since === 20);
    }
    return graph.awaiting.has(target);
  }
  #graphOf(target: string): Graph {
    if (this.#hooks === null) return this.#files.graphOf(target);
    return findGraph(target, {
      codeOf: (one) => this.#codeAt(one),
      targetOf: (from, specifier) => this.#resolve(from, specifier),
      isModule: (one) => this.#isModule(one),
    });
  }
  #makeHooks(): Hooks {
    // Node runs hooks in a thread of their own, which has other instances of their modules.
    const apart = new Modules(this.#files, this.#nodeMajor, (name) => this.builtin(name), this.#loads);
    apart.#globals = this.#globals;
    apart.#global = this.#global;
    const load = (specifier: string, parent: string): Module => ({
      exports: apart.#namespaceOf(parent, specifier),
      ready: apart.#loaded.get(apart.#resolve(parent, specifier))?.ready ?? null,
    });
    return new Hooks(this.#files, load, this.#folder());
  }
}
