/** Reads fields of observations and operations of any shape, because processes may emit custom kinds. */

function fieldOf(of: unknown, field: string): unknown {
  return typeof of === 'object' && of !== null && Object.hasOwn(of, field)
    ? (of as Record<string, unknown>)[field]
    : undefined;
}

/** The field if it is a string, otherwise ''. */
export function stringFieldOf(of: unknown, field: string): string {
  const value = fieldOf(of, field);
  return typeof value === 'string' ? value : '';
}

/** The field if it is an integer, otherwise 0. */
export function numberOf(of: unknown, field: string): number {
  const value = fieldOf(of, field);
  return Number.isInteger(value) ? (value as number) : 0;
}
