/**
 * Evaluates Node's own library once more, on other bindings. Modules that need nothing of the operating
 * system are those of the thread (`own-modules.ts`).
 */
import { Script } from 'node:vm';
import { baseOf, completed } from './binding-refusals.ts';
import type { Binding } from './binding.ts';
import type { Primordials } from './internals.ts';
import { internals } from './internals.ts';
import { needsOwn } from './own-modules.ts';
import { patchedSource } from './patches/apply.ts';

/** Each is made when a module first needs it. What they lack is refused (`binding-refusals.ts`). */
export interface SimulatedBindings {
  readonly [name: string]: () => Binding;
}

export interface LibraryParts {
  /** The major version of Node that the program sees. */
  readonly major: number;
  /** @param real finds a binding of the thread */
  readonly bindings: (real: (name: string) => Binding) => SimulatedBindings;
  /** Modules that are not evaluated. @param ofThread returns the thread's instance of the module */
  readonly replaced: { readonly [id: string]: (ofThread: () => object) => unknown };
  readonly wallMs: () => number;
  /** The `process` that a module gets. */
  readonly processIn: (id: string) => unknown;
  readonly onLoaded: (id: string, exports: object) => void;
}

type Require = (id: string) => unknown;
type Body = (
  exports: object,
  require: Require,
  module: { exports: object },
  process: unknown,
  internalBinding: (name: string) => Binding,
  primordials: Primordials,
) => void;

const compiled = new Map<string, Body>();

function bodyOf(id: string, major: number): Body {
  const key = `${major} ${id}`;
  let body = compiled.get(key);
  if (body === undefined) {
    const parameters = 'exports, require, module, process, internalBinding, primordials';
    const text = `(function (${parameters}) {${patchedSource(id, major)}\n})`;
    body = new Script(text, { filename: `node:${id}` }).runInThisContext() as Body;
    compiled.set(key, body);
  }
  return body;
}

/** @returns the `require` of the new instance */
export function instantiateLibrary({
  major,
  bindings,
  replaced,
  wallMs,
  processIn,
  onLoaded,
}: LibraryParts): Require {
  const { require: ofThread, primordials } = internals();
  const ownPrimordials = Object.create(primordials, {
    Date: { value: dateOn(wallMs) },
    DateNow: { value: wallMs },
  }) as Primordials;
  const bind = binderOf(bindings);
  const loaded = new Map<string, { exports: object }>();
  const require: Require = (id) => {
    const known = loaded.get(id);
    if (known !== undefined) return known.exports;
    if (Object.hasOwn(replaced, id)) {
      const exports = replaced[id]!(() => ofThread(id) as object) as object;
      loaded.set(id, { exports });
      return exports;
    }
    if (!needsOwn(id)) return ofThread(id);
    const module = { exports: {} };
    loaded.set(id, module);
    bodyOf(id, major)(module.exports, require, module, processIn(id), bind, ownPrimordials);
    // Node does so when it starts.
    if (id === 'internal/dns/utils') (module.exports as { initializeDns(): void }).initializeDns();
    onLoaded(id, module.exports);
    return module.exports;
  };
  return require;
}

/** @returns the `internalBinding` of one instance */
function binderOf(bindings: LibraryParts['bindings']): (name: string) => Binding {
  const { internalBinding: real } = internals();
  const made = new Map<string, Binding>();
  const bind = (name: string): Binding => {
    let binding = made.get(name);
    if (binding === undefined) {
      binding = Object.hasOwn(simulated, name) ? completed(name, simulated[name]!()) : baseOf(name);
      made.set(name, binding);
    }
    return binding;
  };
  const simulated = bindings(real);
  return bind;
}

/** Node's modules use the `Date` of before any program ran. */
function dateOn(wallMs: () => number): DateConstructor {
  return class extends Date {
    constructor(...args: unknown[]) {
      super(...((args.length === 0 ? [wallMs()] : args) as [number]));
    }
  } as DateConstructor;
}
