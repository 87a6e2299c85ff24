/** Runs a plan, and decides whether it violates the same property in the same way. */
import type { Finding } from '../../../properties/finding.ts';
import type { Handlers } from '../../../properties/property.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { Scenario } from '../author/scenario.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import { plannedPosition } from '../run/load-driver.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { runSeed } from '../run/run-seed.ts';
import type { Sought } from '../run/same-violation.ts';
import { isSameViolation, soughtOf } from '../run/same-violation.ts';
import { runtimeOf } from '../runtimes/runtime-of.ts';

/** Setting up a world costs as much as this many events. */
export const worldEvents = 500;

/** When an operation began and ended; `toUs` is Infinity if it never ended. */
export interface Taken {
  readonly fromUs: number;
  toUs: number;
}

/** A run that shows the violation. */
export interface Shown {
  readonly run: Pinned;
  readonly finding: Finding;
  readonly result: SeedResult;
  /** For each client, the planned operations that began, by position. */
  readonly taken: readonly ReadonlyMap<number, Taken>[];
}

export interface Held {
  readonly events: number;
  /** It violates something else, or in another way. */
  readonly hasOther: boolean;
}

export function isShown(tried: Shown | Held): tried is Shown {
  return 'finding' in tried;
}

/**
 * @param onProgress called now and then, so that a worker can show that it is alive
 * @throws what a scenario throws if its processes cannot take this plan
 */
export function tryRun(
  scenario: Scenario,
  sought: Sought,
  run: Pinned,
  onProgress: () => void,
): Shown | Held {
  if (runtimeOf(scenario.system).isSlow)
    return unlessRefused(() => judged(scenario, sought, run, onProgress));
  // Most runs hold, so one property watches first. The others then have to agree that this violation comes
  // first.
  const tried = judged(watching(scenario, sought.property), sought, run, onProgress);
  if (!isShown(tried)) return tried;
  return judged(scenario, sought, run, onProgress);
}

/**
 * A smaller run may lead a program to something that is not simulated. Then it does not show the violation.
 */
function unlessRefused(run: () => Shown | Held): Shown | Held {
  try {
    return run();
  } catch (error) {
    if (error instanceof CannotRun && error.code === 'UNSUPPORTED') return { events: 0, hasOther: true };
    throw error;
  }
}

/** The scenario with one property. */
export function watching(scenario: Scenario, property: string): Scenario {
  return { ...scenario, properties: scenario.properties.filter(({ id }) => id === property), reach: [] };
}

function judged(scenario: Scenario, sought: Sought, run: Pinned, onProgress: () => void): Shown | Held {
  const { plan, decisions, resolutions } = run;
  const { servers, seed } = plan.world;
  const taken = plan.clients.map(() => new Map<number, Taken>());
  const listener: Handlers = {
    invoked: ({ id }, { at, node }) => {
      const position = plannedPosition(id);
      if (position !== null) taken[node - servers]?.set(position, { fromUs: at, toUs: Infinity });
    },
    completed: ({ id }, { at, node }) => {
      const operation = taken[node - servers]?.get(plannedPosition(id) ?? -1);
      if (operation !== undefined) operation.toUs = at;
    },
  };
  const result = runSeed(scenario, seed, {
    plan,
    decisions,
    tellStory: false,
    listener,
    onProgress,
    ...(resolutions.length > 0 && { resolutions }),
  });
  const finding = result.findings.find((one) => isSameViolation(soughtOf(one), sought));
  if (finding === undefined) return { events: result.events, hasOther: result.findings.length > 0 };
  return { run, finding, result, taken };
}
