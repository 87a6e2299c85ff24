/** Programs send few statements many times, with other values. So what their texts mean is cached. */
const CACHED_MAX = 1_000;

/** @param read must depend on the text alone. What it throws is not cached */
export function cachedByText<T>(read: (text: string) => T): (text: string) => T {
  const cache = new Map<string, T>();
  return (text) => {
    if (cache.has(text)) return cache.get(text)!;
    if (cache.size >= CACHED_MAX) cache.clear();
    const value = read(text);
    cache.set(text, value);
    return value;
  };
}
