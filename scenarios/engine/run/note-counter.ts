/** Counts the notes of programs by name, and whether the run has reached each `sometimes()`. */
import type { Count } from '../../../properties/counters.ts';
import type { Handlers } from '../../../properties/property.ts';

/** A program may put ids into the names. */
const NAMES_MAX = 200;

export function noteCounter(count: Count): { readonly on: Handlers } {
  const names = new Set<string>();
  const reached = new Set<string>();
  return {
    on: {
      recorded: ({ name }) => {
        if (names.size < NAMES_MAX) names.add(name);
        if (names.has(name)) count('notes', name);
      },
      sometimes: ({ text, isReached }) => {
        count('sometimes', text, isReached && !reached.has(text) ? 1 : 0);
        if (isReached) reached.add(text);
      },
    },
  };
}
