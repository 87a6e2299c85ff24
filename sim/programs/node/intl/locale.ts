/**
 * Gives programs American English on every machine, because the locale affects what they send. The locale of
 * a thread cannot be changed, so functions that use it get it as an argument.
 */
import { currentGuest } from '../../program/current.ts';
import type { Holder } from '../../program/intercept.ts';
import { adaptArguments } from '../../program/intercept.ts';
import { temporal } from '../time/temporal.ts';

const LANGUAGE = 'en-US';

/** Functions with a locale argument, and its position. */
const methods: readonly (readonly [holder: object, at: number, ...names: string[]])[] = [
  [String.prototype, 1, 'localeCompare'],
  [String.prototype, 0, 'toLocaleLowerCase', 'toLocaleUpperCase'],
  [Date.prototype, 0, 'toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'],
  [Number.prototype, 0, 'toLocaleString'],
  [BigInt.prototype, 0, 'toLocaleString'],
  [Array.prototype, 0, 'toLocaleString'],
  [Intl, 0, ...classesOf(Intl).filter((name) => name !== 'Locale')],
  ...classesOf(temporal ?? {}).map(
    (name) =>
      [
        (temporal as unknown as Record<string, { prototype: object }>)[name]!.prototype,
        0,
        'toLocaleString',
      ] as const,
  ),
];

/** Once for each thread. */
export function interceptLocale(): void {
  if (new Intl.Collator().resolvedOptions().locale === LANGUAGE) return;
  for (const [holder, at, ...names] of methods)
    for (const name of names) adaptArguments(holder as Holder, name, (args) => withLanguage(args, at));
}

function classesOf(holder: object): readonly string[] {
  return Object.getOwnPropertyNames(holder).filter(
    (name) => /^[A-Z]/.test(name) && typeof (holder as Holder)[name] === 'function',
  );
}

/**
 * The language goes last in the list, because the thread's locale also stands in for `[]` and for unknown
 * ones such as `'default'`.
 */
function withLanguage(args: readonly unknown[], at: number): readonly unknown[] {
  if (currentGuest() === null || args[at] === null) return args;
  const all = [...args];
  all[at] = [...[args[at] ?? []].flat(), LANGUAGE];
  return all;
}
