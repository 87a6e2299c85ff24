/** The limit of a copy of a user's value. The code that copies and the reports must agree on it. */

/** The lists, objects, numbers and strings of one copy, at any depth. */
export const valuesMax = 100_000;

/** Stands in a copy for each list or object beyond that limit. */
export const leftOut = '(left out)';
