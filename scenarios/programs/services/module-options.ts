/** Checks the options `modules` and `addons` of a program. */
import { dirname, isAbsolute, join } from 'node:path';
import { inspect } from 'node:util';
import type { StandIn } from '../../../sim/programs/index.ts';
import { findFrom, takeAsSpelled } from '../../../sim/programs/index.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';

const MODULES = "Write modules: { bcrypt: 'bcryptjs', argon2: './argon2.cjs' }.";

/**
 * @param folder where relative paths begin
 * @throws ScenarioError if a file or a stand-in does not exist
 */
export function standInsOf(service: string, modules: unknown = {}, folder: string): readonly StandIn[] {
  if (typeof modules !== 'object' || modules === null || Array.isArray(modules))
    refuse(`modules of "${service}" must be an object; got ${inspect(modules)}`, MODULES);
  const from = slashed(join(folder, 'scenario'));
  const find = (name: string): string | null => {
    if (isAbsolute(name)) takeAsSpelled(dirname(name));
    return findFrom(from, slashed(name), 'import') ?? findFrom(from, slashed(name), 'require');
  };
  const fileAt = (path: string): string =>
    find(path) ??
    refuse(
      `there is no file ${path} for modules of "${service}" in ${folder}`,
      'Write its path relative to the file that calls services().',
    );
  return Object.entries(modules).map(([original, standIn]: [string, unknown]) => {
    const what = `the mock for "${original}" in "${service}"`;
    if (typeof standIn !== 'string' || standIn === '' || original === '')
      refuse(`${what} must be a package or a file; got ${inspect(standIn)}`, MODULES);
    if (!isPath(standIn) && find(standIn) === null)
      refuse(
        `${what} is the package ${standIn}, which was not found from ${folder}`,
        `Install it: npm install --save-dev ${standIn}. The path of a file begins with ./ or ../.`,
      );
    return {
      original: isPath(original) ? fileAt(original) : original,
      standIn: isPath(standIn) ? fileAt(standIn) : standIn,
      from,
    };
  });
}

/** @throws ScenarioError unless it is a list of names */
export function addonsOf(service: string, addons: unknown = []): readonly string[] {
  if (Array.isArray(addons) && addons.every(isPackageName)) return addons;
  return refuse(
    `addons of "${service}" must be a list of package names; got ${inspect(addons)}`,
    "Write addons: ['sharp'].",
  );
}

export function isPackageName(name: unknown): name is string {
  return typeof name === 'string' && /^(@[\w.-]+\/)?\w[\w.-]*$/.test(name);
}

function isPath(name: string): boolean {
  return isAbsolute(name) || /^\.{1,2}([\\/]|$)/.test(name);
}

function refuse(what: string, next: string): never {
  throw new ScenarioError(`services(): ${what}.`, next);
}
