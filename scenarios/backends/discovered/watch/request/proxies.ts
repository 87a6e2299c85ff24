/** Wraps a request's body, query and headers in proxies, which see all reads, even those of packages. */
import { isObject } from '../../../../../core/text/plain-data.ts';
import { proxyTargets } from '../../../../../sim/programs/index.ts';
import { entriesOf } from '../values.ts';
import type { Notes } from './notes.ts';
import { childOf, type Part } from './sent.ts';
import { isProbedByPackages } from './standard-names.ts';

const proxies = new WeakMap<object, unknown>();

/** The objects inside are replaced at once: a proxy of a frozen object must give that object's own values. */
export function watched<Value>(notes: Notes, value: Value, part: Part): Value {
  if (!isObject(value) || proxyTargets.has(value) || !isData(value)) return value;
  if (proxies.has(value)) return proxies.get(value) as Value;
  for (const [key, inner] of entriesOf(value, Infinity))
    if (isObject(inner))
      Reflect.defineProperty(value, key, { value: watched(notes, inner, childOf(part, key)) });
  const isList = Array.isArray(value);
  const note = (key: string | symbol): void => {
    if (typeof key !== 'string') return;
    if (Object.hasOwn(value, key) || !isProbedByPackages(key)) notes.read(part, key, !(key in value));
  };
  const proxy: Value & object = new Proxy(value, {
    get(target, key, receiver) {
      if (isList && (key === Symbol.iterator || key === 'map' || key === 'forEach')) notes.usedAsList(part);
      note(key);
      return Reflect.get(target, key, receiver);
    },
    has(target, key) {
      note(key);
      return key in target;
    },
    getOwnPropertyDescriptor(target, key) {
      // A list of the keys asks for each that exists.
      if (!Object.hasOwn(target, key)) note(key);
      return Reflect.getOwnPropertyDescriptor(target, key);
    },
    // Otherwise an assignment would ask the proxy for the property.
    set: (target, key, given, receiver) =>
      Reflect.set(target, key, given, receiver === proxy ? target : receiver),
  });
  proxyTargets.set(proxy, value);
  proxies.set(value, proxy);
  notes.sent.know(proxy, part);
  return proxy;
}

/**
 * A reviver of `JSON.parse` may have made a date, or an object with private fields. Their methods fail on a
 * proxy. Parsers of queries give objects whose prototype is empty, and has no prototype itself.
 */
function isData(value: object): boolean {
  const prototype = Object.getPrototypeOf(value) as object | null;
  return Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null;
}
