/**
 * Loads the scenarios of a user's file, which `--scenario` or `stormglass.config` names. It runs inside
 * workers, so that a file that never finishes loading can be stopped.
 */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { extname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { conflictLine } from '../../../core/text/merge-conflict.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import type { Scenario } from '../author/scenario.ts';
import { asksForSpeed } from '../author/vary.ts';
import { InputError } from '../input/input-error.ts';
import { shownPath } from '../input/shown-path.ts';
import { noteEnvironment, watchEnvironment } from '../secrets/environment.ts';
import { refuseOtherVersion } from './other-version.ts';
import { notePublic } from '../secrets/parts.ts';
import { noteOwnFiles } from './own-secrets.ts';
import type { ScenarioDescription, ScenarioDetails, ScenarioRef } from './scenario-ref.ts';
import { traitsOf } from '../author/system-kind.ts';

/** Reports name this as a reason why a property such as `progress` was skipped. */
const NO_EXTREME_OPTIONS = 'no-extreme-options';

const endings = ['.js', '.mjs', '.cjs', '.ts', '.mts', '.cts'];

export interface LoadedScenario {
  readonly ref: ScenarioRef;
  readonly scenario: Scenario;
}

/** Describes a scenario without running it. */
export function describeScenario(scenario: Scenario): Omit<ScenarioDescription, 'ref'> {
  const { name, summary, minSeeds, properties, faults, progressBoundUs } = scenario;
  const { goals } = scenario;
  const { mixed, extraFaults = [] } = scenario;
  const added = extraFaults.filter((fault) => !faults.includes(fault)).map(({ id }) => id);
  const optional = [...(mixed?.optional ?? []), ...added];
  const drawsOptions = scenario.spec?.vary === true && scenario.system.knobs !== undefined;
  return {
    name,
    summary,
    minSeeds,
    properties: properties.map(({ id }) => id),
    assumptions: properties
      .map(({ id, assumes }) => ({
        property: id,
        assumes: asksForSpeed(id) && drawsOptions ? [...assumes, NO_EXTREME_OPTIONS] : [...assumes],
      }))
      .filter(({ assumes }) => assumes.length > 0),
    families: properties.flatMap(({ id, family }) =>
      family === undefined ? [] : [{ property: id, family }],
    ),
    faults: [...new Set(faults.map(({ id }) => id))],
    ...(optional.length > 0 && { optionalFaults: optional }),
    ...(scenario.layout !== undefined && { layout: scenario.layout }),
    goals: goals.map(({ name, sentence }) => ({ name, sentence })),
    progressBoundUs: properties.some(({ id }) => id === 'progress') ? progressBoundUs : null,
    details: detailsOf(scenario),
    traits: traitsOf(scenario.system),
    ...(scenario.system.folders !== undefined && { folders: scenario.system.folders }),
  };
}

function detailsOf({
  nodes,
  clients,
  spec,
  properties,
  faults,
  extraFaults = [],
}: Scenario): ScenarioDetails {
  return {
    ...(spec?.vary === true && { addedFaults: extraFaults.map(({ id }) => id) }),
    nodes,
    clients,
    durationMs: spec?.durationMs,
    properties: properties.map(({ id, sentence }) => ({ name: id, sentence })),
    faults: faults.map(({ id, sentence = '' }) => ({ name: id, sentence })),
  };
}

/**
 * @throws InputError SCENARIO_FILE_NOT_FOUND, SCENARIO_FILE_KIND, SCENARIO_FILE_THREW, SCENARIO_FILE_EMPTY
 */
export async function loadFile(file: string): Promise<LoadedScenario[]> {
  refuseOtherVersion(file);
  const exports = await importFile(file, 'SCENARIO_FILE', 'scenario file');
  noteOwnFiles(file);
  const loaded: LoadedScenario[] = [];
  // For CommonJS in TypeScript, `default` exists but is not enumerable.
  for (const [exportName, value] of Object.entries({ ...exports, default: exports['default'] })) {
    if (!isScenario(value) || loaded.some((s) => s.scenario === value)) continue;
    notePublic(value.name);
    loaded.push({ ref: { from: 'file', name: value.name, file, exportName }, scenario: value });
  }
  if (loaded.length === 0) {
    throw new InputError('SCENARIO_FILE_EMPTY', `${shownPath(file)} exports no scenario.`, [
      "try: export default scenario({ name: '…', nodes: 3, … }) in it",
    ]);
  }
  return loaded;
}

function isScenario(value: unknown): value is Scenario {
  if (typeof value !== 'object' || value === null) return false;
  const { name, plan, system, properties } = value as Partial<Scenario>;
  return (
    typeof name === 'string' &&
    typeof plan === 'function' &&
    system !== undefined &&
    Array.isArray(properties)
  );
}

/**
 * Imports a user's JavaScript or TypeScript file.
 * @param code prefix of the error codes: `SCENARIO_FILE`
 * @throws InputError `…_NOT_FOUND`, `…_KIND`, `…_THREW`
 */
export async function importFile(
  file: string,
  code: string,
  what: string,
): Promise<{ [name: string]: unknown }> {
  if (!existsSync(file) || !statSync(file).isFile()) {
    throw new InputError(`${code}_NOT_FOUND`, `there is no ${what} ${shownPath(file)}.`, [
      'try: check the path; it is relative to the folder in which the command runs',
    ]);
  }
  if (!endings.includes(extname(file))) {
    throw new InputError(`${code}_KIND`, `a ${what} ends in ${endings.join(', ')}; got ${shownPath(file)}.`, [
      'try: a file with one of these endings',
    ]);
  }
  // It brings the whole loader of programs, which the main thread needs for nothing else.
  const compiler = extname(file).endsWith('ts') ? await import('./import-typescript.ts') : null;
  watchEnvironment();
  try {
    return (await (compiler?.importTypeScript(file) ?? import(pathToFileURL(file).href))) as {
      [name: string]: unknown;
    };
  } catch (error) {
    // Not a mistake in the file.
    if ((error as { code?: unknown } | null)?.code === 'CANNOT_RUN') throw error;
    if (error instanceof Error && 'code' in error && error.code === 'BAD_SCENARIO') {
      const next = 'next' in error ? String(error.next) : 'see the scenario';
      throw new InputError(
        'BAD_SCENARIO',
        `${shownPath(file)}: ${error.message}`,
        [`try: ${next}`],
        error.stack,
      );
    }
    const conflict = conflictLine(readFileSync(file, 'utf8'));
    if (conflict !== null)
      throw new InputError(
        `${code}_THREW`,
        `${shownPath(file)}:${conflict}: the file has a merge conflict.`,
        ['try: resolve it'],
      );
    const text = error instanceof Error ? error.message : String(error);
    const firstLine = (text.split('\n')[0] ?? '').trim().replace(/\.$/, '');
    const stack = error instanceof Error ? (error.stack ?? '') : '';
    throw new InputError(
      `${code}_THREW`,
      `${shownPath(file)} threw an error while it was loaded: ${firstLine}${placeIn(file, `${text}\n${stack}`)}.`,
      [`try: ${nextStep(text)}`],
      error instanceof Error ? (error.stack ?? text) : text,
    );
  } finally {
    // Only now, because the file may have loaded further variables.
    noteEnvironment();
  }
}

/** Advice for an error of loading. Node's own message often only says that something was not found. */
function nextStep(text: string): string {
  if (/Cannot use import statement outside a module|Unexpected token 'export'/.test(text)) {
    return 'rename it to .mjs: its package.json declares .js files as CommonJS';
  }
  if (/Cannot find (package|module) 'stormglass'/.test(text)) {
    return 'install stormglass in the project of that file, or use a .ts file, which does not need it installed';
  }
  return 'fix the file; --debug prints the stack trace';
}

/** Line and column in the file, if the error contains them: ` (line 3, column 7)`. */
function placeIn(file: string, text: string): string {
  for (const name of [file, slashed(file), pathToFileURL(file).href]) {
    const from = text.indexOf(`${name}:`);
    const [, line, column] = from < 0 ? [] : (/^:(\d+):(\d+)/.exec(text.slice(from + name.length)) ?? []);
    if (line !== undefined && column !== undefined) return ` (line ${line}, column ${column})`;
  }
  return '';
}
