/** Each planted bug is a scenario of its own, so every command takes it by name. */
import { nearest } from '../../core/text/nearest.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { InputError } from '../engine/input/input-error.ts';
import { ScenarioError } from '../engine/input/scenario-error.ts';
import { plantedPrefix } from '../engine/project/scenario-ref.ts';
import { bugs } from './all.ts';
import { plant, type PlantedBug } from './bug.ts';
import { catalogued } from './catch.ts';
import { knownSeedOf } from './known-seeds.ts';
import { layers } from '../layer.ts';

export const findBug = (id: string): PlantedBug | undefined => bugs.find((bug) => bug.id === id);

function adviceFor(id: string): string {
  const near = nearest(
    id,
    [...bugs.map((one) => one.id), ...layers.flatMap((layer) => layer.bugs?.ids ?? [])],
    3,
  );
  return near.length === 0 ? 'all: npx stormglass list --all' : `nearest: ${near.join(', ')}`;
}

/** For commands. @throws InputError UNKNOWN_BUG */
export function bugNamed(id: string): PlantedBug {
  const bug = findBug(id);
  if (bug !== undefined) return bug;
  throw new InputError('UNKNOWN_BUG', `there is no planted bug "${id}".`, [adviceFor(id)]);
}

export const plantedNames = (): readonly string[] =>
  [...bugs.map((one) => one.id), ...layers.flatMap((layer) => layer.bugs?.ids ?? [])].map(
    (id) => plantedPrefix + id,
  );

/** The scenario of the catalogue that is known to show the bug, with the bug, and with its own name. */
export function plantWhereKnown(bug: PlantedBug): Scenario {
  return plant(catalogued(knownSeedOf(bug.id).scenario, bug), bug);
}

/**
 * The scenario `planted/ID`: the built-in Raft with a planted bug, under faults that are known to show it.
 * Some bugs need a few hundred seeds. `stormglass list --all` prints the ids.
 * @throws ScenarioError if there is no such bug
 */
export function plantedScenario(id: string): Scenario {
  const bug = findBug(id);
  if (bug === undefined) throw new ScenarioError(`there is no planted bug "${id}".`, adviceFor(id));
  return { ...plantWhereKnown(bug), name: plantedPrefix + id, summary: bug.mistake };
}
