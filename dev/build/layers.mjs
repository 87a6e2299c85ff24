/**
 * The three layers of ARCHITECTURE.md, for the linter and the tiers of tests. A folder named `programs` or
 * `backends` belongs to that layer, and all else is the testbed.
 */

/** Only these may import all three layers. */
export const entries = [
  // The entry points of the package.
  'scenarios/index.ts',
  'scenarios/protocol-exports.ts',
  'properties/index.ts',
  'scenarios/testing',
  // The entry points of the command line: of its worker threads, and of commands that serve all layers.
  'scenarios/worker',
  'scenarios/cli/main.ts',
  'scenarios/cli/command-line.ts',
  'scenarios/cli/run.ts',
  'scenarios/cli/shrink.ts',
  'scenarios/cli/replay/inspect.ts',
  'scenarios/cli/init/init.ts',
  'scenarios/cli/list/list-all.ts',
  'scenarios/cli/bugs.ts',
  'scenarios/cli/detection-time.ts',
  'scenarios/cli/vary.ts',
  'scenarios/cli/findings/after-violation.ts',
  'scenarios/cli/backends/emit-finding.ts',
  // The build, the benchmarks and the fixtures.
  'dev',
];

/** @param file relative to the repository */
export function layerOf(file) {
  if (entries.some((path) => file === path || file.startsWith(`${path}/`))) return 'entry';
  return ['backends', 'programs'].find((layer) => file.includes(`/${layer}/`)) ?? 'testbed';
}

/** A pattern for all files of the layer `programs` or `backends`. */
export const filesOf = (layer) => `{sim,properties,reports,scenarios}/**/${layer}/**/*.ts`;

/** These import all layers, so they would be a way around the rule. */
const ofAllLayers = ['{scenarios,properties}/index.ts', 'scenarios/{testing,worker}/**'];

/** Patterns for the files that a file of this layer must not import, not even for types. */
export function forbiddenFor(layer) {
  const belowPrograms = [filesOf('backends'), ...ofAllLayers];
  return { testbed: [filesOf('programs'), ...belowPrograms], programs: belowPrograms }[layer] ?? [];
}
