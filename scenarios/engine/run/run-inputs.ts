/** Describes all that decides a run, apart from files. That is the key of `run-cache.ts`. */
import type { Scenario, ScenarioPlan, System } from '../author/scenario.ts';

interface Described {
  readonly system: System;
  readonly settings: () => unknown;
}

const described = new WeakMap<object, Described>();

/** Lets the runs of a system be cached. @param settings returns all that its functions depend on */
export function withSettings(system: System, settings: () => unknown): System {
  described.set(system.process, { system: { ...system }, settings });
  return system;
}

/** Null: the run depends on something unknown, such as a function of the scenario or a native addon. */
export function inputsOf({ system, progressBoundUs, rhoPpm }: Scenario, plan: ScenarioPlan): string | null {
  const known = described.get(system.process);
  if (known === undefined || isWrapped(system, known.system) || (system.addons ?? []).length > 0) return null;
  return exactJson([known.settings(), system.services, progressBoundUs, rhoPpm, plan]);
}

/** A user may spread a system, and replace its parts. A generated workload adds the empty client. */
function isWrapped(system: System, original: System): boolean {
  const whole = (one: System): Record<string, unknown> => ({ ...one, client: one.client ?? one.emptyClient });
  const [now, before] = [whole(system), whole(original)];
  return Object.keys({ ...now, ...before }).some((name) => now[name] !== before[name]);
}

/** Null: JSON would lose something. */
function exactJson(data: unknown): string | null {
  let isExact = true;
  const text = JSON.stringify(data, function (this: Record<string, unknown>, name) {
    const value = this[name];
    if (typeof value === 'object' && isPlain(value)) return value;
    isExact &&= !['object', 'function', 'symbol'].includes(typeof value);
    // This tells `undefined`, `NaN` and `null` apart.
    return isExact ? `${typeof value} ${String(value)}` : null;
  });
  return isExact ? text : null;
}

function isPlain(value: object | null): boolean {
  return value === null || [null, Object.prototype, Array.prototype].includes(Object.getPrototypeOf(value));
}
