import type { Handlers, OwnHandler } from './property.ts';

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
