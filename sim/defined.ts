/**
 * Returns a value that the code believes to be there, in a place where the compiler cannot see that.
 * @param belief why it is there. A constant text costs nothing in code that runs for each event
 * @throws Error if the value is missing
 */
export function defined<T>(value: T | null | undefined, belief: string): T {
  if (value === undefined || value === null) throw new Error(`invariant broken: ${belief}`);
  return value;
}
