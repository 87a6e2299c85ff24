import type { Violation } from '../finding.ts';
import type { Handlers, Watch, WatchContext } from '../property.ts';

/** Lets the run go on past a broken rule. If clients come to harm by it, that finding says more. */
export function heldBack(context: WatchContext): {
  fail(this: void, one: Violation): void;
  end(this: void): void;
} {
  /** The first violation of each rule, because the user may ignore some. */
  const found = new Map<string, Violation>();
  return {
    fail(violation) {
      if (!found.has(violation.rule)) found.set(violation.rule, violation);
    },
    end: () => found.forEach((violation) => context.fail(violation)),
  };
}

/** A watch whose violations are held back until the end of the run. */
export function reportedAtEnd(
  context: WatchContext,
  handlers: (fail: (violation: Violation) => void) => Handlers,
): Watch {
  const { fail, end } = heldBack(context);
  return { on: handlers(fail), end };
}
