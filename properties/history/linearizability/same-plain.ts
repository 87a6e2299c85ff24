/**
 * Deep equality of plain data. The order of fields does not matter, and a field that is `undefined` counts as
 * absent. −0 equals 0, because logs, messages and repro files do not distinguish them.
 */
export function isSamePlain(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null)
    return a === b || (a !== a && b !== b);
  if (a === b) return true;
  if (!Array.isArray(a)) return !Array.isArray(b) && haveSameFields(a as Fields, b as Fields);
  if (!Array.isArray(b) || a.length !== b.length) return false;
  for (let i = 0; i < a.length; i += 1) if (!isSamePlain(a[i], b[i])) return false;
  return true;
}

interface Fields {
  readonly [name: string]: unknown;
}

function haveSameFields(a: Fields, b: Fields): boolean {
  let fields = 0;
  for (const name in a) {
    if (!Object.hasOwn(a, name) || a[name] === undefined) continue;
    if (!Object.hasOwn(b, name) || !isSamePlain(a[name], b[name])) return false;
    fields += 1;
  }
  for (const name in b) if (Object.hasOwn(b, name) && b[name] !== undefined) fields -= 1;
  return fields === 0;
}
