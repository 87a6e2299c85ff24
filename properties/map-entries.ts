/** Entries of maps that are created when they are needed first. */

export function addAt<K, V>(lists: Map<K, V[]>, key: K, one: V): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [one]);
  else list.push(one);
}

/** Keeps the first item with each key, in their order. */
export function firstOfEach<V>(all: Iterable<V>, keyOf: (one: V) => unknown): V[] {
  return [...Map.groupBy(all, keyOf).values()].map(([first]) => first!);
}

export function countAt<K>(counts: Map<K, number>, key: K): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
