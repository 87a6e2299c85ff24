/** What tells one mistake in a program from others. */

export interface Mistake {
  /** The deciding lines: `src/shop.ts:14`. A statement or a route stands in where no line is its own. */
  readonly lines: readonly string[];
  /** The tables that differ, each with a column if values differ: `orders total`. Empty: it harms no data. */
  readonly data: readonly string[];
  /** From the handler of the route to the deciding line. */
  readonly way: readonly string[];
  /** The route or the function that has reached it. */
  readonly caller?: string | undefined;
}

/** The `variant` of a hang that may wait for a full pool. Where it waits then says nothing of the mistake. */
export const IN_QUEUE = 'in a queue';

export function wayLines(way: readonly string[]): readonly string[] {
  return way.length < 2 ? [] : [`From the handler: ${way.join(' → ')}`];
}
