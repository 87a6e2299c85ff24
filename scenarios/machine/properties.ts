/** The properties that a user's machine adds to each scenario that runs it. */
import type { StateMachine } from '../../core/machine/user/definition.ts';
import type { Property } from '../../properties/property.ts';
import { machineDeterministic } from './deterministic.ts';
import { machineInvariant } from './invariants.ts';
import { machineNoCrash } from './no-crash.ts';

/** They need only the observations of replicas. */
export function propertiesOfMachine(machine: StateMachine): readonly Property[] {
  return [
    machineDeterministic(machine),
    machineNoCrash,
    ...Object.entries(machine.invariants).map(([name, holds]) => machineInvariant(name, holds)),
  ];
}
