/**
 * Runs the same faults and operations with other seeds. A change of the code may only have moved the instant
 * at which a violation needs a message: then the run of a repro holds, but some of these runs still show it.
 */
import type { Scenario } from '../author/scenario.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import { worldWithSeed } from '../replay/with-seed.ts';
import { withId, recordedSought, type FoundViolation } from '../run/same-violation.ts';
import { isShown, tryRun } from './try-run.ts';
import { workOf } from './work.ts';

export interface SeedCount {
  readonly runs: number;
  /** How many of them showed the violation. */
  readonly violated: number;
}

export interface OtherSeeds extends SeedCount {
  readonly example: number | null;
  /** The first seed of each finding. One rule may be violated in several places, of which some are known. */
  readonly examples?: readonly number[];
}

export interface OtherSeedsOptions {
  readonly runsMax: number;
  /** No run begins after so many have shown the violation. */
  readonly violatedMax?: number;
  /**
   * After the first five, no run begins after this many events of all runs together, as `workOf` counts them,
   * so that the number of runs is the same on every machine.
   */
  readonly eventsMax: number;
  /** Called now and then, so that a worker can show that it is alive. */
  readonly onProgress: () => void;
  /** Called before each run with the counts so far, and with its seed. */
  readonly onRun: (soFar: OtherSeeds, seed: number) => void;
}

/** Fewer runs say little, however much work one is. */
const runsMin = 5;

export function tryOtherSeeds(
  scenario: Scenario,
  { plan, decisions }: Pinned,
  found: FoundViolation,
  { runsMax, violatedMax = Infinity, eventsMax, onProgress, onRun }: OtherSeedsOptions,
): OtherSeeds {
  const sought = recordedSought(found);
  let tried: OtherSeeds = { runs: 0, violated: 0, example: null };
  let events = 0;
  const firstSeeds = new Map<string | undefined, number>();
  for (let seed = 1; tried.runs < runsMax && (tried.runs < runsMin || events < eventsMax); seed += 1) {
    if (tried.violated >= violatedMax) break;
    if (seed === plan.world.seed) continue;
    onRun(tried, seed);
    // As `reproWithSeed` does, so that a replay with this seed is the same run.
    const run = { plan: { ...plan, world: worldWithSeed(plan.world, seed) }, decisions, resolutions: [] };
    const one = tryRun(scenario, sought, run, onProgress);
    events += workOf(scenario, plan, isShown(one) ? one.result.events : one.events);
    if (isShown(one)) {
      const { id } = withId(scenario, one.finding);
      if (!firstSeeds.has(id)) firstSeeds.set(id, seed);
    }
    tried = {
      runs: tried.runs + 1,
      violated: tried.violated + (isShown(one) ? 1 : 0),
      example: tried.example ?? (isShown(one) ? seed : null),
      examples: [...firstSeeds.values()],
    };
  }
  return tried;
}
