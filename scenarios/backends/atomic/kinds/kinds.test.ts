/**
 * Three programs that need only Redis, with other names. They run in this process, which is cheaper than the
 * command line. `kinds.long.test.ts` gives all programs to the command line.
 */
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { addCounters } from '../../../../reports/result/counts/counters.ts';
import { projectWith } from '../../../../sim/programs/harness.test-support.ts';
import { filesOf, newNamesOf, type Style } from '../../../../dev/programs/renaming/rename.test-support.ts';
import { inMacrotask, runSeed } from '../../index.ts';
import { withFewCalls } from '../few-calls.test-support.ts';
import type { Scenario } from '../../../programs/types.ts';

async function renamed(program: string, style: Style): Promise<{ mistaken: Scenario; mended: Scenario }> {
  const original = filesOf('parties');
  const entry = original['scenarios.mjs']!.split('\n').find((line) => line.startsWith(`  ${program}: `));
  const newNames = newNamesOf('parties', style, `1/${program}`, `${entry}\n${original[`${program}.mjs`]}`);
  const files = filesOf('parties', newNames);
  const sources = JSON.stringify(join(import.meta.dirname, '../../index.ts'));
  const from = projectWith({
    ...files,
    'scenarios.ts': files['scenarios.mjs']!.replace("'stormglass'", sources),
  });
  vi.stubEnv('PROGRAM', program);
  onTestFinished(() => void vi.unstubAllEnvs());
  return import(join(from, 'scenarios.ts'));
}

/** Runs the seeds that try each pair once. */
async function tried(world: Scenario) {
  withFewCalls(world.workload!);
  const results = await inMacrotask(() =>
    world.seedsOfTrials!().map((seed) => runSeed(world, seed, { withTimeline: false })),
  );
  const pairs = results.map(({ counters }) => counters).reduce(addCounters)!['atomic-pairs']!;
  return {
    violations: results.flatMap(({ findings }) => findings.map(({ place, rule }) => `${place} ${rule}`)),
    warnings: results.flatMap(({ warnings = [] }) => warnings),
    left: Object.keys(pairs).filter((pair) => pairs[pair] === 0),
  };
}

test.each([
  ['callback', 'misleading', 'callback.mjs:8 own-work'],
  ['billing', 'misleading', 'billing.mjs:10 timers'],
  ['users', 'nonsense', 'users.mjs:10 other-users'],
] as const)(
  '%s with %s names: the mistake is the only finding, and the twin passes',
  async (program, style, verdict) => {
    const { mistaken, mended } = await renamed(program, style);
    expect(await tried(mistaken)).toEqual({ violations: [verdict], warnings: [], left: [] });
    expect(await tried(mended)).toMatchObject({ violations: [], left: [] });
  },
);
