/**
 * `util.deprecate` for one program. Node warns of each code once in a process, so later runs would get no
 * warning.
 */
import type { deprecate } from 'node:util';
import type { Globals } from '../../program/guest.ts';

type Function = (this: unknown, ...args: never[]) => unknown;

/** The codes of which a program was warned, by its globals. */
const warned = new WeakMap<Globals, Set<string>>();

export function deprecateIn(globals: Globals): typeof deprecate {
  return ((call: Function, message: string, code?: string) => {
    let isKnown = false;
    const warn = (): void => {
      const codes = warned.get(globals) ?? new Set();
      warned.set(globals, codes);
      if (isKnown || (code !== undefined && codes.has(code))) return;
      isKnown = true;
      if (code !== undefined) codes.add(code);
      (globals['process'] as NodeJS.Process).emitWarning(message, 'DeprecationWarning', code);
    };
    return new Proxy(call, {
      apply(target, self, args) {
        warn();
        return Reflect.apply(target, self, args);
      },
      construct(target, args, self) {
        warn();
        return Reflect.construct(target, args, self) as object;
      },
    });
  }) as typeof deprecate;
}
