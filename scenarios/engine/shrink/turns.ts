/**
 * Decides which step of shrinking goes next, and when to stop.
 *
 * Nobody knows in advance which step will work. A bug of a lock loses most of its operations at once, while
 * a bug of elections passes whenever one is removed. So the steps take turns. The next is the one that has
 * wasted the least work, counting the run that it is about to make. A step with short runs thus makes many
 * of them before a step with long runs makes one, and a step that has gained goes on.
 */
import { least } from 'd3-array';
import { isSmall, runSize } from './run-size.ts';
import type { Search } from './search.ts';
import type { Step } from './step.ts';

/** What one step has done so far. */
class Account {
  readonly step: Step;
  /** Its work since its last gain. The gains of other steps forgive a part of it. */
  wasted = 0;
  gains = 0;
  turns: number;
  /** How often it has proposed all its plans since the last gain of any step. */
  effort = 0;
  /** It has nothing more to propose for the present run. */
  isDone = false;
  /** The work of its latest run. Undefined: as much as the present run. */
  runCost: number | undefined;

  constructor(step: Step, turns = 0) {
    this.step = step;
    this.turns = turns;
  }
}

/** A search makes at most so many attempts. */
const ATTEMPTS = 4;

/**
 * Lets the steps take turns until they gain no more, or a limit ends the search. An early gain may lead to a
 * large run that needs one lucky timing. So if the result is not small, the search starts over.
 */
export function takeTurns(search: Search, steps: readonly Step[]): void {
  let accounts = steps.map((step) => new Account(step));
  for (let attempt = 1; ; attempt += 1) {
    untilNothingGains(search, accounts);
    if (attempt === ATTEMPTS || !search.canStartOver || isSmall(runSize(search.result.shown))) break;
    search.startOver();
    accounts = accounts.map(({ step, turns }) => new Account(step, turns));
  }
  search.returnToSmallest();
}

function untilNothingGains(search: Search, accounts: readonly Account[]): void {
  const debtOf = ({ step: { weight = 1 }, wasted, gains, runCost = search.runCost }: Account): number =>
    (wasted + Math.min(runCost, search.runCost)) / (weight * (1 + Math.min(gains, 2)));
  while (!search.isOver) {
    // However little the last turns have gained, each step must have had a whole turn since the last gain.
    const hasPatience = search.hasPatience();
    const waiting = accounts.filter(({ isDone, effort }) => !isDone && (effort === 0 || hasPatience));
    const next = least(waiting, debtOf);
    if (next === undefined) return;
    const { best, runCost } = search;
    const hasGained = takeTurn(search, next);
    if (search.best === best) continue;
    for (const account of accounts) account.isDone = false;
    if (!hasGained) continue;
    for (const account of accounts) {
      account.wasted *= Math.min(1, search.runCost / runCost) / 2;
      account.effort = 0;
    }
  }
}

/** With more effort than this, a step that makes no run has nothing left. Before, it may need more seeds. */
const EFFORT_OF_ALL_PLANS = 2;

/** @returns whether the step has gained */
function takeTurn(search: Search, account: Account): boolean {
  const { step, effort, turns } = account;
  // A step proposes its first plans again in each turn, so the turns grow.
  const outcome = search.giveTurn(step, { number: turns, effort, work: account.wasted / 2 });
  account.turns += 1;
  account.runCost = outcome.runCost ?? account.runCost;
  if (outcome.hasGained) account.gains += 1;
  account.wasted = outcome.wasted + (outcome.hasGained ? 0 : account.wasted);
  if (!outcome.wasCut) account.effort += 1;
  account.isDone = outcome.runCost === undefined && effort >= EFFORT_OF_ALL_PLANS;
  return outcome.hasGained;
}
