/**
 * Packages of tables (`tables.ts`) in one program: it uses the shared functions, until it looks at the module
 * itself.
 */
import type { Loader, Module, ModuleClass } from './module-class.ts';
import type { TextFunctions } from './tables.ts';
import { isTable, sharedFunctions } from './tables.ts';

export class LateTables {
  readonly #loader: Loader;
  /** Modules that are evaluated when somebody looks at their exports, and the exports of those that were. */
  readonly #later = new Set<Module>();
  readonly #own = new Map<Module, unknown>();

  constructor(loader: Loader) {
    this.#loader = loader;
  }

  /** @returns null if the module is not such a package, or the program needs its own copy */
  callsOf(Module: ModuleClass, parent: Module, specifier: string, file: string): unknown {
    if (!isTable(specifier)) return null;
    const { files } = this.#loader;
    const shared = sharedFunctions(files.real(parent.filename!), specifier, files.real(file), (makeBuiltin) =>
      this.#loader.evaluateAlone(file, makeBuiltin),
    );
    if (shared === null) return null;
    const known = Module._cache[file];
    if (known !== undefined && !this.#later.has(known)) return known.exports;
    const module = known ?? this.#add(Module, parent, file);
    const call = (name: string) => (text: unknown) =>
      ((this.#own.get(module) as TextFunctions | undefined) ?? shared)[name]!(text);
    return Object.fromEntries(Object.keys(shared).map((name) => [name, call(name)]));
  }

  #add(Module: ModuleClass, parent: Module, file: string): Module {
    const module = new Module(file, parent);
    const put = (value: unknown): void => {
      this.#later.delete(module);
      Object.defineProperty(module, 'exports', { value, writable: true, enumerable: true });
    };
    const get = (): unknown => {
      this.#loader.loads();
      put({});
      module.load(file);
      this.#own.set(module, module.exports);
      return module.exports;
    };
    this.#later.add(module);
    module.loaded = true;
    Module._cache[file] = module;
    return Object.defineProperty(module, 'exports', { get, set: put, enumerable: true, configurable: true });
  }
}
