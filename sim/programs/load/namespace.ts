/** Interoperability between CommonJS and ECMAScript modules. */

type Names = Record<string, unknown>;

const imported = new WeakMap<object, object>();
const required = new WeakMap<object, object>();

/** The exports of an ECMAScript module, initially empty. */
export function newNamespace(): object {
  return Object.create(null, { [Symbol.toStringTag]: { value: 'Module' } }) as object;
}

/**
 * The exports of a CommonJS or Node module, as an ECMAScript module sees them: `default` is the whole, and
 * its properties are named exports.
 * @param isComplete whether the other module has finished; otherwise names may be missing
 */
export function importedOf(exports: unknown, isComplete = true): object {
  if ((typeof exports !== 'object' && typeof exports !== 'function') || exports === null)
    return { default: exports };
  let namespace = imported.get(exports);
  if (namespace !== undefined) return namespace;
  // Names that cannot be listed are found through the prototype.
  namespace = Object.create(exports, { default: { value: exports, enumerable: true } }) as object;
  if (!Array.isArray(exports))
    for (const name of Object.keys(exports)) if (name !== 'default') forward(namespace, exports, name);
  if (isComplete) imported.set(exports, namespace);
  return namespace;
}

/** As `importedOf`, for TypeScript that runs as CommonJS. Its exported variables may change later. */
export function importedOfCompiled(exports: unknown, isComplete = true): object {
  const names = exports as Names | null | undefined;
  if (names?.['__esModule'] !== true) return importedOf(exports, isComplete);
  if (!isComplete) return names;
  if (!imported.has(names)) {
    const getters = Object.keys(names).map(
      (name) => [name, { get: () => names[name], enumerable: true }] as const,
    );
    imported.set(
      names,
      Object.create(names, { ...Object.fromEntries(getters), default: { value: names } }) as object,
    );
  }
  return imported.get(names)!;
}

/** Whether a compiler has made CommonJS of a module with a default export. Only compiled code finds that. */
export function hasCompiledDefault(exports: unknown): exports is object {
  return (exports as Names | null | undefined)?.['__esModule'] === true && 'default' in (exports as object);
}

/** The exports of one of Node's modules. A program changes them for itself (`syncBuiltin`). */
export function importedOfBuiltin(exports: unknown): object {
  const namespace = Object.create(null, { default: { value: exports, enumerable: true } }) as object;
  for (const name of Object.keys(exports as object))
    if (name !== 'default') forward(namespace, exports as object, name, true);
  // With its prototype from the beginning, the object would get a new hidden class for each name.
  return Object.setPrototypeOf(namespace, exports as object) as object;
}

/** Named exports of Node's modules keep their values until the program asks for the new ones. */
export function syncBuiltin(namespace: object): void {
  const { default: exports } = namespace as { readonly default: object };
  const names = new Set([...Object.keys(exports), ...Object.keys(namespace)]);
  for (const name of names) if (name !== 'default') forward(namespace, exports, name, true);
}

/** The result of `require` for an ECMAScript module. */
export function requiredOf(exports: object): unknown {
  if ('module.exports' in exports) return exports['module.exports'];
  // Code that was compiled to CommonJS checks this mark before it uses the default export.
  if (!('default' in exports) || Object.keys(exports).includes('__esModule')) return exports;
  let marked = required.get(exports);
  if (marked === undefined) {
    marked = Object.getPrototypeOf(exports) === null ? newNamespace() : {};
    for (const name of Object.keys(exports)) forward(marked, exports, name);
    Object.defineProperty(marked, '__esModule', { value: true, enumerable: true });
    required.set(exports, marked);
  }
  return marked;
}

/** Plain values are copied, which makes them fast to read. Getters are called each time. */
function forward(to: object, from: object, name: string, configurable = false): void {
  const { value, get } = Object.getOwnPropertyDescriptor(from, name) ?? {};
  Object.defineProperty(
    to,
    name,
    get === undefined
      ? { value, enumerable: true, configurable }
      : { get: () => (from as Names)[name], enumerable: true, configurable },
  );
}
