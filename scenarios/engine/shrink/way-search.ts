/**
 * Looks for a short run of a program's Raft with the same violation (`last-faults.ts`).
 *
 * If a message has broken a rule of Raft, the way to that message is shortened first, because many more runs
 * break the rule than reach the violation. A second run, or luck, must then lead on to the violation: only a
 * run that fails the same checker is kept.
 */
import type { FaultModel } from '../author/fault-model.ts';
import { traitsOf } from '../author/traits.ts';
import type { Scenario, ScenarioPlan } from '../author/scenario.ts';
import { violationUs } from './cut.ts';
import { strikesOf, withLastFaults, type Way } from './last-faults.ts';
import { FEW_FAULTS } from './limits.ts';
import { runSize } from './run-size.ts';
import { endingAt } from './smaller-plans.ts';
import { isShown, type Passed, type Shown } from './try-run.ts';

/** The numbers of faults that the rounds try in turn. Some mistakes need a long chain. */
const COUNTS = [2, 3, 4, 1, 4, 6, 8];
/**
 * The search ends after so many rounds in a row that remove no fault: with few faults left, and with more.
 */
const ROUNDS_WITH_FEW = 12;
const ROUNDS_WITH_MANY = 100;

export interface WaySearch {
  readonly model: FaultModel;
  readonly best: () => Shown;
  /** Null: a limit has ended the search. */
  readonly run: (plan: ScenarioPlan, withSecondRuns: boolean) => Shown | Passed | null;
  readonly take: (shown: Shown) => void;
  /** Each makes the plan of another seed that has this violation. */
  readonly otherPlans: readonly (() => ScenarioPlan)[];
}

/** Whether this is a program's Raft under faults. */
export function hasWay({ system, properties }: Scenario, shown: Shown): boolean {
  const isOfRaft = traitsOf(system).isSlow && properties.some(({ hearsMessages }) => hearsMessages === true);
  return isOfRaft && shown.run.plan.stages === undefined && runSize(shown).faults > 0;
}

export function searchWays(search: WaySearch): void {
  const rounds = new Rounds(search);
  // The way of a shallow mistake is found at once. Other seeds cost long runs, so they come only then.
  rounds.run(ROUNDS_WITH_FEW);
  for (const planOf of search.otherPlans) {
    const { untilUs, needsHealing } = wayToViolation(search.best());
    if (rounds.faults > FEW_FAULTS && needsHealing !== true) rounds.try(endingAt(planOf(), untilUs));
  }
  if (rounds.faults > FEW_FAULTS) rounds.run(ROUNDS_WITH_MANY);
}

class Rounds {
  readonly #search: WaySearch;
  readonly #tried = new Set<string>();
  #round = 0;
  /** The shortest way to a message that breaks the same rule as in the best run. It may lead no further. */
  #shortestBreach: Way | null = null;

  constructor(search: WaySearch) {
    this.#search = search;
  }

  get faults(): number {
    return runSize(this.#search.best()).faults;
  }

  /** @param most rounds in a row that remove no fault, while many are left */
  run(most: number): void {
    for (let fruitless = 0; fruitless < (this.faults <= FEW_FAULTS ? ROUNDS_WITH_FEW : most);) {
      const before = this.faults;
      const round = (this.#round += 1);
      const count = Math.min(COUNTS[round % COUNTS.length] ?? 1, before - 1);
      if (count === 0 || !this.try(withLastFaults(this.#wayOf(round), count, round, this.#search.model)))
        return;
      fruitless = this.faults < before ? 0 : fruitless + 1;
    }
  }

  /** @returns false if a limit has ended the search */
  try(plan: ScenarioPlan): boolean {
    const text = JSON.stringify(plan.world);
    if (this.#tried.has(text)) return true;
    this.#tried.add(text);
    // Second runs cost several times as much as the first, and can only finish a run that broke the rule.
    const hasBreach = this.#search.best().finding.breach !== undefined;
    const first = this.#search.run(plan, !hasBreach);
    const mayFinish = hasBreach && first !== null && !isShown(first) && this.#breachIn(first) !== undefined;
    const tried = mayFinish ? this.#search.run(plan, true) : first;
    if (tried === null) return false;
    if (!isShown(tried)) this.#keepIfShorter(plan, tried);
    else if (runSize(tried).faults < this.faults) this.#search.take(tried);
    return true;
  }

  #wayOf(round: number): Way {
    const best = this.#search.best();
    const toViolation = wayToViolation(best);
    const toBreach = { ...toViolation, untilUs: best.finding.breach?.at ?? toViolation.untilUs };
    const way = [this.#shortestBreach ?? toBreach, toBreach, toViolation][round % 3];
    return way !== undefined && strikesOf(way).length > 0 ? way : toViolation;
  }

  /**
   * When the run broke the same rule as the best one. A replica that has lost entries shows that in its
   * votes.
   */
  #breachIn({ course }: Passed): number | undefined {
    const { raftRule } = this.#search.best().finding;
    return course?.breaches.find(
      ({ rule }) => rule === raftRule || (rule === 'older-log' && raftRule === 'lost-entries'),
    )?.atUs;
  }

  #keepIfShorter(plan: ScenarioPlan, held: Passed): void {
    const { course } = held;
    const untilUs = this.#breachIn(held);
    if (course === undefined || untilUs === undefined) return;
    const way = { plan, course, untilUs };
    const shortest = this.#shortestBreach;
    if (shortest === null || strikesOf(way).length <= strikesOf(shortest).length) this.#shortestBreach = way;
  }
}

function wayToViolation(shown: Shown): Way {
  const {
    run: { plan },
    course,
  } = shown;
  const atUs = violationUs(shown);
  return { plan, course, untilUs: atUs ?? plan.world.phases.faultPhaseUs, needsHealing: atUs === null };
}
