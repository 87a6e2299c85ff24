/**
 * Loads `stormglass.config.js`, `.mjs`, `.ts` …: where scenarios are, where repros go, how many workers run.
 */
import { globSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { narrowedPatterns } from './braces.ts';
import type { StormglassConfig } from './config-schema.ts';
import { InputError } from '../input/input-error.ts';
import { importFile } from './load-scenario.ts';
import { configIn } from './project-folder.ts';
import { takeConsole } from '../run/console-lines.ts';
import { printAsText } from '../run/print-as-text.ts';
import { shownPath } from '../input/shown-path.ts';

/** The start of a pattern that excludes files. `!(a|b)` is an ordinary pattern. */
const EXCLUDES = /^!(?!\()/;

/** A configuration with its patterns resolved to files. */
export interface LoadedConfig {
  /** Scenario files as absolute paths. */
  readonly files: readonly string[];
  /** Whether the files are those in the usual place, because no pattern is configured. */
  readonly isUsualPlace?: true;
  readonly config: StormglassConfig;
}

/**
 * Loads the configuration of a folder, or an empty one if there is no file.
 * @throws InputError BAD_CONFIG, CONFIG_FILE_THREW; NO_SCENARIO_FILES if one of the patterns matches no file
 */
export async function loadConfig(folder: string): Promise<LoadedConfig> {
  const file = configIn(folder);
  if (file === undefined) return withUsualFiles(folder, {});
  // Standard output is for reports, and a package such as dotenv prints when it is loaded.
  const giveBack = takeConsole((lines) => printAsText(lines, 'stderr'));
  const exports = await importFile(file, 'CONFIG_FILE', 'configuration file').finally(giveBack);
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
  const { scenarios } = result.data;
  if (scenarios === undefined) return withUsualFiles(folder, result.data);
  return { files: await scenarioFiles(file, scenarios), config: result.data };
}

function withUsualFiles(folder: string, config: StormglassConfig): LoadedConfig {
  const names = globSync('stormglass/*.scenario.{js,mjs,cjs,jsx,ts,mts,cts,tsx}', { cwd: folder });
  const files = names.sort().map((name) => realpathSync(join(folder, name)));
  return { files: [...new Set(files)], isUsualPlace: true, config };
}

/** A pattern that matches nothing is a mistake, and the scenarios that it should name would not be tested. */
async function scenarioFiles(configFile: string, given: string | readonly string[]): Promise<string[]> {
  const { filesMatching } = await import('./glob.ts');
  const refused = (pattern: string, problem: string): InputError =>
    new InputError('NO_SCENARIO_FILES', `the pattern "${pattern}" of ${shownPath(configFile)} ${problem}.`, [
      'try: correct or remove it. It starts at the folder of the configuration, as in scenarios/**/*.js',
    ]);
  const filesOf = (pattern: string): string[] => {
    const glob = pattern.replace(EXCLUDES, '');
    const files = filesMatching(dirname(configFile), glob);
    if (files.length === 0) throw refused(pattern, 'matches no file');
    const idle = narrowedPatterns(glob).find((one) => filesMatching(dirname(configFile), one).length === 0);
    if (idle !== undefined) throw refused(pattern, `includes "${idle}", which matches no file`);
    // Symbolic links can give one file several names.
    return files.map((file) => realpathSync(file));
  };
  const patterns = [given].flat();
  const including = patterns.filter((pattern) => !EXCLUDES.test(pattern));
  const excluded = new Set(patterns.filter((pattern) => EXCLUDES.test(pattern)).flatMap(filesOf));
  if (including.length === 0)
    throw refused(patterns.join(', '), 'only excludes files, and no other pattern includes any');
  const files = including.flatMap((pattern) => {
    const kept = filesOf(pattern).filter((file) => !excluded.has(file));
    if (kept.length === 0) throw refused(pattern, 'matches only files that a pattern with "!" excludes');
    return kept;
  });
  return [...new Set(files)];
}
