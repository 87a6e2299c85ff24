/**
 * Scenario files are loaded without a type check. Without this check `everyMS` would be ignored, and the
 * default used in its place.
 */
import { nearest } from '../../../core/text/nearest.ts';

/** A table with the names of `O`. The compiler requires all of them, and accepts no others. */
export type NamesOf<O> = { readonly [K in keyof O]-?: unknown };

/**
 * Describes the first unknown name in `given`, with the correction; null if all names are known.
 * @param what the function or option that has these names, for the message: `partitions()`
 */
export function wrongName<O>(
  what: string,
  given: O,
  names: NamesOf<NoInfer<O>>,
): { readonly message: string; readonly next: string } | null {
  const known = Object.keys(names);
  const all = known.join(', ');
  if (typeof given !== 'object' || given === null) {
    return {
      message: `${what} takes an object; got ${JSON.stringify(given)}.`,
      next: `Write { … } with any of ${all}.`,
    };
  }
  const wrong = Object.keys(given).find((name) => !known.includes(name));
  if (wrong === undefined) return null;
  const [near] = nearest(wrong, known, 1);
  return {
    message: `${what} has no "${wrong}".`,
    next: near === undefined ? `Write one of ${all}.` : `Write ${near}.`,
  };
}
