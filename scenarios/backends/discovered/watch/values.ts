/** Looks at a program's values without running its code: no getter and no trap of a proxy is called. */
import { types } from 'node:util';
import { isObject } from '../../../../core/text/plain-data.ts';
import { proxyTargets } from '../../../../sim/programs/index.ts';

export type Fields = { readonly [name: string]: unknown };

/** What `peek` gives if only the program's code could tell. */
export const HIDDEN = Symbol('hidden');

/** While a program is watched, `types.isProxy` denies that the watchers' own proxies are proxies. */
export function isProxy(object: object): boolean {
  return proxyTargets.has(object) || types.isProxy(object);
}

export function peek(object: unknown, key: string): unknown {
  if (!isObject(object) && typeof object !== 'function') return undefined;
  let holder: object | null = proxyTargets.get(object) ?? object;
  for (; holder !== null; holder = Object.getPrototypeOf(holder) as object | null) {
    if (isProxy(holder)) return HIDDEN;
    const property = Object.getOwnPropertyDescriptor(holder, key);
    if (property !== undefined) return 'value' in property ? property.value : HIDDEN;
  }
  return undefined;
}

/** Its first own properties. A buffer has none that matter. */
export function entriesOf(object: object, most: number): readonly (readonly [string, unknown])[] {
  const target = proxyTargets.get(object) ?? object;
  if (isProxy(target) || ArrayBuffer.isView(target)) return [];
  return Object.keys(target)
    .slice(0, most)
    .map((key) => [key, peek(target, key)]);
}

/** Whether it has no class. */
export function isPlain(value: unknown): value is Fields {
  if (!isObject(value) || isProxy(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || prototype === Object.prototype;
}
