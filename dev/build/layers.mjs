/**
 * The three layers of ARCHITECTURE.md, for the linter and the tiers of tests. A folder named `programs` or
 * `backends` belongs to that layer, and all else is the testbed.
 */

/** @param file relative to the repository */
export function layerOf(file) {
  return ['backends', 'programs'].find((layer) => file.includes(`/${layer}/`)) ?? 'testbed';
}

/** A pattern for all files of the layer `programs` or `backends`. */
export const filesOf = (layer) => `**/${layer}/**/*.ts`;

/** Patterns for the files that a file of this layer must not import, not even for types. */
export function forbiddenFor(layer) {
  return (
    { testbed: [filesOf('programs'), filesOf('backends')], programs: [filesOf('backends')] }[layer] ?? []
  );
}
