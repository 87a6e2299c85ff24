/** Statistics of the real process would differ from run to run, so programs get fixed ones. */

/** An object with the fields of `real`. Those that are not `known` are 0. */
export function fixedLike<T extends object>(real: T, known: Partial<T>): T {
  return { ...Object.fromEntries(Object.keys(real).map((name) => [name, 0])), ...known } as T;
}
