import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { catalogue } from '../../scenarios/catalogue/index.ts';
import type { RunCounts } from '../../scenarios/engine/run/run-contract.ts';
import { runSeed } from '../../scenarios/engine/run/run-seed.ts';

export const committed = (name: string): string => readFileSync(new URL(name, import.meta.url), 'utf8');

/** For each scenario: its name, then the hashes of the seeds from 1 on. */
export const committedRuns = committed('runs.txt')
  .trimEnd()
  .split('\n')
  .map((line) => line.split(' '));

/** The groups of these scenarios must fall asleep, or their clients mostly wait, so they ask little. */
const idleScenarios = ['groups-left-alone', 'one-link-down-asleep', 'members-come-and-go'];

/**
 * More than this number of operations must succeed, so that the hash of a run covers real work. In some
 * seeds the clients slow down after the faults, and may make too few calls for the usual number. Then most
 * of their calls must succeed.
 */
function successesToExceed(counts: RunCounts, slowsDown: boolean): number {
  const usual = 50;
  const calls = counts.operationsOk + counts.operationsFail + counts.operationsInfo + counts.operationsOpen;
  return slowsDown ? Math.min(usual, 0.75 * calls) : usual;
}

/**
 * A difference means that the same plans now run differently. If that is intended:
 * `npm run golden -- --renew`.
 */
export function testCommittedRuns(seeds: readonly number[]): void {
  test.each(catalogue.map((entry, i) => [entry.name, entry, committedRuns[i]!] as const))(
    '%s has the committed hashes, and holds',
    (name, { file, scenario }, hashes) => {
      expect(file.endsWith(`/${name}.ts`)).toBe(true);
      for (const seed of seeds) {
        const { findings, counts, faults, hash } = runSeed(scenario, seed);
        expect(findings).toEqual([]);
        const { clients, world } = scenario.plan(seed);
        // A varied seed without a healing may have extreme options, under which few operations succeed.
        const mayBeExtreme = seed > 1 && world.phases.allUs === 0;
        const mayBeSlow = idleScenarios.includes(name) || mayBeExtreme;
        const slowsDown = clients.some((client) => client.slowsDown !== undefined);
        const toExceed = mayBeSlow ? 0 : successesToExceed(counts, slowsDown);
        if (clients.length > 0) expect(counts.operationsOk, `seed ${seed}`).toBeGreaterThan(toExceed);
        const added = (scenario.extraFaults ?? []).filter(({ id }) => (faults[id] ?? 0) > 0);
        expect(Object.keys(faults)).toEqual([...scenario.faults, ...added].map((fault) => fault.id));
        expect(hash, `seed ${seed}`).toBe(hashes[seed]);
      }
    },
  );
}
