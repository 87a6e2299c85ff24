import type { Context } from '../language/index.ts';
import type { Collator } from '../values/order.ts';

/** For a filter that belongs to no command. */
export function plainContext(collator: Collator | null): Context {
  return {
    collator,
    variables: new Map(),
    get now() {
      return new Date();
    },
    random: Math.random,
    inAnyOrder: (items) => [...items],
    find: () => [],
  };
}
