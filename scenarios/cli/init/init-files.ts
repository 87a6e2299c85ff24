/** Writes the files of `stormglass init`, and never replaces one. */
import { existsSync, lstatSync, mkdirSync, writeFileSync } from 'node:fs';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { configNames } from '../../engine/project/config-names.ts';

export interface Template {
  readonly path: string;
  readonly about: string;
  readonly text: string;
}

/** @throws InputError BAD_FOLDER */
export function checkedFolder(given: string): string {
  const folder = slashed(given);
  if (/^[\w.-]+(\/[\w.-]+)*$/.test(folder) && !folder.split('/').includes('..')) return folder;
  throw new InputError('BAD_FOLDER', `--dir takes a folder inside the current one; got "${folder}".`, [
    'try: npx stormglass init --dir stormglass',
  ]);
}

/**
 * Writes all files or none, and a configuration unless the project has one.
 * @param scenarios the pattern of the scenarios in the folder
 * @returns a line about each file, and the name of the project's own configuration
 * @throws InputError FILES_EXIST, OUT_NOT_WRITABLE
 */
export function writeNew(
  kind: string,
  folder: string,
  templates: readonly Template[],
  scenarios: string,
): { readonly written: readonly string[]; readonly configured: string | undefined } {
  const configured = configNames.find((name) => existsSync(name));
  const files = [
    ...templates.map((file) => ({ ...file, path: `${folder}/${file.path}` })),
    ...(configured === undefined ? [configuration(`${folder}/${scenarios}`)] : []),
  ];
  const there = files.map(({ path }) => path).filter(isTaken);
  if (there.length > 0) throw filesExist(kind, there);
  write(folder, files);
  return { written: files.map(lineAbout), configured };
}

export function filesExist(kind: string, paths: readonly string[]): InputError {
  const are = paths.length === 1 ? 'is' : 'are';
  return new InputError('FILES_EXIST', `${paths.join(', ')} ${are} there already; no file was written.`, [
    `try: npx stormglass init ${kind} --dir another-folder`,
  ]);
}

export function lineAbout({ path, about }: Template): string {
  return `${path.padEnd(36)} ${about}`;
}

/** Also by a link that leads nowhere. */
export function isTaken(path: string): boolean {
  try {
    return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return false;
  }
}

export function configuration(scenarios: string): Template {
  return {
    path: 'stormglass.config.mjs',
    about: 'tells the command line where the scenarios are',
    text: `// The scenarios for \`npx stormglass run\` and \`list\`, and the folder for repros of failing seeds.
export default { scenarios: '${scenarios}', out: 'stormglass-out' };
`,
  };
}

export function write(folder: string, files: readonly Template[]): void {
  try {
    mkdirSync(folder, { recursive: true });
    // `wx`: never overwrite a file that appeared after the check above.
    for (const { path, text } of files) writeFileSync(path, text, { flag: 'wx' });
  } catch (error) {
    throw new InputError(
      'OUT_NOT_WRITABLE',
      `files could not be written to ${folder} (${(error as NodeJS.ErrnoException).code}).`,
      ['check the permissions of that folder'],
    );
  }
}
