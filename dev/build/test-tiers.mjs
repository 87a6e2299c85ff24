/**
 * Divides the test files into tiers by their cost. `npm test` is the check before each commit, so it has the
 * cheap tests of the testbed and one run of each main use. `npm run test:integration` has the rest, but for
 * the long tests, which run at night.
 */
import { layerOf } from './layers.mjs';

/** Tests of the testbed that take about five CPU seconds or more, or that need Chromium or Redis. */
export const expensiveTests = [
  'core/host/agents.test.ts',
  'core/host/host.test.ts',
  'core/host/members.test.ts',
  'core/host/operator/admin.test.ts',
  'core/host/strangers.test.ts',
  'core/host/tls/tls.test.ts',
  'core/host/user-machine.test.ts',
  'dev/documents/two-phase-bank.test.ts',
  'properties/history/formats/bad-input.test.ts',
  'properties/history/formats/round-trip.test.ts',
  'properties/history/linearizability/explain/cause.test.ts',
  'properties/history/linearizability/history-check.test.ts',
  'properties/history/linearizability/search/linearize.test.ts',
  'properties/history/linearizability/models/barriers/barrier-search.test.ts',
  'reports/ci/markdown.test.ts',
  'reports/ci/sequence-diagram.test.ts',
  'scenarios/engine/page/planted-page.test.ts',
  'scenarios/engine/page/run-page.browser.test.ts',
  'scenarios/engine/replay/reduce.test.ts',
  'scenarios/engine/replay/vitest-text.test.ts',
  'scenarios/engine/replay/what-if.test.ts',
  'scenarios/engine/run/timeline.test.ts',
  'scenarios/replica/journal.test.ts',
  // Most tests of commands start processes, and many run programs.
  'scenarios/cli/',
];

/** `npm test` has these, whatever their layer or their folder. */
export const alwaysTested = [
  'scenarios/cli/tests/main-uses.test.ts',
  'scenarios/cli/backends/main-uses.test.ts',
  'dev/build/',
  'dev/golden/',
  'dev/corpus/entries.test.ts',
  // The cheap tests of the testbed's commands and examples.
  'scenarios/cli/arguments.test.ts',
  'scenarios/cli/check/',
  'scenarios/cli/consensus/',
  'scenarios/cli/event-limit.test.ts',
  'scenarios/cli/group/certs.test.ts',
  'scenarios/cli/group/systemd.test.ts',
  'scenarios/cli/group/timings.test.ts',
  'scenarios/cli/tests/help.test.ts',
  'scenarios/cli/tests/layers.test.ts',
  'scenarios/cli/main-job.test.ts',
  'scenarios/cli/progress.test.ts',
  'dev/examples/',
  'scenarios/testing/expect-linearizable.test.ts',
  'scenarios/testing/fast-check.test.ts',
  'scenarios/testing/machine-scenario.test.ts',
  'scenarios/testing/merge-laws.test.ts',
];

const isAmong = (paths, file) => paths.some((path) => file.startsWith(path));
const isLong = (file) => file.endsWith('.long.test.ts');
const isCheap = (file) =>
  isAmong(alwaysTested, file) || (layerOf(file) === 'testbed' && !isAmong(expensiveTests, file));

/** By the name of its script in package.json: whether a tier has a file. */
export const tiers = {
  test: (file) => !isLong(file) && isCheap(file),
  'test:integration': (file) => !isLong(file) && !isCheap(file),
  'test:long': isLong,
};
