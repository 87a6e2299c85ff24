/** Changes parts of a JSON value. A part of another shape stays as it is, so that the schema names it. */

export type Fields = { readonly [name: string]: unknown };

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/**
 * A copy in which `change` has replaced each object at this path.
 * @param path names of fields. It passes through lists, as `['scenarios', 'counts']` does
 */
export function changedAt(
  value: unknown,
  path: readonly string[],
  change: (fields: Fields) => Fields,
): unknown {
  if (Array.isArray(value))
    return value.map((item) => (isFields(item) ? changedAt(item, path, change) : item));
  if (!isFields(value)) return value;
  const [name, ...rest] = path;
  if (name === undefined) return change(value);
  return Object.hasOwn(value, name) ? { ...value, [name]: changedAt(value[name], rest, change) } : value;
}

/** A copy in which the objects at this path have new names for some fields, in the same order. */
export function renamedAt(
  value: unknown,
  path: readonly string[],
  newNames: Record<string, string>,
): unknown {
  const names = new Map(Object.entries(newNames));
  return changedAt(value, path, (fields) =>
    Object.fromEntries(Object.entries(fields).map(([name, part]) => [names.get(name) ?? name, part])),
  );
}
