/** Tests the form of the results, never the speed. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { style } from '../../reports/words/style.ts';
import { HostGroup } from './host/group.ts';
import { groupOf, sharedGroup } from './property-groups.ts';
import { Interrupted, repeated } from './section.ts';
import type { Measured } from './section.ts';
import { slowSections, small, testSections } from './sections.test-support.ts';
import { allSections } from './sections.ts';
import { measure as elections } from './sections/elections.ts';
import { binned, longSpreadOf, spreadOf } from './spread.ts';
import { barsOf, formatSection } from './table.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-bench-test-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe('each section', () => {
  // The application needs packages from the network.
  testSections(allSections.filter((one) => !slowSections.includes(one) && one.name !== 'application'));

  test('is interrupted by its signal', async () => {
    for (const { name, measure } of allSections)
      await expect(measure(small({ folder, stop: AbortSignal.abort() })), name).rejects.toThrow(Interrupted);
  });

  test('prints violations, which make its figures void', () => {
    const section = { name: 'elections', about: 'A.' };
    const violations = ['seed 1: vote-once: two votes'];
    expect(formatSection(section, { violations }, style(false)).join('\n')).toContain(
      '✗ void, violated: seed 1: vote-once: two votes',
    );
  });
});

describe('elections', () => {
  const measuring = small({ seeds: 20, work: 1 });
  let first: Measured;
  beforeAll(async () => {
    first = await elections(measuring);
  });

  test('take the same virtual time for the same seeds on every machine', async () => {
    expect(await elections(measuring)).toEqual(first);
    const medians = first.distributions!.map(({ id, virtualMs: { samples, median } }) => [
      id,
      samples,
      median,
    ]);
    expect(medians).toMatchInlineSnapshot(`
      [
        [
          "first-election-3",
          20,
          179.959,
        ],
        [
          "failover-3",
          20,
          188.18,
        ],
        [
          "failover-to-commit-3",
          20,
          193.536,
        ],
        [
          "first-election-5",
          20,
          178.326,
        ],
        [
          "failover-5",
          20,
          167.876,
        ],
        [
          "failover-to-commit-5",
          20,
          169.85,
        ],
      ]
    `);
  });

  test('differ between seeds', () => {
    const { distributions = [] } = first;
    for (const { virtualMs } of distributions) expect(virtualMs.max).toBeGreaterThan(virtualMs.min);
  });

  test('take at least the rest of an election timeout, and a commit takes longer', () => {
    const { distributions = [] } = first;
    const of = (id: string) => distributions.find((one) => one.id === id)!.virtualMs;
    for (const nodes of [3, 5]) {
      // Clocks drift within a hundredth.
      expect(of(`first-election-${nodes}`).min).toBeGreaterThan(148);
      expect(of(`failover-${nodes}`).min).toBeGreaterThan(98);
      expect(of(`failover-to-commit-${nodes}`).median).toBeGreaterThan(of(`failover-${nodes}`).median);
    }
  });
});

describe('a group on a real disk', () => {
  test('counts the fsyncs of the leader', async () => {
    const group = await HostGroup.start(mkdtempSync(join(folder, 'group-')));
    try {
      const measured = async (): Promise<number> => (await group.measure(1, 100, 50)).fsyncsASecond;
      await expect.poll(measured).toBeGreaterThan(0);
    } finally {
      await group.stop();
    }
  });
});

describe('spreads', () => {
  test('are interpolated quantiles of unsorted values', () => {
    expect(spreadOf([5, 1, 4, 2, 3])).toEqual({ samples: 5, min: 1, p25: 2, median: 3, p75: 4, max: 5 });
    expect(spreadOf([10, 1]).median).toBe(5.5);
    const hundred = Array.from({ length: 101 }, (_, i) => 100 - i);
    expect(longSpreadOf(hundred)).toMatchObject({ p90: 90, p99: 99, max: 100 });
  });

  test('count each value in one bin, and larger values in the last one', () => {
    const bins = binned([0, 9.999, 10, 29, 30, 1_000], 10, 3);
    expect(bins).toEqual([
      { from: 0, to: 10, count: 2 },
      { from: 10, to: 20, count: 1 },
      { from: 20, to: null, count: 3 },
    ]);
    expect(barsOf(bins)).toBe('▆▃█');
    expect(barsOf(binned([15], 10, 3))).toBe(' █');
  });

  test('leave out the warm-up', async () => {
    const values = [0, 1, 2, 3];
    const aWhile = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 10));
    const measured = await repeated(small({ repeats: 3 }), 'x', async () => {
      await aWhile();
      return values.shift()!;
    });
    expect(spreadOf(measured)).toEqual({ samples: 3, min: 1, p25: 1.5, median: 2, p75: 2.5, max: 3 });
  });
});

describe('the cost of checkers', () => {
  test('assigns each file of a property to a group, and shared files to none', () => {
    const folder = fileURLToPath(new URL('../../properties', import.meta.url));
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .map((file) => file.replaceAll('\\', '/'))
      .filter((file) => file.endsWith('.ts') && !/\.(test|test-support)\.ts$/.test(file))
      // These check recorded runs, histories and services: no run of the built-in Raft pays for them.
      .filter(
        (file) =>
          !/^(run|data|programs|backends|(\w+\/)?from-(notes|messages)|raft\/near-misses|history\/(formats|consistency|isolation))\//.test(
            file,
          ),
      );
    const shared = files.filter((file) => groupOf('f', `file:///x/properties/${file}`) === sharedGroup.id);
    expect(shared.filter((file) => file.includes('/')).sort()).toEqual([
      'history/bank.ts',
      'history/command-stamps.ts',
      'history/fault-ends.ts',
      'history/history-fault.ts',
      'history/history-handlers.ts',
      'history/history.ts',
      'history/id-table.ts',
      'history/recorded-run.ts',
      // These are the parts of `progress`, which has no group.
      ...files.filter((file) => file.startsWith('liveness/') && !file.endsWith('waits-end.ts')).sort(),
      'locks/silences.ts',
      'sessions/late-deadlines.ts',
      'sessions/leader-clock.ts',
      'sessions/leases-renewed.ts',
      'sessions/possible-outages.ts',
      'sessions/proposers.ts',
      'sessions/session-clients.ts',
      'sessions/session-lives.ts',
    ]);
    expect(groupOf('f', 'file:///x/core/raft/node.ts')).toBeNull();
    expect(groupOf('(program)', '')).toBeNull();
  });
});
