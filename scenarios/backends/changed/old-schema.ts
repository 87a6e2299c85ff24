/** For `run --changed`: gets the old commit's database schema, by running its set-up in its own worker. */
import { realFolder, moveRealFolder, realPath, isIn } from '../../../sim/platform/real-paths.ts';
import type { SchemaLine } from '../../../sim/store.ts';
import { filesRead } from '../../programs/schedule/learning.ts';
import { storeNothing } from '../../programs/schedule/cache.ts';
import { CODE, SQL, type Changes } from './git.ts';
import type { Scenario } from '../../programs/types.ts';

export interface OldSchema {
  readonly lines: readonly SchemaLine[];
  /** Those that the scenario and its set-up have read, by their paths in the repository. */
  readonly files: readonly string[];
}

/** Call it before the scenario loads. Jobs work in the project of the current folder. */
export function enterCopy(copy: string, { top }: Changes): void {
  moveRealFolder(copy + realFolder().slice(top.length));
  storeNothing();
}

/** @param scenario as it is in `copy`, the folder with the old commit @returns null if it is not to be had */
export function oldSchemaOf(scenario: Scenario, copy: string, { top }: Changes): OldSchema | null {
  const lines = scenario.selecting?.schema?.();
  const files = [...filesRead(), ...(scenario.system.filesOfSetUp?.() ?? [])]
    .filter((file) => CODE.test(file) || SQL.test(file))
    .map(realPath);
  // A link leads to a build or to a package of the workspace, and those have the new code.
  const hasNewCode = files.some(
    (file) => isIn(file, top) && !file.slice(top.length).includes('/node_modules/'),
  );
  if (lines === undefined || hasNewCode) return null;
  return { lines, files: files.flatMap((file) => (isIn(file, copy) ? top + file.slice(copy.length) : [])) };
}
