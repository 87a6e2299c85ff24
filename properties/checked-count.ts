/** A property that checked nothing has not passed, so each one counts what it checks. */
import type { CheckedCount, WatchContext } from './property.ts';

/**
 * Call it once in `watch`, and add to `count`.
 * @param things in the plural: `elections`
 */
export function checkedCount(context: WatchContext, things: string): CheckedCount {
  return context.judges?.(things) ?? { count: 0 };
}
