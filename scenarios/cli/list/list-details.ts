/** The forms of `list` that need the whole catalogue. They load together, and only on demand. */
export * from './list-all.ts';
export { formatOne } from './list-one.ts';
