/** Projects in temporary folders. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { App } from './app.ts';
import { firstGuess, makeApp } from './make-app.ts';
import { Project } from '../../programs/project/project.ts';
import { readProject, type Choices } from './read-app.ts';

export type Files = { readonly [path: string]: string | Buffer };

/** The folder has a package.json and `src/server.js`, and is removed after the test. */
export function folderWith(files: Files, manifest: object = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-app-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const usual = { 'package.json': JSON.stringify({ name: 'shop', ...manifest }), 'src/server.js': '' };
  for (const [path, content] of Object.entries({ ...usual, ...files })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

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
