/**
 * The main figure of the benchmark: the world of catalogue/standard-chaos.ts with seeds 1 to 8, 300 virtual
 * seconds each.
 *
 * A higher ratio of virtual to wall time could also come from doing less: fewer operations, more downtime,
 * slower heartbeats, missing checks. So the figures are void unless the world did enough and has the
 * committed hash. After a change that is meant to change runs, `npm run bench -- --renew` commits the new
 * hash.
 */
import { readFileSync } from 'node:fs';
import { sum } from 'd3-array';
import { largeFromTheBeginning } from '../../../scenarios/engine/campaign/engine.ts';
import { standardChaosLasting } from '../../../scenarios/catalogue/standard-chaos.ts';
import { perVirtualSecond, runSeeds, speedOf, violationsOf } from '../pass.ts';
import type { Pass } from '../pass.ts';
import { figure, repeated, sized } from '../section.ts';
import type { Figure, Measured, Measuring } from '../section.ts';

export const name = 'standard-chaos';
export const about =
  'Five replicas under faults and a steady load on one core: seeds 1–8 of 300 virtual seconds. Set-up and all online checks are included.';
/** As in the workers of a campaign (campaign/worker-thread.ts). */
export const nodeFlags = ['--max-semi-space-size=32', largeFromTheBeginning];

export const chaosSeeds = 8;
export const chaosMs = 300_000;
/** The committed hash, relative to the package folder, which `npm run` makes the current one. */
export const goldenPath = 'dev/bench/standard-chaos.golden.txt';
const OPERATIONS_MIN = 40;
const TERMS_MIN = 240;

export async function measure(measuring: Measuring): Promise<Measured> {
  const world = standardChaosLasting(sized(measuring, chaosMs));
  const passes = await repeated(measuring, name, () => runSeeds(world, chaosSeeds));
  const pass = passes[0]!;
  const operations = perVirtualSecond(pass, ({ counts }) => counts.operationsOk);
  const events = perVirtualSecond(pass, (result) => result.events);
  const bytes = perVirtualSecond(pass, ({ counts }) => counts.bytesWritten) / operations;
  const completed = (one: Pass): number => operations * speedOf(one);
  return {
    figures: [
      ...chaosFigures(passes),
      figure('events', 'events', 'eventsPerSecond', passes, (one) => events * speedOf(one)),
      figure('operations', 'completed operations', 'operationsPerSecond', passes, completed),
    ],
    notes: [
      `a virtual second: ${events.toFixed(0)} events, ${operations.toFixed(1)} operations of ${bytes.toFixed(0)} bytes in the log`,
      `hash: ${pass.hash}`,
    ],
    // With less work, the world is another one.
    violations: [
      ...violationsOf(world, passes),
      ...(measuring.work < 1 ? [] : missedBy(pass, operations, readFileSync(goldenPath, 'utf8').trim())),
    ],
  };
}

/** The speed, and the share of the check. */
export function chaosFigures(passes: readonly Pass[]): Figure[] {
  const checked = ({ checkS, wallS }: Pass): number => (100 * checkS) / (checkS + wallS);
  return [
    figure('speed', 'speed', 'virtualSecondsPerWallSecond', passes, speedOf),
    figure('checked', 'checked afterwards', 'percentOfRun', passes, checked),
  ];
}

function missedBy({ results, hash }: Pass, operations: number, golden: string): string[] {
  const terms = sum(results, ({ counts }) => counts.finalTerm);
  const faults = Object.keys(results[0]!.faults);
  return [
    ...(operations >= OPERATIONS_MIN
      ? []
      : [`at least ${OPERATIONS_MIN} operations a virtual second; there were ${operations.toFixed(1)}`]),
    ...(terms >= TERMS_MIN ? [] : [`at least ${TERMS_MIN} terms; there were ${terms}`]),
    ...faults
      .filter((fault) => results.every((result) => !result.faults[fault]))
      .map((fault) => `every fault happens; ${fault} did not`),
    ...(results.some(({ counts }) => counts.snapshotsInstalled > 0)
      ? []
      : ['a snapshot is installed; none was']),
    ...(hash === golden ? [] : [`the committed hash ${golden}; the runs have ${hash}`]),
  ];
}
