/** Whole stacks of requests. They show the line that a helper such as `query()` hides. */
import type { CallStack } from '../../../core/observe-requests.ts';
import { currentSites } from '../engine/stack-sites.ts';
import type { Guest } from '../program/guest.ts';
import { frameAt, MANY } from './lines.ts';

/**
 * The current stack, and then the callers that it has lost. A driver sends a request in a later callback,
 * whose stack has only the driver's own frames.
 */
export function wholeStack(guest: Guest, inherited: CallStack = []): CallStack {
  const current = currentSites(MANY, wholeStack).flatMap((site) => {
    const frame = frameAt(guest, site.getFileName() ?? '', site.getLineNumber() ?? 0);
    const start = `${site.getEnclosingLineNumber()}:${site.getEnclosingColumnNumber()}`;
    return frame === null ? [] : [{ ...frame, start }];
  });
  const owners = new Set(current.map(({ owner }) => owner));
  const firstCaller = inherited.findIndex(({ owner }) => !owners.has(owner));
  return owners.has('') || firstCaller < 0
    ? current
    : [...current, ...inherited.slice(firstCaller)].slice(-MANY);
}
