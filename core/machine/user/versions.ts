/** Tells the versions of users' machines apart. */
import type { StateMachine } from './definition.ts';

/** Replicas that run machines with the same id get the same results. */
export type MachineId = Pick<StateMachine, 'name' | 'version' | 'fingerprint'>;

/** The machine and all its earlier versions, the newest first. */
export function versionsOf(machine: StateMachine | undefined): readonly StateMachine[] {
  return machine === undefined ? [] : [machine, ...versionsOf(machine.previous)];
}

export function idOf({ name, version, fingerprint }: MachineId): MachineId {
  return { name, version, fingerprint };
}

export function findVersion<Version extends MachineId>(
  versions: readonly Version[],
  { name, version, fingerprint }: MachineId,
): Version | undefined {
  return versions.find(
    (one) => one.name === name && one.version === version && one.fingerprint === fingerprint,
  );
}

/** `ledger, version 2 (fingerprint 3fa9c01d) and version 1 (fingerprint 77d01b2e)` */
export function describeVersions(versions: readonly MachineId[]): string {
  const [newest] = versions;
  if (newest === undefined) return 'no state machine';
  const all = versions.map(({ version, fingerprint }) => `version ${version} (fingerprint ${fingerprint})`);
  return `the state machine "${newest.name}" in ${all.join(' and ')}`;
}

/** What to do about a replica that has these versions, and lacks the one that its group runs. */
export function adviceForMissing(needed: MachineId, versions: readonly MachineId[]): string {
  const ofName = versions.filter(({ name }) => name === needed.name);
  if (ofName.length === 0) return `Start it with the machine "${needed.name}".`;
  if (ofName.some(({ version }) => version === needed.version))
    return `Its code has changed. If it now does something else, give it a higher version, and the old machine as previous. If it does the same, add fingerprint: '${needed.fingerprint}'.`;
  return `Start it with version ${needed.version}, or with a later one that has it as previous.`;
}
