/** A machine that depends on more than its log. */
import { createMachine } from '../../core/machine/machine.ts';
import { machineRules } from '../../core/machine/rules.ts';
import type { Ports } from '../../core/ports.ts';
import { Replica } from '../../core/replica/replica.ts';
import type { ReplicaParts } from '../replica/replica-system.ts';
import type { PlantedBug } from './bug.ts';

/** Each replica chooses the version of a written register by itself. */
function versionBy(choose: (ports: Ports, index: number) => number): ReplicaParts {
  return {
    make(ports, options) {
      const registers = {
        ...machineRules.registers,
        versionOfWrite: (index: number) => choose(ports, index),
      };
      const machine = (group?: number) => createMachine({ ...machineRules, registers }, group);
      return new Replica(ports, { ...options, machine });
    },
  };
}

/** Replicas apply the same write at different times. */
export const applyReadsClock: PlantedBug = {
  id: 'apply-reads-clock',
  mistake: "The state machine reads its replica's clock while it applies an entry.",
  source: 'paper section 2: the state machines are deterministic',
  breaks: ['state-machine-safety'],
  scenarios: ['steady-state', 'leader-crash'],
  parts: versionBy(({ clock }) => clock.monotonicUs()),
};

export const applyDrawsRandom: PlantedBug = {
  id: 'apply-draws-random',
  mistake: 'The state machine uses a random number while it applies an entry.',
  source: 'paper section 2: the state machines are deterministic',
  breaks: ['state-machine-safety'],
  scenarios: ['steady-state', 'leader-crash'],
  parts: versionBy(({ random }, index) => index * 8 + random.below(8)),
};
