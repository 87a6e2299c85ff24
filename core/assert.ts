/** States what the code believes. All folders may import this, and it needs nothing of Node. */

/** Checks an invariant. A text that is a function is built only if the check fails. */
export function assert(condition: boolean, text: string | (() => string)): asserts condition {
  if (!condition) throw brokenInvariant(typeof text === 'string' ? text : text());
}

/** Returns a value that an invariant promises. `belief` is a fixed text, so that a call allocates nothing. */
export function defined<T>(value: T | null | undefined, belief: string): T {
  if (value === undefined || value === null) throw brokenInvariant(`expected that ${belief}`);
  return value;
}

/** Code that runs for each entry throws this itself, because the closure for `assert` costs an allocation. */
export function brokenInvariant(text: string): Error {
  return new Error(`invariant broken: ${text}`);
}
