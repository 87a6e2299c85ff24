/**
 * Finds the scenarios for a command: by name, in a file, in the configuration's files, or in the catalogue.
 */
import { resolve } from 'node:path';
import { describeSources } from '../engine/campaign/describe-sources.ts';
import type { LoadedConfig } from '../engine/project/config.ts';
import type { AcquireWorker } from '../engine/campaign/worker-thread.ts';
import { InputError } from '../engine/input/input-error.ts';
import { nearest } from '../../core/text/nearest.ts';
import type { ScenarioDescription, Source } from '../engine/project/scenario-ref.ts';
import { scenariosOfLayers } from '../layer.ts';

/**
 * With `--scenario FILE`, only that file counts; else the project's files; else the catalogue.
 * Names that are not found there are looked up in the catalogue.
 * @throws InputError UNKNOWN_SCENARIO, SCENARIO_TWICE, and errors of loading a file
 */
export async function selectScenarios(
  names: readonly string[],
  file: string | undefined,
  config: LoadedConfig,
  acquire: AcquireWorker,
  watchdogMs: number,
): Promise<readonly ScenarioDescription[]> {
  // Without a configuration, a name of the catalogue needs none of the project's files.
  if (file === undefined && config.isUsualPlace === true && config.files.length > 0 && names.length > 0) {
    const builtIn = await describeSources([{ from: 'catalogue', names }], acquire, watchdogMs);
    if (hasAll(builtIn, names)) return pick(names, builtIn);
  }
  const own = userSources(file, config);
  const sources: Source[] =
    own.length > 0 && names.length === 0 ? own : [...own, { from: 'catalogue', names }];
  const known = await describeSources(sources, acquire, watchdogMs);
  if (hasAll(known, names)) return pick(names, known);
  // Only the advice for an unknown name needs the planted bugs.
  const { plantedNames } = await import('../bugs/planted-scenario.ts');
  return pick(names, known, plantedNames());
}

function hasAll(known: readonly ScenarioDescription[], names: readonly string[]): boolean {
  return names.every((name) => known.some((scenario) => scenario.name === name));
}

/** @param file the value of `--scenario` */
export function userSources(file: string | undefined, config: LoadedConfig): Source[] {
  const files = file === undefined ? config.files : [resolve(file)];
  return files.map((path) => ({ from: 'file', file: path }));
}

/**
 * The scenario, with the texts of `--ignore` and of the configuration.
 * @throws InputError BAD_IGNORE
 */
export function withIgnored(
  scenario: ScenarioDescription,
  given: readonly string[] = [],
  { config }: LoadedConfig,
): ScenarioDescription {
  const ignore = [...(config.ignore ?? []), ...given];
  if (ignore.some((text) => text.trim() === '')) {
    throw new InputError('BAD_IGNORE', 'an empty text would ignore every finding.', [
      "try: … --ignore 'was charged twice', with a part of the message or the name of the property",
    ]);
  }
  return ignore.length === 0 ? scenario : { ...scenario, ref: { ...scenario.ref, ignore } };
}

/**
 * Returns the scenarios with these names, in this order; all without names. A user's scenario takes
 * precedence over one of the catalogue.
 * @param unlisted further names that an error may suggest
 */
export function pick(
  names: readonly string[],
  known: readonly ScenarioDescription[],
  unlisted: readonly string[] = [],
): readonly ScenarioDescription[] {
  const twice = known.find((a, i) =>
    known.some((b, j) => j < i && a.name === b.name && a.ref.from === b.ref.from),
  );
  if (twice !== undefined) {
    throw new InputError('SCENARIO_TWICE', `two scenarios are called "${twice.name}".`, [
      'try: give each scenario a unique name',
    ]);
  }
  if (names.length === 0) return known;
  const all = [...[...known, ...scenariosOfLayers()].map((scenario) => scenario.name), ...unlisted];
  return [...new Set(names)].map(
    (name) => known.find((scenario) => scenario.name === name) ?? unknown(name, all),
  );
}

function unknown(name: string, all: readonly string[]): never {
  const near = nearest(name, [...new Set(all)]);
  throw new InputError('UNKNOWN_SCENARIO', `there is no scenario "${name}".`, [
    near.length === 0
      ? 'all: npx stormglass list'
      : `nearest: ${near.join(', ')}        all: npx stormglass list`,
  ]);
}
