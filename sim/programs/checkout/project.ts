/**
 * The project of a program: the real folders with its code and packages, and where it sees them. These paths
 * are the same on every machine.
 */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { foldersUpFrom, isIn, realFolder, realPath } from '../../platform/real-paths.ts';
import type { Mount } from './mounts.ts';
import { Mounts } from './mounts.ts';
import { isBuiltInProgram } from './own-code.ts';
import { foldersOfPackages, packageOf } from './packages.ts';
import { makeShownIn } from './paths-in-text.ts';

export interface Project {
  /** The real folder. */
  readonly real: string;
  /**
   * The working directory of its programs: `/app`. In a workspace it keeps its place among the others:
   * `/workspace/packages/shop`.
   */
  readonly shown: string;
  readonly mounts: Mounts;
  /** Replaces the real paths in a text. */
  readonly shownIn: (text: string) => string;
}

const byEntry = new Map<string, Project>();
const byFolder = new Map<string, Project>();

/** @param entry the real path of the program's first file */
export function projectOf(entry: string): Project {
  let project = byEntry.get(entry);
  if (project === undefined) {
    const here = realPath(realFolder());
    // A workspace keeps the tools of a project, such as knex or next, in a folder above it.
    const isInstalled = packagesFor(here).some((packages) => isIn(entry, realPath(packages)));
    const isHere = (isIn(entry, here) && here !== dirname(here)) || isInstalled || isBuiltInProgram(entry);
    byEntry.set(entry, (project = projectIn(isHere ? here : (packageOf(entry)?.folder ?? dirname(entry)))));
  }
  return project;
}

export function projectIn(real: string): Project {
  let project = byFolder.get(real);
  if (project === undefined) {
    const mounts = new Mounts(mountsOf(real));
    project = { real, shown: mounts.shown(real), mounts, shownIn: makeShownIn(mounts.all) };
    byFolder.set(real, project);
  }
  return project;
}

/**
 * The project or its workspace, the folders of packages above, and packages that are links to other folders,
 * as `npm link` makes them.
 */
function mountsOf(project: string): readonly Mount[] {
  const workspace = workspaceOf(project);
  const top = { real: workspace, shown: workspace === project ? '/app' : '/workspace' };
  const all: Mount[] = [top];
  const add = (real: string, shown: string): boolean => {
    const isNew = !all.some((one) => isIn(real, one.real) || one.shown === shown);
    if (isNew) all.push({ real, shown });
    return isNew;
  };
  const addLinksIn = (packages: string): void => {
    for (const { name, target } of linksIn(packages)) {
      // An installed package needs those next to it.
      const [store] = /^.*?\/node_modules(?=\/)/.exec(target) ?? [];
      if (store !== undefined) add(store, `/links/${name}/node_modules`);
      else if (add(target, `/links/${name}`)) addPackagesOfLink(name, target);
    }
  };
  const addPackagesOfLink = (name: string, target: string): void => {
    for (const [i, packages] of packagesFor(target).entries()) {
      const isOwn = isIn(packages, target);
      const shown = isOwn ? `/links/${name}/node_modules` : `/links/.${i}/${name}/node_modules`;
      if (add(realPath(packages), shown) || isOwn) addLinksIn(packages);
    }
  };
  const folders = packagesFor(project);
  const nearestAbove = folders.find((packages) => !isIn(packages, top.real));
  const byPlace = new Mounts([top]);
  // Each of them may be a link itself.
  for (const packages of folders)
    add(realPath(packages), packages === nearestAbove ? '/node_modules' : byPlace.shown(packages));
  for (const packages of folders) addLinksIn(packages);
  return all;
}

/** The folders in which the code of a folder finds packages, nearest first. */
function packagesFor(folder: string): readonly string[] {
  return foldersOfPackages(join(folder, 'package.json')).filter((packages) => existsSync(packages));
}

/** The workspace (npm, yarn or pnpm) that contains the project; otherwise the project itself. */
function workspaceOf(project: string): string {
  for (const folder of foldersUpFrom(project).slice(0, -1)) {
    const own = packageOf(`${folder}/package.json`);
    const hasProjects = own?.folder === folder && 'workspaces' in own.manifest;
    if (hasProjects || existsSync(join(folder, 'pnpm-workspace.yaml'))) return folder;
  }
  return project;
}

interface Link {
  readonly name: string;
  readonly target: string;
}

function linksIn(packages: string, scope = ''): Link[] {
  const entries = readdirSync(packages, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  return entries.flatMap((entry): Link[] => {
    const path = join(packages, entry.name);
    if (entry.name.startsWith('@') && entry.isDirectory()) return linksIn(path, `${entry.name}/`);
    return entry.isSymbolicLink() && existsSync(path)
      ? [{ name: scope + entry.name, target: realPath(path) }]
      : [];
  });
}
