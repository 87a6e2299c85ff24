/**
 * Runs a planted bug until it is caught: seed by seed, in each scenario that can show it, with all properties
 * of that scenario. A run that ends with the violation of another property does not count.
 */
import { catalogue } from '../catalogue/index.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { asWritten } from '../engine/author/vary.ts';
import { runSeed } from '../engine/run/run-seed.ts';
import { plant, type PlantedBug } from './bug.ts';

/** The seeds to try. */
export interface Hunt {
  /** The first seed. */
  readonly first: number;
  /** At most this many seeds, each in every scenario of the bug. */
  readonly seedsMax: number;
}

/** Where a bug was caught, and what it took. */
export interface Catch {
  readonly seed: number;
  readonly scenario: string;
  /** The property that reported the violation. */
  readonly property: string;
  readonly message: string;
  /** Number of seeds that were tried, including this one. */
  readonly seeds: number;
  /** Wall time. */
  readonly seconds: number;
  /** Runs that ended with the violation of another property. */
  readonly otherFindings: number;
}

/** @throws Error if the catalogue has no scenario of that name */
export function variedBySeed(name: string): Scenario {
  const entry = catalogue.find((one) => one.name === name);
  if (entry === undefined) throw new Error(`the catalogue has no scenario "${name}"`);
  return entry.scenario;
}

/** A scenario of the catalogue as it is written, unless this bug needs its variation. */
export function catalogued(name: string, bug?: PlantedBug): Scenario {
  return bug?.needsVariation === true ? variedBySeed(name) : asWritten(variedBySeed(name));
}

/** Tries seeds until one catches the bug; null if none does. */
export function catchBug(bug: PlantedBug, hunt: Hunt): Catch | null {
  const planted = bug.scenarios.map((name) => plant(catalogued(name, bug), bug));
  return catchIn(planted, bug, hunt);
}

/** As `catchBug`, in scenarios that have the bug already. */
export function catchIn(
  planted: readonly Scenario[],
  bug: Pick<PlantedBug, 'breaks'>,
  { first, seedsMax }: Hunt,
): Catch | null {
  const startedAt = performance.now();
  let otherFindings = 0;
  for (let seed = first; seed < first + seedsMax; seed += 1) {
    for (const scenario of planted) {
      const { findings } = runSeed(scenario, seed);
      const finding = findings.find(({ property }) => bug.breaks.includes(property)) ?? findings[0];
      if (finding === undefined) continue;
      const { property, message } = finding;
      if (!bug.breaks.includes(property)) {
        otherFindings += 1;
        continue;
      }
      const seconds = (performance.now() - startedAt) / 1_000;
      return {
        seed,
        scenario: scenario.name,
        property,
        message,
        seeds: seed - first + 1,
        seconds,
        otherFindings,
      };
    }
  }
  return null;
}

/** The violations in the same runs without the bug. There should be none. */
export function withoutBug(bug: PlantedBug, hunt: Hunt): readonly string[] {
  return violationsIn(
    bug.scenarios.map((name) => catalogued(name, bug)),
    hunt,
  );
}

export function violationsIn(scenarios: readonly Scenario[], { first, seedsMax }: Hunt): readonly string[] {
  const reported: string[] = [];
  for (let seed = first; seed < first + seedsMax; seed += 1) {
    for (const scenario of scenarios) {
      for (const { property } of runSeed(scenario, seed).findings) {
        reported.push(`${scenario.name} seed ${seed}: ${property}`);
      }
    }
  }
  return reported;
}
