/** Checks an invariant. This folder imports nothing from Node, so it cannot use `node:assert`. */
export function assert(condition: boolean, invariant: string): asserts condition {
  if (!condition) throw new Error(`An invariant of Stormglass is broken: ${invariant}.`);
}
