/**
 * `process.env`. It records which missing names the program's own files read, because that is often why a
 * program fails.
 */
import { nodeError } from '../../errors/errors.ts';
import { callerInProgram } from '../../errors/stack.ts';

const missing = new WeakMap<object, Map<string, string>>();
let onRead: ((name: string) => void) | null = null;

/** During `work`, `listener` hears of each variable that a program or one of its packages reads. */
export function watchingVariables<T>(listener: (name: string) => void, work: () => T): T {
  onRead = listener;
  try {
    return work();
  } finally {
    onRead = null;
  }
}

export function makeEnvironment(values: { readonly [name: string]: string }): object {
  const lookedFor = new Map<string, string>();
  const environment = new Proxy({ ...values } as Record<string, string>, {
    get(target, name) {
      if (typeof name !== 'string') return undefined;
      onRead?.(name);
      if (name in target) return target[name];
      if (!lookedFor.has(name)) lookedFor.set(name, callerInProgram() ?? '');
      return undefined;
    },
    defineProperty(target, name, descriptor) {
      const { configurable, writable, enumerable } = descriptor;
      const isAccessor = 'get' in descriptor || 'set' in descriptor;
      if (configurable === true && writable === true && enumerable === true)
        return Reflect.defineProperty(target, name, { ...descriptor, value: String(descriptor.value) });
      throw nodeError(
        'ERR_INVALID_OBJECT_DEFINE_PROPERTY',
        isAccessor
          ? "'process.env' does not accept an accessor(getter/setter) descriptor"
          : "'process.env' only accepts a configurable, writable, and enumerable data descriptor",
        TypeError,
      );
    },
    // The operating system stores strings.
    set: (target, name, value) => Reflect.set(target, name, String(value)),
  });
  missing.set(environment, lookedFor);
  return environment;
}

/** Names that the program's own files read, and that are still missing. A place is `/home/me/shop.ts:3`. */
export function missingIn(
  environment: unknown,
): readonly { readonly name: string; readonly place: string }[] {
  const lookedFor = missing.get(environment as object) ?? new Map<string, string>();
  return [...lookedFor].flatMap(([name, place]) =>
    place === '' || name in (environment as object) ? [] : { name, place },
  );
}
