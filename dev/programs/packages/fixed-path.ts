/**
 * BullMQ stores stack traces, so the path of a program is a part of its golden hash. Such programs run from a
 * copy, at a path that stays when their real folder moves.
 */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const FOLDER_IN_PROJECT = 'scenarios/services/packages';

interface Manifest {
  readonly dependencies?: object;
  readonly optionalDependencies?: object;
}

/** Copies a folder and packages into a temporary project, and gives `run` the copied folder. */
export async function atFixedPath<T>(
  folder: string,
  packages: readonly string[],
  run: (copy: string) => Promise<T>,
): Promise<T> {
  const project = mkdtempSync(join(tmpdir(), 'stormglass-packages-'));
  try {
    const copy = join(project, FOLDER_IN_PROJECT);
    cpSync(folder, copy, { recursive: true });
    cpSync('package.json', join(project, 'package.json'));
    for (const name of packages) copyPackage(name, project);
    return await run(copy);
  } finally {
    rmSync(project, { recursive: true });
  }
}

/** Copies a package with its dependencies. A link would be cheaper, but Windows may not allow one. */
function copyPackage(name: string, project: string): void {
  const path = join('node_modules', name);
  if (!existsSync(path) || existsSync(join(project, path))) return;
  cpSync(path, join(project, path), { recursive: true, filter: (file) => !/\.(map|d\.ts)$/.test(file) });
  const manifest = JSON.parse(readFileSync(join(path, 'package.json'), 'utf8')) as Manifest;
  for (const one of Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies }))
    copyPackage(one, project);
}
