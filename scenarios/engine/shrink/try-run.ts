/** Runs a plan, and decides whether it violates the same property in the same way. */
import type { Finding } from '../../../properties/finding.ts';
import type { Handlers } from '../../../properties/property.ts';
import { LOST_FOLDER } from '../../../properties/data/lost-folder.ts';
import { isLinearizability } from '../../../properties/history/linearizability/linearizable.ts';
import type { SentMessage } from '../../../sim/observer.ts';
import { traitsOf } from '../author/system-kind.ts';
import type { Scenario } from '../author/scenario.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import { rerun, throwIfUsersMistake } from '../replay/rerun.ts';
import { plannedPosition } from '../run/load-driver.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { isSameViolation, soughtOf, type Sought } from '../run/same-violation.ts';
import { secondRunsOf } from '../run/second-runs/near-misses.ts';
import { ServerTraffic } from './busiest-server.ts';
import { Course } from './course.ts';

/** Setting up a world costs as much as this many events. */
export const worldEvents = 500;

/** When an operation began and ended; `toUs` is Infinity if it never ended. */
export interface Taken {
  readonly fromUs: number;
  toUs: number;
  isOk?: boolean;
}

/** For programs, by the id of each fault: the busiest server at its start. */
type Busiest = ReadonlyMap<number, number | undefined>;

/** A run that shows the violation. */
export interface Shown {
  readonly run: Pinned;
  readonly finding: Finding;
  readonly result: SeedResult;
  /** For each client, the planned operations that began, by position. */
  readonly taken: readonly ReadonlyMap<number, Taken>[];
  readonly busiest?: Busiest;
  readonly course: Course;
}

export interface Passed {
  readonly events: number;
  /** The run violates something else, or in another way. */
  readonly hasOther: boolean;
  readonly course?: Course;
  readonly busiest?: Busiest;
}

export function isShown(tried: Shown | Passed): tried is Shown {
  return 'finding' in tried;
}

/**
 * @param onProgress called now and then, so that a worker can show that it is alive
 * @param secondRuns whether a run that only has a near miss is finished. Then another plan may be shown
 * @throws what a scenario throws if its processes cannot take this plan
 */
export function tryRun(
  scenario: Scenario,
  sought: Sought,
  run: Pinned,
  onProgress: () => void,
  secondRuns = false,
): Shown | Passed {
  if (traitsOf(scenario.system).isSlow) return checkedRun(scenario, sought, run, onProgress, secondRuns);
  // Most runs hold, so one property watches first. The others then have to agree that this violation comes
  // first.
  const tried = checkedRun(watching(scenario, sought.property), sought, run, onProgress, secondRuns);
  if (!isShown(tried)) return tried;
  return checkedRun(beforeEnd(scenario, sought), sought, tried.run, onProgress);
}

/**
 * The scenario without the other checks of linearizability. They come after the run, so they cannot end it
 * before the violation, and explaining what they find takes longer than a short run.
 */
export function beforeEnd(scenario: Scenario, { property }: Sought): Scenario {
  if (property === LOST_FOLDER) return scenario;
  const properties = scenario.properties.filter((one) => one.id === property || !isLinearizability(one));
  return { ...scenario, properties };
}

/** The scenario with one property. */
export function watching(scenario: Scenario, property: string): Scenario {
  // A lost folder has no checker of its own. Any of the others may see its consequence.
  if (property === LOST_FOLDER) return { ...scenario, goals: [] };
  return {
    ...scenario,
    properties: scenario.properties.filter(({ id }) => id === property),
    goals: [],
  };
}

/** Makes one run, which all properties of the scenario watch. */
export function checkedRun(
  scenario: Scenario,
  sought: Sought,
  run: Pinned,
  onProgress: () => void,
  secondRuns = false,
): Shown | Passed {
  const { plan, decisions, resolutions } = run;
  const { servers } = plan.world;
  const taken = plan.clients.map(() => new Map<number, Taken>());
  const traffic = new ServerTraffic(servers);
  const onSend = ({ from, to }: SentMessage): void => traffic.sent(from, to);
  const busiest = new Map<number, number | undefined>();
  const course = new Course();
  const listener: Handlers = {
    ...course.on,
    faultStarted: ({ episode }, { at }) => {
      course.strikes.push({ episode, atUs: at });
      busiest.set(episode, traffic.busiest);
    },
    invoked: ({ id }, { at, node }) => {
      const position = plannedPosition(id);
      if (position !== null) taken[node - servers]?.set(position, { fromUs: at, toUs: Infinity });
    },
    completed: ({ id, outcome }, { at, node }) => {
      const operation = taken[node - servers]?.get(plannedPosition(id) ?? -1);
      if (operation === undefined) return;
      operation.toUs = at;
      operation.isOk = outcome === 'ok';
      if (operation.isOk) course.servedUs ||= at;
    },
  };
  const isSought = (finding: Finding): boolean => isSameViolation(soughtOf(finding), sought);
  const again = rerun(scenario, { plan, decisions, resolutions, secondRuns }, isSought, {
    listener,
    onProgress,
    ...(traitsOf(scenario.system).isSlow && { onSend }),
  });
  if (again.verdict === 'refused') {
    throwIfUsersMistake(again.error);
    return { events: 0, hasOther: true };
  }
  const { result } = again;
  const second = result.secondRun?.plan;
  if (again.verdict === 'same')
    return second === undefined
      ? { run, finding: again.finding, result, taken, busiest, course }
      : checkedRun(scenario, sought, { ...run, plan: second }, onProgress);
  const hasOther = again.verdict === 'other' && second === undefined;
  return { events: result.events * (1 + secondRunsOf(result)), hasOther, busiest, course };
}
