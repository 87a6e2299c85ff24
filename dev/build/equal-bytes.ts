/**
 * Lets `toEqual` compare bytes at once. Vitest alone iterates them, and then compares each index as a key.
 */
import { expect } from 'vitest';

/** Vitest runs this file again for each test file of a process. */
const ADDED = Symbol.for('stormglass.equal-bytes');

function areSameBytes(a: unknown, b: unknown): boolean | undefined {
  const areAlike = a instanceof Uint8Array && b instanceof Uint8Array && a.constructor === b.constructor;
  return areAlike ? Buffer.compare(a, b) === 0 : undefined;
}

if (!(ADDED in process)) {
  Object.defineProperty(process, ADDED, {});
  expect.addEqualityTesters([areSameBytes]);
}
