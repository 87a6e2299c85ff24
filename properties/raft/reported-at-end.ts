import type { Violation } from '../finding.ts';
import type { Handlers, Watch, WatchContext } from '../property.ts';

/**
 * A watch that lets the run go on past a broken rule. If clients come to harm by it, that finding says more.
 */
export function reportedAtEnd(
  context: WatchContext,
  handlers: (fail: (violation: Violation) => void) => Handlers,
): Watch {
  /** The first violation of each rule, because the user may ignore some. */
  const found = new Map<string, Violation>();
  return {
    on: handlers((violation) => {
      if (!found.has(violation.rule)) found.set(violation.rule, violation);
    }),
    end() {
      for (const violation of found.values()) context.fail(violation);
    },
  };
}
