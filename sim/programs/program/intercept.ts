/**
 * Intercepts functions, classes and properties of the real thread. During an event they act for the current
 * guest; otherwise they work as before.
 */
import { currentGuest } from './current.ts';
import type { Guest } from './guest.ts';

export type AnyFunction = (this: unknown, ...args: unknown[]) => unknown;
export type Holder = Record<string | symbol, unknown>;

/** During an event, the program's own function replaces it. */
export function intercept(
  holder: Holder,
  name: string | symbol,
  own: (guest: Guest, real: AnyFunction) => AnyFunction,
): void {
  const real = holder[name] as AnyFunction;
  const wrapper: AnyFunction = function (...args) {
    const guest = currentGuest();
    return Reflect.apply(guest === null ? real : own(guest, real), this, args);
  };
  // Such as the promise version of setTimeout.
  for (const key of Object.getOwnPropertySymbols(real)) {
    Object.defineProperty(wrapper, key, Object.getOwnPropertyDescriptor(real, key)!);
  }
  holder[name] = wrapper;
}

type Class = abstract new (...args: never[]) => object;

/**
 * The same class, for a program with other arguments.
 * @param adapt called during events
 */
export function interceptClass(
  holders: readonly object[],
  name: string,
  adapt: (guest: Guest, args: readonly unknown[]) => readonly unknown[],
): void {
  const real = (holders[0] as Holder)[name] as Class;
  const own: Class = new Proxy(real, {
    construct(target, args: unknown[], self) {
      const guest = currentGuest();
      const given = guest === null ? args : adapt(guest, args);
      // For a proxy, V8 makes a hidden class for each object, so all code that reads these objects is slow.
      return Reflect.construct(target, given, self === own ? target : self) as object;
    },
  });
  for (const holder of [...holders, real.prototype as object])
    Object.defineProperty(holder, holder === real.prototype ? 'constructor' : name, {
      value: own,
      writable: true,
      configurable: true,
    });
}

/** Replaces a function or a class by one that gets other arguments. */
export function adaptArguments(
  holder: Holder,
  name: string,
  adapt: (args: readonly unknown[]) => readonly unknown[],
): void {
  const real = holder[name] as AnyFunction;
  const own: AnyFunction = new Proxy(real, {
    apply: (_, self, args) => Reflect.apply(real, self, adapt(args)) as unknown,
    construct: (_, args, self) => Reflect.construct(real, adapt(args), self === own ? real : self) as object,
  });
  Object.defineProperty(holder, name, { value: own });
  if (real.prototype !== undefined) Object.defineProperty(real.prototype, 'constructor', { value: own });
}

/** During an event, this name refers to the program's own object. @param own finds it */
export function interceptProperty(
  global: Holder,
  name: string,
  own: (guest: Guest) => unknown = ({ globals }) => globals[name],
): void {
  const before = Object.getOwnPropertyDescriptor(global, name);
  if (before === undefined || before.configurable !== true) return;
  let real: unknown = before.get === undefined ? before.value : undefined;
  Object.defineProperty(global, name, {
    get() {
      const guest = currentGuest();
      if (guest !== null) return own(guest);
      return before.get === undefined ? real : (Reflect.apply(before.get, global, []) as unknown);
    },
    set(value: unknown) {
      if (before.set === undefined) real = value;
      else Reflect.apply(before.set, global, [value]);
    },
    enumerable: before.enumerable === true,
    configurable: true,
  });
}
