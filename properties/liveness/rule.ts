/** The parts of `progress` have this form. */
import type { Violation } from '../finding.ts';
import type { Handlers, CheckedCount, OwnHandler, WatchContext } from '../property.ts';
import { deadlineStretchOf } from '../raft/timings.ts';
import type { HealedGroup } from './healed-group.ts';

export interface RuleContext {
  readonly context: WatchContext;
  readonly group: HealedGroup;
  readonly checked: CheckedCount;
  /** @param violation its message is the clause that follows "No progress after all hosts were healed:" */
  readonly fail: (at: number, violation: Violation) => void;
}

export interface Rule {
  readonly on: Handlers;
  /** Reports what is overdue. */
  look(at: number): void;
}

/** Handlers that pass each observation to all of these, in their order. */
export function inOrder(all: readonly Handlers[]): Handlers {
  const joined: Record<string, OwnHandler> = {};
  for (const [kind, next] of all.flatMap((on) => Object.entries(on))) {
    if (next === undefined) continue;
    const first = joined[kind];
    joined[kind] = first === undefined ? next : both(first, next);
  }
  return joined as Handlers;
}

function both(first: OwnHandler, second: OwnHandler): OwnHandler {
  return (o, e) => {
    first(o, e);
    second(o, e);
  };
}

/** How long a wait takes on the slowest clocks that its host and the leader may have. */
export function onSlowClocks(waitUs: number, context: WatchContext): number {
  return Math.ceil(waitUs * Math.max(1 + (3 * context.rhoPpm) / 1_000_000, deadlineStretchOf(context)));
}
