/** Gives `Intl` and the methods that use it a simulated locale and time zone, if they are given none. */
import type { Swap } from './swaps.ts';

type Method = (...args: unknown[]) => unknown;

export function localeSwaps(
  realm: typeof globalThis,
  locale: () => string,
  zone: () => string,
): readonly Swap[] {
  /** @param at the position of the locale among the arguments */
  const completed = (owner: object, name: string, at = 0): Swap => {
    const argsOf = (given: readonly unknown[]): unknown[] => {
      const args = [...given];
      args[at] ??= locale();
      const options = args[1] as Intl.DateTimeFormatOptions | undefined;
      if (name === 'DateTimeFormat') args[1] = { ...options, timeZone: options?.timeZone ?? zone() };
      return args;
    };
    const simulated = new Proxy(Reflect.get(owner, name) as Method, {
      apply: (real, self, args) => real.apply(self, argsOf(args)),
      construct: (real, args) => Reflect.construct(real, argsOf(args)) as object,
    });
    return [owner, name, simulated];
  };
  return [
    ...['Collator', 'DateTimeFormat', 'NumberFormat'].map((name) => completed(realm.Intl, name)),
    ...['', 'Date', 'Time'].map((part) => completed(realm.Date.prototype, `toLocale${part}String`)),
    completed(realm.Number.prototype, 'toLocaleString'),
    completed(realm.String.prototype, 'localeCompare', 1),
  ];
}
