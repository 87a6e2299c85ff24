/** Runs keep counters, by section and key. A `Counter` of `reports/layer.ts` puts a section into words. */
import { counterKinds, type Counter } from '../../layer.ts';

/** The counts of one section, by key. */
export interface Counts {
  readonly [key: string]: number;
}

/** The counts of runs, such as the results of calls and the pairs of a sweep. */
export interface Counters {
  readonly [section: string]: Counts;
}

/** Follows the name of a refused operation in a key of `atomic-untried`. Results store only that sentence. */
export const NEVER_SUCCEEDED = ' never succeeded in ';

/** Lists things before any run has counted them. A section without a name is left out. */
export function zeroCounts(sections: { readonly [section: string]: readonly string[] }): Counters {
  return Object.fromEntries(
    Object.entries(sections)
      .filter(([, names]) => names.length > 0)
      .map(([section, names]) => [section, Object.fromEntries(names.map((name) => [name, 0]))]),
  );
}

/** The texts of findings that runs went on past. */
export function ignoredIn(counters: Counters | undefined): { readonly ignore?: readonly string[] } {
  const counts = counters?.['ignored'];
  return counts === undefined ? {} : { ignore: Object.keys(counts).sort() };
}

/** The sum. Keys with 0 stay. Names are sorted, so the order of seeds and shards does not show. */
export function addCounters(a: Counters | undefined, b: Counters | undefined): Counters | undefined {
  if (b === undefined) return a;
  return merged(a ?? {}, b, (x = {}, y = {}) => merged(x, y, (m = 0, n = 0) => m + n));
}

/** The counters of a run as they go into the sum. */
export function ofSeed(counters: Counters | undefined, seed: number): Counters | undefined {
  return counters && kindsIn(counters).reduce((all, kind) => kind.ofSeed?.(all, seed) ?? all, counters);
}

/** A sum without what its sections need not keep. */
export function trimmed(sum: Counters | undefined): Counters | undefined {
  return sum && kindsIn(sum).reduce((all, kind) => kind.trim?.(all) ?? all, sum);
}

export function kindsIn(counters: Counters = {}): readonly Counter[] {
  return counterKinds.filter(({ section }) => Object.hasOwn(counters, section));
}

function merged<T>(
  a: { readonly [name: string]: T },
  b: { readonly [name: string]: T },
  add: (x: T | undefined, y: T | undefined) => T,
): { [name: string]: T } {
  // Maps, because `constructor` and `__proto__` are ordinary names here.
  const [left, right] = [new Map(Object.entries(a)), new Map(Object.entries(b))];
  const names = [...new Set([...left.keys(), ...right.keys()])].sort((x, y) => (x < y ? -1 : 1));
  return Object.fromEntries(names.map((name) => [name, add(left.get(name), right.get(name))]));
}

/** Whether native addons were allowed. A seed may then have several hashes. */
export function hadAddons(counters: Counters | undefined): boolean {
  return counters?.['addons'] !== undefined;
}
