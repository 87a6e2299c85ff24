/** A property that checked nothing has not passed, so each one counts what it checks. */
import type { CheckedCount, WatchContext } from './property.ts';

/**
 * Starts a count of what a property checks. Call it once in `watch`, and add to `count`. If that stays 0 in
 * all runs, reports say "not checked".
 * @param things in the plural: `elections`
 */
export function checkedCount(context: WatchContext, things: string): CheckedCount {
  return context.startCount(things);
}

/**
 * Counts the operations of a history.
 * @param checked how many of them the property has checked
 * @param shown how many it has received
 */
export function countCheckedOperations(context: WatchContext, checked: number, shown: number): void {
  context.countOperations(checked, shown);
}

/** For a property that runs inside another one, which does the counting itself. */
export function withoutCheckedCount(context: WatchContext): WatchContext {
  return { ...context, startCount: () => ({ count: 0 }) };
}
