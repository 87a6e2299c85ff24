import { availableParallelism } from 'node:os';
import { configDefaults, defineConfig } from 'vitest/config';
import { compiledSources } from './build/compiled-sources.ts';

/** Tests that change their process: its working directory, its standard output, or the library of Node. */
const changeProcess = [
  'scenarios/{dev/documents,testing}/**/*.test.ts',
  'scenarios/cli/check.test.ts',
  // It finds what is left in its process.
  'scenarios/engine/runtimes/leak-detector.test.ts',
  // It needs built-in classes that no program of another test has changed.
  'sim/guest/load/tables.test.ts',
  'sim/guest/names/names.test.ts',
  'sim/guest/engine/changed-node.test.ts',
];

/**
 * Tests that run programs. The first run replaces globals of its process for good, so no other tests share
 * that process.
 */
const runPrograms = [
  '{sim/guest,sim/servers,scenarios/dev/programs}/**/*.test.ts',
  'scenarios/{backend/{services,production,open-api},engine/{explain,replay/print}}/**/*.test.ts',
  'scenarios/engine/{run/final-calls,shrink/programs}.test.ts',
];

const folders = '{core,sim,properties,reports,scenarios}';
/** Sweeps that `npm run test:long` runs, and `npm test` does not (.ci/README.md). */
const long = `${folders}/**/*.long.test.ts`;

const globalSetup = [
  'scenarios/engine/page/browser-folder.test-support.ts',
  'scenarios/cli/installed-copy.test-support.ts',
];
const fewThreads = '--v8-pool-size=1';

export default defineConfig({
  plugins: [compiledSources()],
  test: {
    // Seeds are deterministic, so a slow machine only needs more time. These limits end tests and hooks that
    // hang.
    testTimeout: 240_000,
    hookTimeout: 240_000,
    expect: { poll: { timeout: 60_000, interval: 10 } },
    pool: 'forks',
    server: { deps: { external: [/\/dist-test\//] } },
    // Node has four threads a process for garbage collection and compilation. Where all cores are busy, they
    // cost more than they save: 15 % of a campaign.
    execArgv: [fewThreads],
    env: { NODE_OPTIONS: fewThreads },
    // Many tests wait for a process, a browser or an election. One more worker than cores fills these gaps.
    maxWorkers: availableParallelism() + 1,
    projects: [
      {
        extends: true,
        test: {
          name: 'apart',
          include: changeProcess,
          exclude: [...configDefaults.exclude, long],
          globalSetup,
        },
      },
      { extends: true, test: { name: 'long', include: [long], globalSetup } },
      {
        extends: true,
        test: {
          name: 'programs',
          include: runPrograms,
          exclude: [...configDefaults.exclude, ...changeProcess, long],
          // Node's library, npm packages and PostgreSQL are then compiled once in each process.
          isolate: false,
        },
      },
      {
        extends: true,
        test: {
          name: 'together',
          include: [`${folders}/**/*.test.ts`],
          exclude: [...configDefaults.exclude, ...changeProcess, ...runPrograms, long],
          // Modules keep only caches, which change no result. Loading them again for each file took as long
          // as the tests.
          isolate: false,
          globalSetup,
        },
      },
    ],
  },
});
