/** The folder that `init app` writes. It replaces only files that it wrote, and that nobody has changed. */
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { scenarioFile } from '../../backends/init-app/app-files.ts';
import { configNames } from '../../engine/project/config-names.ts';
import { configuration, filesExist, isTaken, lineAbout, write, type Template } from '../init/init-files.ts';

export class AppFolder {
  /** The name of the project's own configuration. */
  readonly configured: string | undefined;
  readonly #folder: string;
  readonly #configuration: Template;

  /** @throws InputError FILES_EXIST if the scenario is the user's, or one of these files is without it */
  constructor(folder: string, first: readonly Template[]) {
    this.#folder = folder;
    this.#configuration = configuration(`${folder}/*.scenario.mjs`);
    const name = configNames.find((one) => existsSync(one));
    this.configured = name && textOf(name) !== this.#configuration.text ? name : undefined;
    const scenario = `${folder}/${scenarioFile}`;
    if (isUnchanged(scenario)) return;
    const there = first.map(({ path }) => `${folder}/${path}`).filter(isUsers);
    if (there.length > 0) throw filesExist('app', there);
  }

  /** @returns a line about each file. @throws InputError OUT_NOT_WRITABLE */
  write(templates: readonly Template[]): string[] {
    const folder = this.#folder;
    const files = templates.map(({ path, about, text }) => ({
      path: `${folder}/${path}`,
      about,
      text: text + markOf(path, text),
    }));
    const isFolder = existsSync(folder) && statSync(folder).isDirectory();
    const present = isFolder ? readdirSync(folder).map((name) => `${folder}/${name}`) : [];
    const usersCode = present.filter((path) => /\.[cm]?[jt]s$/.test(path) && isUsers(path)).map(textOf);
    for (const path of present.filter(isUnchanged)) {
      const next = files.find((file) => file.path === path);
      // The user's copy of the scenario may need a file that the new one does not.
      const stays = next
        ? next.text === textOf(path)
        : usersCode.some((text) => text.includes(basename(path)));
      if (!stays) rmSync(path);
    }
    const all = [...files, ...(this.configured === undefined ? [this.#configuration] : [])];
    write(
      folder,
      all.filter(({ path }) => !isTaken(path)),
    );
    return all.map((file) =>
      lineAbout(textOf(file.path) === file.text ? file : { ...file, about: 'is yours, and stays as it is' }),
    );
  }
}

/** The last line of each file. A copy under another name is the user's. */
function markOf(path: string, text: string): string {
  const name = basename(path);
  const hash = createHash('sha256').update(`${name}\n${text}`).digest('hex').slice(0, 8);
  return `\n${name.endsWith('js') ? '//' : '#'} "init app" may replace this file until you change it (${hash}).\n`;
}

function isUnchanged(path: string): boolean {
  const text = textOf(path);
  const own = text.slice(0, -markOf(path, '').length);
  return text === own + markOf(path, own);
}

function isUsers(path: string): boolean {
  return isTaken(path) && !isUnchanged(path);
}

/** Empty for a link or a folder. Git may have changed the line ends. */
function textOf(path: string): string {
  return isTaken(path) && lstatSync(path).isFile() ? readFileSync(path, 'utf8').replaceAll('\r\n', '\n') : '';
}
