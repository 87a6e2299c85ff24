/** Adds the bugs of the public client to those of the core, whose folder may not import programs. */
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Scenario } from '../../engine/author/scenario.ts';
import { plantedPrefix } from '../../engine/project/scenario-ref.ts';
import { scenarioWithClients, clientScenario } from '../../programs/public-client/scenarios.ts';
import { plantedScenario as plantedInCore } from '../planted-scenario.ts';
import { findClientBug, clientBugs } from './all.ts';
import { ofClient } from './known-seeds.ts';
import { clientProperties } from '../../../properties/programs/client/index.ts';
import type { LayerBugs } from '../../layer.ts';

/** The scenario of the public client with this name, whose clients have the bug with this id. */
export function plantInClients(name: string, id: string): Scenario {
  const run = fileURLToPath(new URL(`./main${extname(import.meta.url)}`, import.meta.url));
  return scenarioWithClients(name, { run, env: { PLANTED_BUG: id } });
}

/**
 * The scenario `planted/ID`: the built-in Raft or its client with a planted bug, under faults that are known
 * to show it. Some bugs need a few hundred seeds. `stormglass list --all` prints the ids.
 * @throws ScenarioError if there is no such bug
 */
export function plantedScenario(id: string): Scenario {
  const bug = findClientBug(id);
  if (bug === undefined) return plantedInCore(id);
  const [, , name] = ofClient.find(([, known]) => known === id)!;
  return { ...plantInClients(name, id), name: plantedPrefix + id, summary: bug.mistake };
}

export const bugsOfClient: LayerBugs = {
  all: clientBugs,
  properties: clientProperties,
  scenario: (name, bug) => (bug === undefined ? clientScenario(name) : plantInClients(name, bug)),
  planted: plantedScenario,
};
