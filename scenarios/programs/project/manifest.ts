/** package.json, the installed packages, and the package manager. */
import { readFileSync } from 'node:fs';
import { dirname, posix } from 'node:path';
import { z } from 'zod';
import { jsonIn } from '../../../core/text/plain-data.ts';
import { findUp } from '../../../sim/platform/real-paths.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Project } from './project.ts';

const texts = z.record(z.string(), z.string()).catch({});
const text = z.string().catch('');
const manifestSchema = z.looseObject({
  name: text,
  version: text,
  main: text,
  packageManager: text,
  bin: z.union([z.string(), texts]).catch({}),
  scripts: z.record(z.string(), text).catch({}),
  dependencies: texts,
  devDependencies: texts,
  optionalDependencies: texts,
});
export type Manifest = z.infer<typeof manifestSchema>;

/**
 * With the dependencies of the workspace's packages that it uses.
 * @throws InputError NO_PACKAGE, BAD_PACKAGE
 */
export function readManifest(project: Project): Manifest {
  if (!project.has('package.json')) {
    throw new InputError('NO_PACKAGE', 'there is no package.json in this folder.', [
      'run init app in the folder of your backend',
    ]);
  }
  const manifest = manifestSchema.safeParse(jsonIn(project.read('package.json')));
  if (manifest.success) {
    // The application's client of the database is often in a package of its own.
    const all = [...project.used, manifest.data].flatMap(({ dependencies }) => Object.entries(dependencies));
    return { ...manifest.data, dependencies: Object.fromEntries(all) };
  }
  throw new InputError('BAD_PACKAGE', 'package.json is not valid JSON.', [
    'fix package.json, then run init again',
  ]);
}

/** A folder without package.json has no scripts and no dependencies. @throws InputError BAD_PACKAGE */
export function manifestOrNone(project: Project): Manifest {
  return project.has('package.json') ? readManifest(project) : manifestSchema.parse({});
}

/** A package of a workspace is often just `server`, and the root has the product's name. Empty: none. */
export function workspaceName(project: Project): string {
  const { workspaceRoot } = project;
  if (workspaceRoot === undefined) return '';
  return (
    manifestSchema.safeParse(jsonIn(project.peek(posix.join(workspaceRoot, 'package.json')))).data?.name ?? ''
  );
}

export function packagesOf({ dependencies, devDependencies, optionalDependencies }: Manifest): string[] {
  return Object.keys({ ...dependencies, ...optionalDependencies, ...devDependencies });
}

export interface Installed {
  readonly folder: string;
  readonly manifest: Manifest;
}

/** Finds a package as Node does from a folder, without loading it. */
export function installed(from: string, name: string): Installed | undefined {
  const file = findUp(from, `node_modules/${name}/package.json`);
  if (file === undefined) return undefined;
  const { data } = manifestSchema.safeParse(jsonIn(readFileSync(file, 'utf8')));
  return data && { folder: dirname(file), manifest: data };
}

/** pnpm installs a package only for the members that name it. */
export function installedFor(project: Project, name: string): Installed | undefined {
  const folders = [project.root, ...project.used.map(({ folder }) => folder)];
  return folders.map((folder) => installed(folder, name)).find(Boolean);
}

const lockFiles = {
  'pnpm-lock.yaml': 'pnpm',
  'yarn.lock': 'yarn',
  'package-lock.json': 'npm',
  'bun.lock': 'bun',
  'bun.lockb': 'bun',
} as const;

export interface PackageManager {
  readonly name: (typeof lockFiles)[keyof typeof lockFiles];
  readonly hasLockFile: boolean;
  /** Whether package.json names its version. */
  readonly isPinned: boolean;
}

export function packageManagerOf(project: Project, { packageManager }: Manifest): PackageManager {
  const named = Object.values(lockFiles).find((name) => packageManager.startsWith(`${name}@`));
  const locked = project.foldersUp.flatMap((folder) =>
    Object.entries(lockFiles).flatMap(([file, name]) =>
      project.has(posix.join(folder, file)) ? [name] : [],
    ),
  );
  const name = named ?? locked[0] ?? 'npm';
  return { name, hasLockFile: locked.includes(name), isPinned: named !== undefined };
}

export function addCommand({ name }: PackageManager, packages: readonly string[]): string {
  const add = { npm: 'install --save-dev', pnpm: 'add --save-dev', yarn: 'add --dev', bun: 'add --dev' }[
    name
  ];
  return `${name} ${add} ${packages.join(' ')}`;
}
