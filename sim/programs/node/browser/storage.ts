/** The Web Storage of a browser tab: `localStorage` and `sessionStorage`. */

/** @param items they outlive the tab if their owner keeps them */
export function makeStorage(items: Map<string, string>): object {
  const methods = {
    key: (index: number): string | null => [...items.keys()][index] ?? null,
    getItem: (key: unknown): string | null => items.get(String(key)) ?? null,
    setItem(key: unknown, value: unknown): void {
      items.set(String(key), String(value));
    },
    removeItem(key: unknown): void {
      items.delete(String(key));
    },
    clear: (): void => items.clear(),
  };
  const isItem = (name: string | symbol): name is string => typeof name === 'string' && items.has(name);
  // Each item is also a property, as in `localStorage.theme` and `Object.keys(localStorage)`.
  return new Proxy(Object.create(methods) as object, {
    get(target, name): unknown {
      if (name === 'length') return items.size;
      return isItem(name) && !(name in target) ? items.get(name) : Reflect.get(target, name);
    },
    set(_, name, value): boolean {
      methods.setItem(name, value);
      return true;
    },
    deleteProperty(_, name): boolean {
      methods.removeItem(name);
      return true;
    },
    has: (target, name) => name === 'length' || isItem(name) || name in target,
    ownKeys: () => [...items.keys()],
    getOwnPropertyDescriptor: (_, name) =>
      isItem(name)
        ? { value: items.get(name), writable: true, enumerable: true, configurable: true }
        : undefined,
  });
}
