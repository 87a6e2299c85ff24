import { availableParallelism } from 'node:os';
import { configDefaults, defineConfig } from 'vitest/config';
import type { TestUserConfig } from 'vitest/config';
import { SlowFirst } from './dev/build/slow-first.ts';
import { longTestMs, testMs, waitMs } from './dev/build/time-limits.ts';
import { fewThreads, forShortTests, forSweeps } from './dev/build/v8-flags.ts';

/** Tests that change their process: its working directory, its standard output, or the library of Node. */
const changeProcess = [
  'scenarios/cli/check/check.test.ts',
  // This test finds what is left in its process.
  'scenarios/engine/run/leak-detector.test.ts',
  // This test needs built-in classes that no program of another test has changed.
  'sim/programs/load/tables.test.ts',
  'sim/programs/names/names.test.ts',
  'sim/programs/engine/changed-node.test.ts',
];

/**
 * Tests that run programs. The first run replaces globals of its process for good, so no other tests share
 * that process.
 */
const runPrograms = [
  '{sim/programs,dev/programs}/**/*.test.ts',
  'scenarios/backends/{production,atomic,discovered,open-api}/**/*.test.ts',
  'scenarios/programs/{services,explain,print,load,shrink}/**/*.test.ts',
  'scenarios/programs/jobs/fewer-calls.test.ts',
  'scenarios/testing/programs/vitest-failure.test.ts',
];

const folders = '{core,sim,properties,reports,scenarios,dev}';
const all = `${folders}/**/*.test.ts`;
/** Sweeps that `npm run test:long` runs, and `npm test` does not (.ci/README.md). */
const long = `${folders}/**/*.long.test.ts`;
const longTimeouts = { testTimeout: longTestMs, hookTimeout: longTestMs };

/**
 * The files of a project share their processes: modules keep only caches, which change no result. Loading and
 * optimizing them again for each file takes as long as the tests.
 */
function project(name: string, include: string[], exclude: string[], more: TestUserConfig = {}) {
  return {
    test: {
      name,
      include,
      exclude: [...configDefaults.exclude, ...exclude],
      testTimeout: testMs,
      hookTimeout: testMs,
      expect: { poll: { timeout: waitMs, interval: 10 } },
      globalSetup: 'dev/build/shared-folder.ts',
      setupFiles: ['before-each-file', 'equal-bytes', 'forget-secrets'].map((name) => `dev/build/${name}.ts`),
      pool: 'forks',
      isolate: false,
      // Node loads the sources itself. Vitest would send each module through its own process.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      execArgv: forShortTests,
      env: { NODE_OPTIONS: fewThreads },
      ...more,
    },
  };
}

export default defineConfig({
  test: {
    // Many tests wait for a process, a browser or an election. One more worker than cores fills these gaps.
    // The projects do not inherit this, because then `--maxWorkers` would not reach them.
    maxWorkers: availableParallelism() + 1,
    sequence: { sequencer: SlowFirst },
    projects: [
      project('apart', changeProcess, [long], { isolate: true }),
      project('long', [long], [], { isolate: true, execArgv: forSweeps, ...longTimeouts }),
      project('programs', runPrograms, [long, ...changeProcess]),
      project('together', [all], [long, ...changeProcess, ...runPrograms]),
    ],
  },
});
