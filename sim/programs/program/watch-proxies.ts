/**
 * While a search watches a program, the body of a request is a proxy that notes each read. V8 refuses to copy
 * a proxy, and `util.types.isProxy` reveals it. So Node's functions get the objects behind these proxies.
 */
import { isMap, isProxy, isSet } from 'node:util/types';

/** By each proxy that a watcher has given to a program: the object behind it. */
export const proxyTargets = new WeakMap<object, object>();

export function behindProxy(value: unknown): unknown {
  return proxyTargets.get(value as object) ?? value;
}

/**
 * A value of which `structuredClone` makes the same copy as if no watcher had put proxies into it. Only the
 * objects that lead to such a proxy are replaced, so buffers and ports can still be transferred.
 */
export function withoutProxies(value: unknown): unknown {
  const copies = new Map<unknown, object>(holdersOfProxies(value).map((one) => [one, emptyLike(one)]));
  const replaced = (part: unknown): unknown => copies.get(part) ?? part;
  for (const [holder, copy] of copies) {
    const original = behindProxy(holder) as object;
    if (isMap(original) && isMap(copy))
      for (const [key, part] of original) copy.set(replaced(key), replaced(part));
    else if (isSet(original) && isSet(copy)) for (const part of original) copy.add(replaced(part));
    else
      for (const key of Object.keys(original)) {
        const part = replaced(Reflect.get(original, key));
        // An assignment would take the key `__proto__` for the prototype.
        Object.defineProperty(copy, key, { value: part, enumerable: true });
      }
  }
  return replaced(value);
}

/** The proxies of watchers in a value, and all objects on the way to them. */
function holdersOfProxies(value: unknown): readonly object[] {
  // A loop over a Map or a Set also visits the entries that the loop adds.
  const parents = new Map<object, object[]>(isContainer(value) ? [[value, []]] : []);
  for (const holder of parents.keys())
    for (const part of partsOf(behindProxy(holder) as object).filter(isContainer)) {
      if (!parents.has(part)) parents.set(part, []);
      parents.get(part)?.push(holder);
    }
  const holders = new Set([...parents.keys()].filter((one) => proxyTargets.has(one)));
  for (const holder of holders) for (const parent of parents.get(holder) ?? []) holders.add(parent);
  return [...holders];
}

/** V8 must still refuse a proxy that the program has made itself. */
function isContainer(value: unknown): value is object {
  const object = behindProxy(value);
  if (typeof object !== 'object' || object === null || isProxy(object)) return false;
  return /^\[object (Object|Array|Map|Set)\]$/.test(Object.prototype.toString.call(object));
}

/** It calls no getter, because the copy will do that. */
function partsOf(object: object): readonly unknown[] {
  if (isMap(object)) return [...object].flat();
  if (isSet(object)) return [...object];
  return Object.keys(object).map((key): unknown => Object.getOwnPropertyDescriptor(object, key)?.value);
}

function emptyLike(object: object): object {
  const original = behindProxy(object);
  if (Array.isArray(original)) return new Array<unknown>(original.length);
  if (isMap(original)) return new Map();
  return isSet(original) ? new Set() : {};
}
