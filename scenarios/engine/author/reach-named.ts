import { nearest } from '../../../core/text/nearest.ts';
import type { Reach } from './reach.ts';
import { ScenarioError } from '../input/scenario-error.ts';

const byName = new Map<string, Reach>();

/** Lets scenarios name these reaches. A system registers its own when its module is loaded. */
export function registerReaches(reaches: readonly Reach[]): void {
  for (const reach of reaches) byName.set(reach.name, reach);
}

/**
 * Finds a registered reach by name.
 * @throws ScenarioError with the nearest names, and the command that lists all
 */
export function reachNamed(scenario: string, name: string): Reach {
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
