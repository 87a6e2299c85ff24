/** Each planted bug is a scenario of its own, so every command takes it by name. */
import { nearest } from '../../../core/text/nearest.ts';
import type { Scenario } from '../../engine/author/scenario.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { plantedPrefix } from '../../engine/project/scenario-ref.ts';
import { bugs } from './all.ts';
import { plant, type PlantedBug } from './bug.ts';
import { catalogued } from './catch.ts';

export const isPlanted = (id: string): boolean => bugs.some((bug) => bug.id === id);

function adviceFor(id: string): string {
  const ids = bugs.map((bug) => bug.id);
  const near = nearest(id, ids, 3);
  return near.length === 0 ? 'all: npx stormglass list --all' : `nearest: ${near.join(', ')}`;
}

/** For commands. @throws InputError UNKNOWN_BUG */
export function bugNamed(id: string): PlantedBug {
  const bug = bugs.find((one) => one.id === id);
  if (bug === undefined)
    throw new InputError('UNKNOWN_BUG', `there is no planted bug "${id}".`, [adviceFor(id)]);
  return bug;
}

/**
 * The scenario `planted/ID`: the built-in Raft with a planted bug, under the faults that are most likely to
 * show it. `stormglass list --all` prints the ids.
 * @throws ScenarioError if there is no such bug
 */
export function plantedScenario(id: string): Scenario {
  if (!isPlanted(id)) throw new ScenarioError(`there is no planted bug "${id}".`, adviceFor(id));
  const bug = bugNamed(id);
  const [likeliest = ''] = bug.scenarios;
  return { ...plant(catalogued(likeliest), bug), name: plantedPrefix + id, summary: bug.mistake };
}
