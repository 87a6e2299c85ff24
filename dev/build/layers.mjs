/** The three layers of ARCHITECTURE.md. The linter and the tiers of tests read them here. */

/** The folders of the two lower layers. All other source is the testbed, or one of the `entries`. */
export const lowerLayers = {
  programs: [
    'sim/programs',
    'sim/programs/servers',
    'sim/programs/wire',
    'properties/programs/card',
    'properties/programs/notes',
    'properties/programs/requests',
    'properties/programs/services',
    'reports/programs',
    'scenarios/programs',
  ],
  backends: [
    'properties/backends/atomic',
    'properties/backends/health',
    'properties/backends/warnings',
    'scenarios/backends',
    'scenarios/cli/backends',
    'scenarios/backends/serve',
  ],
};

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
  'scenarios/cli/programs/init-raft.ts',
  'scenarios/cli/list/list-all.ts',
  'scenarios/cli/vary.ts',
  'scenarios/cli/findings/emit-finding.ts',
  // Benchmarks and fixtures.
  'dev',
];

const isIn = (file, paths) => paths.some((path) => file === path || file.startsWith(`${path}/`));

/** @param file relative to the repository */
export function layerOf(file) {
  if (isIn(file, entries)) return 'entry';
  return Object.keys(lowerLayers).find((layer) => isIn(file, lowerLayers[layer])) ?? 'testbed';
}

/** These import all layers, so they would be a way around the rule. */
const ofAllLayers = ['scenarios/index.ts', 'properties/index.ts', 'scenarios/testing', 'scenarios/worker'];

/** The paths that a file of this layer must not import, not even for types. */
export function forbiddenFor(layer) {
  const { programs, backends } = lowerLayers;
  const belowPrograms = [...backends, ...ofAllLayers];
  return { testbed: [...programs, ...belowPrograms], programs: belowPrograms }[layer] ?? [];
}
