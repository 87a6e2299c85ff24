/** Finds the user's project from any of its subfolders. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { foldersUpFrom } from '../../../sim/platform/real-paths.ts';
import { knownFile } from './known-names.ts';
import { configNames } from './config-names.ts';

/** The path of the configuration in this folder, if it has one. */
export function configIn(folder: string): string | undefined {
  return configNames.map((name) => join(folder, name)).find((path) => existsSync(path));
}

/**
 * The nearest folder, from the current one upwards, that has a configuration or known findings. Without one,
 * it is the current folder. What lies above a Git repository belongs to another project.
 */
export function projectFolder(): string {
  for (const folder of foldersUpFrom(process.cwd())) {
    if (configIn(folder) !== undefined || existsSync(join(folder, knownFile))) return folder;
    if (existsSync(join(folder, '.git'))) break;
  }
  return process.cwd();
}
