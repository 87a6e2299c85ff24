/** Describes all that decides a run, apart from files. That is the key of `learning.ts`. */
import type { Learner, System } from '../types.ts';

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

export interface Inputs {
  readonly text: string;
  /** False: the run also depends on something unknown, such as a function of the scenario. */
  readonly isComplete: boolean;
}

export function inputsOf({ system }: Learner, inputs: unknown): Inputs {
  const known = described.get(system.process);
  const { text, isComplete } = exactJson([known?.settings(), system.services, inputs]);
  return { text, isComplete: isComplete && known !== undefined && !isWrapped(system, known.system) };
}

/** A user may spread a system, and replace its parts. A generated workload adds the empty client. */
function isWrapped(system: System, original: System): boolean {
  const whole = (one: System): Record<string, unknown> => ({ ...one, client: one.client ?? one.emptyClient });
  const now = whole(system);
  const before = whole(original);
  return Object.keys({ ...now, ...before }).some((name) => now[name] !== before[name]);
}

function exactJson(data: unknown): Inputs {
  let isComplete = true;
  const text = JSON.stringify(data, function (this: Record<string, unknown>, name) {
    const value = this[name];
    if (typeof value === 'object' && isPlain(value)) return value;
    const isLost = ['object', 'function', 'symbol'].includes(typeof value);
    isComplete &&= !isLost;
    // This tells `undefined`, `NaN` and `null` apart.
    return isLost ? null : `${typeof value} ${String(value)}`;
  });
  return { text, isComplete };
}

function isPlain(value: object | null): boolean {
  return value === null || [null, Object.prototype, Array.prototype].includes(Object.getPrototypeOf(value));
}
