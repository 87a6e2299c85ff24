import { nearest } from '../../../core/text/nearest.ts';
import type { CoverageGoal } from './coverage-goal.ts';
import { ScenarioError } from '../input/scenario-error.ts';

const byName = new Map<string, CoverageGoal>();

/** Lets scenarios name these coverage goals. A system registers its own when its module is loaded. */
export function registerGoals(goals: readonly CoverageGoal[]): void {
  for (const goal of goals) byName.set(goal.name, goal);
}

/**
 * Finds a built-in coverage goal by name.
 * @throws ScenarioError with the nearest names, and the command that lists all
 */
export function goalNamed(scenario: string, name: string): CoverageGoal {
  const found = byName.get(name);
  if (found === undefined) {
    const near = nearest(name, [...byName.keys()]).map((one) => `'${one}'`);
    throw new ScenarioError(
      `scenario "${scenario}": there is no coverage goal "${name}".`,
      `${near.length === 0 ? '' : `Write ${near.join(' or ')}. `}See all with: npx stormglass list --all`,
    );
  }
  return found;
}
