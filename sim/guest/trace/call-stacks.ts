/** Whole stacks of requests. They show the line that a helper such as `query()` hides. */
import type { CallStack } from '../../../core/observe-requests.ts';
import { currentSites } from '../engine/stack-sites.ts';
import type { Guest } from '../program/guest.ts';
import { frameAt, MANY } from './lines.ts';

const FRAMES_MAX = 3 * MANY;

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
  return withCallers(current, inherited);
}

export function withCallers(current: CallStack, inherited: CallStack): CallStack {
  const owners = new Set(current.map(({ owner }) => owner));
  const firstCaller = inherited.findIndex(({ owner }) => !owners.has(owner));
  if (owners.has('') || firstCaller < 0) return current;
  // A chain of middleware repeats its lines, and must not push out the frames of the handler.
  const byLine = new Map([...current, ...inherited.slice(firstCaller)].map((frame) => [frame.line, frame]));
  return [...byLine.values()].slice(0, FRAMES_MAX);
}
