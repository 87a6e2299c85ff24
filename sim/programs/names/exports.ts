/** Applies the verdicts to the exports of a module. */
import { privateIds } from '../engine/private-modules.ts';
import { unsupported } from '../errors/errors.ts';
import type { SeenNode } from '../program/seen-node.ts';
import { removedFrom } from './removed.ts';
import { isVisible, verdictOf, verdictsOf } from './verdicts.ts';
import { realModule } from '../engine/real-module.ts';

type Names = Record<string, unknown>;

export const inspectorAdvice =
  'Switch off the profiler or debugger that calls it, or replace its package with `modules`.';

/** The advice for a refused call, by module or by name. */
const instead: { readonly [name: string]: string } = {
  inspector: inspectorAdvice,
  'worker_threads.moveMessagePortToContext': 'Send messages through a MessagePort.',
};

const REMOVED = 'The Node that runs Stormglass has removed it, so it cannot be simulated.';

/** Every function has these properties. */
const ofFunctions = ['length', 'name', 'prototype', 'arguments', 'caller'];

/**
 * Removes the names that the program must not find, and puts in the refusals and the removed names.
 * @param exports an object of this program alone
 */
export function admit<T extends object>(module: string, exports: T, seen: SeenNode): T {
  for (const name of hiddenIn(module, exports, seen)) Reflect.deleteProperty(exports, name);
  for (const name of refusedIn(module, seen)) {
    const nodes = (name in exports ? exports : realModule(`node:${module}`)) as Names;
    if (!(name in nodes)) continue;
    const advice = instead[`${module}.${name}`] ?? instead[module] ?? 'Leave it out in simulated runs.';
    const value = refusal(`${module === 'process' ? '' : 'node:'}${module}.${name}`, nodes[name], advice);
    Object.defineProperty(exports, name, { value, writable: true, enumerable: true, configurable: true });
  }
  for (const [name, value] of removedFrom(module, exports, seen))
    Object.assign(exports, { [name]: value ?? refusal(`node:${module}.${name}`, () => {}, REMOVED) });
  return exports;
}

/**
 * As `admit`, for an object that others use, too. A module that is a class keeps its statics: `hide.ts` sees
 * to those.
 */
export function admitShared(module: string, exports: object, seen: SeenNode): object {
  const changes = [
    hiddenIn(module, exports, seen),
    refusedIn(module, seen),
    removedFrom(module, exports, seen),
  ];
  const isWhole = changes.every(({ length }) => length === 0);
  return isWhole || typeof exports === 'function' ? exports : admit(module, copyOf(exports), seen);
}

/** As `admit`, for a module that the program's instance of Node's library has just loaded. */
export function admitLoaded(id: string, exports: object, seen: SeenNode): void {
  // `fs.promises` and `dns.promises` come from private modules.
  if (id === privateIds.fsPromises) admit('fs/promises', (exports as { exports: object }).exports, seen);
  else if (id === privateIds.dnsPromises) admit('dns/promises', exports, seen);
  else if (!/^(_|internal\/)/.test(id)) admit(id, exports, seen);
}

/** A copy whose properties can be replaced and removed. */
export function copyOf(exports: object): Names {
  const properties = Object.getOwnPropertyDescriptors(exports);
  for (const property of Object.values(properties)) property.configurable = true;
  return Object.defineProperties({}, properties);
}

function hiddenIn(module: string, exports: object, seen: SeenNode): readonly string[] {
  const isClass = typeof exports === 'function';
  return Object.getOwnPropertyNames(exports).filter(
    (name) => !isVisible(verdictOf(module, name), seen) && !(isClass && ofFunctions.includes(name)),
  );
}

function refusedIn(module: string, seen: SeenNode): readonly string[] {
  const names: string[] = [];
  for (const [name, verdict] of verdictsOf(module))
    if (verdict.kind === 'refused' && isVisible(verdict, seen)) names.push(name);
  return names;
}

/** Many packages load a module that they never use, so only calls are refused. */
function refusal(what: string, like: unknown, advice: string): unknown {
  if (typeof like === 'function') {
    const refuse = function (): never {
      throw unsupported(what, advice);
    };
    // Classes have static functions: `ZipFile.openSync`.
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(like)))
      if (typeof value === 'function' && !ofFunctions.includes(name))
        Object.assign(refuse, { [name]: refusal(`${what}.${name}`, () => {}, advice) });
    return refuse;
  }
  if (typeof like !== 'object' || like === null) return like;
  if (Array.isArray(like)) return [];
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(like) ?? {}).filter(
    (name) => !(name in Object.prototype),
  );
  return Object.fromEntries([
    ...methods.map((name) => [name, refusal(`${what}.${name}`, () => {}, advice)]),
    ...Object.entries(like).map(([name, value]) => [name, refusal(`${what}.${name}`, value, advice)]),
  ]) as unknown;
}
