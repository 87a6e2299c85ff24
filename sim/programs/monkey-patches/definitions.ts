/**
 * Lets changes of shared classes be found fast, and undone.
 * `Object.defineProperty(Array.prototype, 'last', { value })` adds a property that no loop shows and that
 * nobody can remove, and `Object.freeze(Object.prototype)` is for ever.
 */
import type { SharedObject } from './monkey-patches.ts';
import { wasDefined } from './monkey-patches.ts';

type FunctionOnTarget = (this: unknown, target: object, ...args: unknown[]) => unknown;

const { defineProperty } = Reflect;

export function watchDefinitions(objects: readonly SharedObject[], isInProgram: () => boolean): void {
  const shared = new Set(objects.map(({ object }) => object));
  const isShared = (target: object): boolean => isInProgram() && shared.has(target);
  const replace = (holder: object, name: string, own: (real: FunctionOnTarget) => FunctionOnTarget): void => {
    const real = (holder as Record<string, FunctionOnTarget>)[name]!;
    const value = own(real);
    defineProperty(value, 'name', { value: name, configurable: true });
    defineProperty(holder, name, { value, writable: true, configurable: true });
  };
  for (const holder of [Object, Reflect])
    replace(holder, 'defineProperty', (real) => (target, key, property) => {
      if (!isShared(target)) return real(target, key, property);
      wasDefined(target);
      const given = property as PropertyDescriptor | undefined;
      const isFinal = Reflect.getOwnPropertyDescriptor(target, key as PropertyKey)?.configurable === false;
      return real(target, key, given && !isFinal ? { ...given, configurable: true } : given);
    });
  replace(Object, 'defineProperties', (real) => (target, properties) => {
    if (!isShared(target)) return real(target, properties);
    const given = { ...(properties as PropertyDescriptorMap) };
    for (const key of Reflect.ownKeys(given)) Object.defineProperty(target, key, given[key]!);
    return target;
  });
  for (const name of ['freeze', 'seal', 'preventExtensions'])
    replace(Object, name, (real) => (target) => (isShared(target) ? target : real(target)));
  replace(Reflect, 'preventExtensions', (real) => (target) => isShared(target) || real(target));
}
