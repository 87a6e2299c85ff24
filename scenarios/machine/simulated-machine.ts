/** Prepares a user's machine for simulated replicas. */
import { requireStateMachine } from '../../core/host/state-machine.ts';
import type { StateMachine } from '../../core/machine/user/definition.ts';
import type { Ports } from '../../core/ports.ts';
import type { ReplicaOptions } from '../../core/replica/options.ts';
import { asScenarioError } from './as-scenario-error.ts';
import { WatchedFunctions } from './watched-execute.ts';

export interface SimulatedMachine {
  readonly machine: StateMachine;
  /** With these options, a replica runs the machine and reports the flaws of its functions. */
  optionsAt(ports: Ports): ReplicaOptions;
}

/** @throws ScenarioError if it is no result of `stateMachine()` */
export function simulatedMachine(given: unknown): SimulatedMachine {
  asScenarioError(() => requireStateMachine('The machine of a scenario', given));
  // Its fingerprint would enter the hash of a run, which would then change with each edit of the code.
  const machine = { ...(given as StateMachine), fingerprint: '', previous: undefined };
  const functions = new WatchedFunctions(machine);
  return { machine, optionsAt: (ports) => ({ stateMachine: machine, execute: functions.executeAt(ports) }) };
}
