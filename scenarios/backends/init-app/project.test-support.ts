/** Projects in temporary folders. */
import type { App } from './app.ts';
import { firstGuess, makeApp } from './make-app.ts';
import { Project } from '../../programs/project/project.ts';
import { readProject, type Choices } from './read-app.ts';
import { packageWith as folderWith, type Files } from '../../../dev/build/folders.ts';

export { folderWith, type Files };

export function appIn(folder: string, choices?: Choices): App {
  const reading = readProject(new Project(folder), 'stormglass', choices);
  return makeApp(reading, firstGuess(reading));
}

export function appOf(files: Files, manifest?: object): App {
  return appIn(folderWith(files, manifest));
}

export function envOf(files: Files, manifest?: object): { readonly [name: string]: string } {
  return Object.fromEntries(appOf(files, manifest).env);
}

export function needing(...names: readonly string[]): { readonly dependencies: object } {
  return { dependencies: Object.fromEntries(names.map((name) => [name, '1'])) };
}
