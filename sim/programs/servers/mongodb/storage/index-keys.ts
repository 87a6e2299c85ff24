/** The keys of a document in an index. An array gives one for each of its elements. */
import { MongoError } from '../errors.ts';
import { indexOf, valuesAt } from '../values/paths.ts';
import type { Doc, Value } from '../values/value.ts';
import { isArray, isDoc } from '../values/value.ts';

/** Values for the first fields of an index. */
export type Key = readonly Value[];

/** A key may come twice. @throws MongoError if two of the fields are different arrays */
export function keysIn(doc: Doc, paths: readonly string[], isSparse: boolean) {
  const found = paths.map((path) => valuesAt(doc, path));
  const withArrays = paths.filter((_, i) => found[i]!.hasArray);
  if (withArrays.length > 1) refuseParallel(doc, withArrays);
  const isLeftOut = isSparse && found.every(({ values }) => values.length === 0);
  const parts = withArrays.length > 1 ? byElement(doc, withArrays) : [doc];
  const keys = parts.flatMap((part) =>
    combinations(part === doc ? found : paths.map((path) => valuesAt(part, path))),
  );
  return { keys: isLeftOut ? [] : keys, hasArray: withArrays.length > 0 };
}

/** All paths that meet an array within this value must go through the same one. */
function refuseParallel(value: Value | undefined, paths: readonly string[]): void {
  if (isArray(value)) for (const element of value) refuseParallel(element, paths);
  if (!isDoc(value)) return;
  const withArrays = paths.filter((path) => valuesAt(value, path).hasArray);
  const [name, ...others] = new Set(withArrays.map(rootOf));
  if (others.length > 0)
    throw new MongoError(
      'CannotIndexParallelArrays',
      `cannot index parallel arrays [${others[0]!}] [${name!}]`,
    );
  const rests = withArrays.filter((path) => path !== name).map((path) => path.slice(name!.length + 1));
  if (rests.length > 1) refuseParallel(value.get(name!), rests);
}

export function rootOf(path: string): string {
  return path.split('.', 1)[0]!;
}

function combinations(fields: readonly ReturnType<typeof valuesAt>[]): Key[] {
  let keys: Key[] = [[]];
  for (const { values, isMissing } of fields) {
    const all = isMissing || values.length === 0 ? [...values, null] : values;
    keys = keys.flatMap((key) => all.map((value) => [...key, value]));
  }
  return keys;
}

/** A copy for each element of the array that all paths go through: a key never mixes two elements. */
function byElement(doc: Doc, paths: readonly string[]): Doc[] {
  const name = rootOf(paths[0]!);
  const value = doc.get(name);
  const rests = paths.map((path) => path.slice(name.length + 1));
  if (paths.some((path, i) => rootOf(path) !== name || indexOf(rootOf(rests[i]!)) !== undefined))
    return [doc];
  const parts = isDoc(value) ? byElement(value, rests) : isArray(value) ? value.map((one) => [one]) : [];
  return parts.length === 0 ? [doc] : parts.map((part) => new Map(doc).set(name, part));
}
