/** Loads a scenario by its reference: from the catalogue, which has all built-in ones, or from a file. */
import { columns, wrap } from '../../reports/words/figures.ts';
import { isClientBug } from '../bugs/known-seeds.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { InputError } from '../engine/input/input-error.ts';
import { ScenarioError } from '../engine/input/scenario-error.ts';
import { shownPath } from '../engine/input/shown-path.ts';
import { loadFile, type LoadedScenario } from '../engine/project/load-scenario.ts';
import {
  clientScenarioNames,
  isClientScenario,
  plantedId,
  serveName,
  sourceOf,
  type ScenarioRef,
  type Source,
} from '../engine/project/scenario-ref.ts';
import { splitName } from '../engine/project/variation.ts';

/**
 * Loads the scenarios of a source, in order.
 * @throws InputError SCENARIO_FILE_NOT_FOUND, SCENARIO_FILE_KIND, SCENARIO_FILE_THREW, SCENARIO_FILE_EMPTY
 */
export async function loadSource(source: Source): Promise<LoadedScenario[]> {
  return source.from === 'catalogue' ? loadCatalogue(source.names) : loadFile(source.file);
}

/**
 * Loads the scenario of a reference.
 * @throws InputError as `loadSource`, and SCENARIO_GONE if it is no longer there
 */
export async function loadRef(ref: ScenarioRef): Promise<Scenario> {
  const all = await loadSource(sourceOf(ref));
  const found =
    all.find((s) => s.ref.name === ref.name && s.ref.exportName === ref.exportName) ??
    all.find((s) => s.ref.name === ref.name);
  if (found !== undefined) return ref.bug === undefined ? found.scenario : withBug(found.scenario, ref.bug);
  const where = ref.from === 'catalogue' ? 'the catalogue' : shownPath(ref.file);
  throw new InputError('SCENARIO_GONE', `there is no scenario "${ref.name}" in ${where} any more.`, [
    ref.from === 'catalogue'
      ? 'try: npx stormglass list'
      : 'try: … --scenario FILE, with the file that defines it now',
  ]);
}

/** A bug of the replica cannot be planted in `group()`, and only programs use the public client. */
async function withBug(scenario: Scenario, id: string): Promise<Scenario> {
  if (isClientScenario(scenario.name) !== isClientBug(id)) return scenario;
  if (isClientBug(id))
    return (await import('../bugs/programs/planted-scenario.ts')).plantInClients(scenario.name, id);
  const { plant } = await import('../bugs/bug.ts');
  const { bugNamed } = await import('../bugs/planted-scenario.ts');
  return plant(scenario, bugNamed(id));
}

async function loadCatalogue(names: readonly string[] = []): Promise<LoadedScenario[]> {
  const all = await loadBuiltIn(names.map((name) => splitName(name).base));
  for (const name of new Set(names)) {
    const { base } = splitName(name);
    const original = all.find(({ ref }) => ref.name === base);
    if (original !== undefined && name !== base) all.push(await loadVaried(original, name));
  }
  return all;
}

/** @throws InputError BAD_VARIATION */
async function loadVaried({ ref, scenario }: LoadedScenario, name: string): Promise<LoadedScenario> {
  const { variedScenario } = await import('../catalogue/varied.ts');
  try {
    return { ref: { ...ref, name }, scenario: variedScenario(scenario, splitName(name).variation) };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    throw new InputError('BAD_VARIATION', error.message, wrap(`try: ${error.next}`, columns - 2));
  }
}

async function loadBuiltIn(names: readonly string[]): Promise<LoadedScenario[]> {
  const { catalogue } = await import('../catalogue/index.ts');
  const all = catalogue.map<LoadedScenario>((entry) => ({
    ref: {
      from: 'catalogue',
      name: entry.name,
      file: withinPackage(entry.file),
      exportName: entry.exportName,
    },
    scenario: entry.scenario,
  }));
  // Bun runs no programs.
  if ((names.length === 0 && process.versions['bun'] === undefined) || names.some(isClientScenario))
    all.push(...(await (ofClients ??= loadClientScenarios())));
  if (names.includes(serveName)) all.push(await (serve ??= loadServe()));
  const ids = new Set(names.flatMap((name) => plantedId(name) ?? []));
  return ids.size === 0 ? all : [...all, ...(await loadPlanted([...ids]))];
}

/** Leaves out unknown ids, because a scenario of the user may have such a name. */
async function loadPlanted(ids: readonly string[]): Promise<LoadedScenario[]> {
  const { findBug, ...ofCore } = await import('../bugs/planted-scenario.ts');
  const { plantedScenario } = ids.some(isClientBug)
    ? await import('../bugs/programs/planted-scenario.ts')
    : ofCore;
  // Repros and results store this text. It only names the scenario, so it stays when the file moves.
  const file = 'scenarios/raft/bugs/planted-scenario.js';
  return ids
    .filter((id) => findBug(id) !== undefined || isClientBug(id))
    .map(plantedScenario)
    .map((scenario) => ({
      ref: { from: 'catalogue', name: scenario.name, file, exportName: 'default' },
      scenario,
    }));
}

/** Like a scenario of a module, it is made once in each thread, and keeps its baseline run. */
let serve: Promise<LoadedScenario> | undefined;

async function loadServe(): Promise<LoadedScenario> {
  const { serveScenario } = await import('../backends/serve/scenario.ts');
  // Like that of a planted bug, this stored text is no path.
  const file = 'scenarios/serve/scenario.js';
  return {
    ref: { from: 'catalogue', name: serveName, file, exportName: 'default' },
    scenario: serveScenario(),
  };
}

let ofClients: Promise<LoadedScenario[]> | undefined;

async function loadClientScenarios(): Promise<LoadedScenario[]> {
  const { clientScenario } = await import('../programs/public-client/scenarios.ts');
  const file = 'scenarios/programs/public-client/scenarios.js';
  return clientScenarioNames.map((name) => ({
    ref: { from: 'catalogue', name, file, exportName: 'default' },
    scenario: clientScenario(name),
  }));
}

/** The path of a module within the package, which is the same on every machine. */
function withinPackage(url: string): string {
  const root = new URL('../..', import.meta.url).href;
  return url.startsWith(root) ? url.slice(root.length) : url;
}
