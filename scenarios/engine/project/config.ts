/**
 * Loads `stormglass.config.js`, `.mjs`, `.ts` …: where scenarios are, where repros go, how many workers run.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { configNames } from './config-names.ts';
import type { StormglassConfig } from './config-schema.ts';
import { filesMatching } from './glob.ts';
import { InputError } from '../input/input-error.ts';
import { importFile } from './load-scenario.ts';
import { shownPath } from '../input/shown-path.ts';

/** A configuration with its patterns resolved to files. */
export interface LoadedConfig {
  /** Scenario files as absolute paths; empty if there are no patterns. */
  readonly files: readonly string[];
  readonly config: StormglassConfig;
}

/**
 * Loads the configuration of a folder, or an empty one if there is no file.
 * @throws InputError BAD_CONFIG, CONFIG_FILE_THREW; NO_SCENARIO_FILES if no file matches the patterns
 */
export async function loadConfig(folder: string): Promise<LoadedConfig> {
  const file = configNames.map((name) => join(folder, name)).find((path) => existsSync(path));
  if (file === undefined) return { files: [], config: {} };
  const exports = await importFile(file, 'CONFIG_FILE', 'configuration file');
  const { configSchema } = await import('./config-schema.ts');
  const result = configSchema.safeParse(exports['default']);
  if (!result.success) {
    const [issue] = result.error.issues;
    const where =
      issue === undefined || issue.path.length === 0 ? 'its default export' : issue.path.join('.');
    throw new InputError(
      'BAD_CONFIG',
      `${shownPath(file)}: ${where}: ${issue?.message ?? 'not understood'}.`,
      ["try: export default { scenarios: 'scenarios/**/*.js', out: 'stormglass-out', workers: 2 }"],
    );
  }
  const patterns = [result.data.scenarios ?? []].flat();
  const files = [...new Set(patterns.flatMap((pattern) => filesMatching(folder, pattern)))];
  if (patterns.length > 0 && files.length === 0) {
    throw new InputError(
      'NO_SCENARIO_FILES',
      `no file matches ${patterns.join(', ')} of ${shownPath(file)}.`,
      ['try: patterns relative to the folder of the configuration: scenarios/**/*.js'],
    );
  }
  return { files, config: result.data };
}
