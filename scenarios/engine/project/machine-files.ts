/** Finds the files that `serve --machine` would get for the state machines of a scenario. */
import { realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { LoadedScenario } from './load-scenario.ts';

/**
 * The modules whose default export is a machine of the scenario, apart from the scenario's own file. The
 * compiler keeps its modules in the cache of `require`. An ES module that is not there was loaded by Node
 * itself, and so needs no check.
 */
export function machineFilesOf({ ref, scenario }: LoadedScenario): readonly string[] {
  const { machines = [] } = scenario.system;
  if (ref.from !== 'file' || machines.length === 0) return [];
  const own = [ref.file, realpathSync(ref.file)];
  const modules = Object.entries(createRequire(import.meta.url).cache).filter(
    ([file]) => !own.includes(file),
  );
  // A module that only passes the machine on comes before the one that it imports it from.
  return machines.flatMap(
    (machine) => modules.findLast(([, module]) => isDefaultOf(module?.exports, machine))?.[0] ?? [],
  );
}

/** It calls no getter, because that would run the code of any package. */
function isDefaultOf(exports: unknown, machine: unknown): boolean {
  return (
    exports === machine || Object.getOwnPropertyDescriptor(Object(exports), 'default')?.value === machine
  );
}
