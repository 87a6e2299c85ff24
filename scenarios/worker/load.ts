/** Loads a scenario by its reference: from the catalogue, which has all built-in ones, or from a file. */
import { columns, wrap } from '../../reports/words/figures.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import { InputError } from '../engine/input/input-error.ts';
import { ScenarioError } from '../engine/input/scenario-error.ts';
import { shownPath } from '../engine/input/shown-path.ts';
import { loadFile, type LoadedScenario } from '../engine/project/load-scenario.ts';
import { plantedId, sourceOf, type ScenarioRef, type Source } from '../engine/project/scenario-ref.ts';
import { splitName } from '../engine/project/variation.ts';
import { bugsWith, scenarioOfLayer, scenariosOfLayers, type BuiltInScenario } from '../layer.ts';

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

/** A bug can be planted only in the scenarios of its own layer. */
async function withBug(scenario: Scenario, id: string): Promise<Scenario> {
  const ofLayer = bugsWith(id);
  if (ofLayer !== undefined)
    return scenarioOfLayer(scenario.name)?.isDefault
      ? (await ofLayer.load()).scenario(scenario.name, id)
      : scenario;
  if (scenarioOfLayer(scenario.name) !== undefined) return scenario;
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
  const isAsked = ({ name, isDefault }: BuiltInScenario): boolean =>
    names.includes(name) ||
    (isDefault && (names.length === 0 || names.some((one) => scenarioOfLayer(one)?.isDefault)));
  for (const one of scenariosOfLayers().filter(isAsked))
    all.push(builtIn(await made.getOrInsertComputed(one, () => one.load()), one.file));
  for (const id of new Set(names.flatMap((name) => plantedId(name) ?? [])))
    all.push(...(await loadPlanted(id)));
  return all;
}

/** Like a scenario of a module, each is made once in a thread, and keeps what it has learnt. */
const made = new Map<BuiltInScenario, Promise<Scenario>>();

/** Leaves out an unknown id, because a scenario of the user may have such a name. */
async function loadPlanted(id: string): Promise<LoadedScenario[]> {
  // Repros and results store this text. It only names the scenario, so it stays when the file moves.
  const file = 'scenarios/raft/bugs/planted-scenario.js';
  const ofLayer = await bugsWith(id)?.load();
  if (ofLayer !== undefined) return [builtIn(ofLayer.planted(id), file)];
  const { findBug, plantedScenario } = await import('../bugs/planted-scenario.ts');
  return findBug(id) === undefined ? [] : [builtIn(plantedScenario(id), file)];
}

function builtIn(scenario: Scenario, file: string): LoadedScenario {
  return { ref: { from: 'catalogue', name: scenario.name, file, exportName: 'default' }, scenario };
}

/** The path of a module within the package, which is the same on every machine. */
function withinPackage(url: string): string {
  const root = new URL('../..', import.meta.url).href;
  return url.startsWith(root) ? url.slice(root.length) : url;
}
