/** Values that clients write and read: any JSON. Values are equal if they mean the same JSON. */

/**
 * Sorts the keys of all objects in the value, so that equal values have equal text. Scalars stay as they are.
 */
export function canonical(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(canonical);
  // An object such as a `Date` has no fields to sort, and writes its own JSON.
  if (typeof (value as { toJSON?: unknown }).toJSON === 'function') return value;
  // `fromEntries` defines properties, so `__proto__` is a key like any other.
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, one]) => [key, canonical(one)]),
  );
}

/** A value as answers show it; `undefined` for the value before the first write. */
export function shownAs(value: unknown): unknown {
  return value === null || value === undefined ? undefined : canonical(value);
}

export function isSameValue(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  // NaN equals itself here, as every value does.
  if (typeof a !== 'object' || typeof b !== 'object') return Number.isNaN(a) && Number.isNaN(b);
  if (a === null || b === null) return false;
  return comparableJson(a) === comparableJson(b);
}

/**
 * A map key for a value: equal for two values if and only if they mean the same. Numbers and most strings
 * stand for themselves. Other values, and strings that begin with the mark, are written as JSON after the
 * mark.
 */
export function nameOfValue(value: unknown): string | number {
  if (typeof value === 'number') return value;
  if (typeof value === 'string' && value.charCodeAt(0) !== 0) return value;
  return `\0${comparableJson(value)}`;
}

/** The value as JSON: equal for two values if and only if they mean the same. */
export function comparableJson(value: unknown): string {
  return typeof value === 'number' ? String(value) : canonicalJson(value);
}

/** Like `comparableJson`, but `NaN` and `Infinity` become `null`, because JSON has no such numbers. */
export function canonicalJson(value: unknown): string {
  // The most frequent cases, which need no JSON.
  if (value === undefined || Number.isFinite(value)) return String(value);
  return JSON.stringify(canonical(value)) ?? 'undefined';
}

/** The value as readable text: `41`, `a word`, `{"a":1}`. */
export function shownValue(value: unknown): string {
  return typeof value === 'string' && value !== '' ? value : comparableJson(value);
}

/** Adds a text to sorted ones. */
export function withText(texts: readonly string[], text: string): readonly string[] {
  const at = texts.findIndex((other) => other > text);
  return at < 0 ? [...texts, text] : texts.toSpliced(at, 0, text);
}
