/**
 * Measures the cost of the checkers in two ways.
 *
 * - *All together:* the same seeds of coordination-chaos with all checkers, and with only the one for thrown
 *   errors. Checkers only observe, so the runs must have the same hashes.
 * - *Each group:* the cost of one group is smaller than the noise between two runs, and groups share data. So
 *   the run with all checkers is profiled, and a sample counts for the checker on its stack. Garbage
 *   collection and cache misses that checkers cause elsewhere are not included, so the groups add up to less
 *   than the total.
 */
import { processAlive } from '../../../properties/index.ts';
import { coordinationChaosLasting } from '../../../scenarios/catalogue/coordination-chaos.ts';
import { runSeeds, violationsOf } from '../pass.ts';
import { sharesOf } from '../profile.ts';
import { groupOf, propertyGroups } from '../property-groups.ts';
import { figure, repeated, sized } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';

export const name = 'checkers';
export const about =
  'coordination-chaos, the same seeds without checkers and with all, including the check after a run. The shares of groups come from a profile. Garbage collection and ' +
  'cache misses are not included, so they add up to less than the total.';

const SEEDS = 4;
const LASTING_MS = 30_000;

/** @throws Error if checkers changed the run of a world */
export async function measure(measuring: Measuring): Promise<Measured> {
  // Reaches are not checkers, so they are left out.
  const all = { ...coordinationChaosLasting(sized(measuring, LASTING_MS)), goals: [] };
  const none = { ...all, properties: all.properties.filter((one) => one === processAlive) };
  // Alternates between both, so that a temporarily slow machine affects both.
  const rounds = await repeated(measuring, 'off and on', () => ({
    none: runSeeds(none, SEEDS),
    all: runSeeds(all, SEEDS),
  }));
  const { none: without, all: watched } = rounds[0]!;
  const violations = [...new Set([...violationsOf(none, [without]), ...violationsOf(all, [watched])])];
  // A violation ends its run early.
  if (without.hash !== watched.hash && violations.length === 0)
    throw new Error(
      `the same seeds hashed to ${without.hash} and ${watched.hash}: a checker changed its world.`,
    );
  // Last, because the engine stays slower after profiling.
  const shares = await repeated(measuring, 'sampling', () =>
    sharesOf(() => void runSeeds(all, SEEDS), groupOf),
  );
  const percentOfAll = (round: (typeof rounds)[number]): number =>
    (100 * (round.all.cpuMs - round.none.cpuMs)) / round.all.cpuMs;
  return {
    figures: [
      figure('run-without', 'the run without checkers', 'cpuMs', rounds, (round) => round.none.cpuMs),
      figure('run-with-all', 'the run with all', 'cpuMs', rounds, (round) => round.all.cpuMs),
      figure('all', 'all checkers, off and on', 'percentOfRun', rounds, percentOfAll),
      ...propertyGroups.map(({ id, label }) =>
        figure(id, label, 'percentOfRun', shares, (share) => 100 * (share.get(id) ?? 0)),
      ),
    ],
    violations,
  };
}
