/**
 * A planted bug is a real mistake of a real implementation. It replaces a rule of the replica, or wraps its
 * ports, machine or state, so production code has no branch for it. It is caught when a property that
 * it breaks reports a violation in a scenario of the catalogue.
 */
import { createMachine } from '../../core/machine/machine.ts';
import { machineRules, type MachineRules } from '../../core/machine/rules.ts';
import type { BarrierRules } from '../../core/machine/barriers/rules.ts';
import type { LockRules } from '../../core/machine/locks/rules.ts';
import type { SiblingRules } from '../../core/machine/siblings/rules.ts';
import type { TamperingRules } from '../../core/raft/node.ts';
import { raftRules, type RaftRules } from '../../core/raft/rules.ts';
import type { Scenario } from '../engine/author/scenario.ts';
import type { ReplicaParts, ReplicaSystem } from '../replica/replica-system.ts';

export interface PlantedBug {
  readonly id: string;
  /** The faulty behaviour, in a sentence. */
  readonly mistake: string;
  /** Where the mistake was made: repository#issue, commit, paper. */
  readonly source: string;
  /** Ids of the properties that it breaks. One of them must report it. */
  readonly breaks: readonly string[];
  /** Another defence, which would hide the mistake and is switched off with it. */
  readonly alsoOff?: string;
  /** Names of the catalogue's scenarios that show it, the likeliest first. */
  readonly scenarios: readonly string[];
  /**
   * Whether it needs what seeds add to those scenarios, such as an unusual option. The other bugs run in
   * their scenarios as written, so a new knob does not move their known seeds.
   */
  readonly needsVariation?: true;
  readonly parts: ReplicaParts;
}

export function raftRule(rules: Partial<RaftRules>): ReplicaParts {
  return { options: { rules: { ...raftRules, ...rules } } };
}

/** Changes Raft at the start of each boot, for mistakes that neither a rule nor a port can make. */
export function tamperedRaft(tamper: NonNullable<TamperingRules['tamper']>): ReplicaParts {
  const rules: TamperingRules = { ...raftRules, tamper };
  return { options: { rules } };
}

export function machineRule(rules: Partial<MachineRules>): ReplicaParts {
  return { options: { machine: (group) => createMachine({ ...machineRules, ...rules }, group) } };
}

export function lockRule(rules: Partial<LockRules>): ReplicaParts {
  return machineRule({ locks: { ...machineRules.locks, ...rules } });
}

export function siblingRule(rules: Partial<SiblingRules>): ReplicaParts {
  return machineRule({ siblings: { ...machineRules.siblings, ...rules } });
}

export function barrierRule(rules: Partial<BarrierRules>): ReplicaParts {
  return machineRule({ barriers: { ...machineRules.barriers, ...rules } });
}

/**
 * Replaces a method of an object that belongs to one boot of a replica, for mistakes that no rule can make.
 * @param by gets the original
 */
export function replace<T extends object, M extends keyof T>(
  object: T,
  method: M,
  by: (original: T[M] & ((...args: never[]) => unknown)) => T[M],
): void {
  const original = object[method] as T[M] & ((...args: never[]) => unknown);
  object[method] = by(original.bind(object) as typeof original);
}

/**
 * The same scenario, with the bug in its replicas.
 * @throws Error if the scenario does not run the package's own replica
 */
export function plant(scenario: Scenario, bug: PlantedBug): Scenario {
  const system = scenario.system as Partial<ReplicaSystem>;
  if (system.planted === undefined) {
    throw new Error(
      `"${scenario.name}" does not run the package's own replica, so ${bug.id} cannot be planted there.`,
    );
  }
  return { ...scenario, system: system.planted(bug.parts) };
}
