/** A machine that replaces the core's own cannot run an entry twice, so any look at the real clock counts. */
import type { Machine } from '../../core/machine/contract.ts';
import { usersLineIn } from '../engine/run/thrown.ts';
import { OutsideInputs } from './outside-inputs.ts';

/** The same machines, whose `apply` throws if it reads the clock or `Math.random()`. */
export function withoutOutsideInputs(make: (group: number) => Machine): (group: number) => Machine {
  const inputs = new OutsideInputs(globalThis);
  return (group) => {
    const machine = make(group);
    const apply = machine.apply.bind(machine);
    machine.apply = (...args) => {
      const { value, stacks } = inputs.observe({ timeMs: 0 }, () => apply(...args));
      const [[source, stack] = []] = stacks;
      if (source === undefined) return value;
      throw new Error(
        `apply() depends on ${source} at ${usersLineIn(stack)}, which differs between replicas.`,
      );
    };
    return machine;
  };
}
