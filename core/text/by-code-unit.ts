/** Orders texts in the same way on every machine, which `localeCompare` does not. */
export function byCodeUnit(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
