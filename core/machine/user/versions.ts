/** Tells the versions of users' machines apart, and decides which one a replica runs. */
import { CoreError } from '../../errors.ts';
import type { UseMachineCommand } from '../commands.ts';
import type { StateMachine } from './definition.ts';

/** The fingerprint counts only while the log holds commands that each replica must run. */
export type MachineId = Pick<StateMachine, 'name' | 'version' | 'fingerprint'>;

/** The machine and all its earlier versions, the newest first. */
export function versionsOf(machine: StateMachine | undefined): readonly StateMachine[] {
  return machine === undefined ? [] : [machine, ...versionsOf(machine.previous)];
}

export function idOf({ name, version, fingerprint }: MachineId): MachineId {
  return { name, version, fingerprint };
}

/** Whether the entry changes the machine of a group that runs this one. */
export function takesEffect(
  inUse: MachineId | null,
  { isUpgrade, name, version }: UseMachineCommand,
): boolean {
  return inUse === null || (isUpgrade && name === inUse.name && version > inUse.version);
}

/**
 * The version that a replica runs in a group that uses `needed`. Where the log holds outcomes, any code may
 * run, so a replica that has dropped that version takes its next one.
 * @param versions the newest first
 */
export function findVersion<Version extends MachineId>(
  versions: readonly Version[],
  { name, version, fingerprint }: MachineId,
  logsOutcomes: boolean,
): Version | undefined {
  return versions.findLast(
    (one) =>
      one.name === name &&
      (logsOutcomes ? one.version >= version : one.version === version && one.fingerprint === fingerprint),
  );
}

/** @throws CoreError OTHER_MACHINE if a replica with this machine cannot run that version */
export function requireVersion(
  machine: StateMachine | undefined,
  needed: MachineId,
  logsOutcomes: boolean,
): StateMachine {
  const versions = versionsOf(machine);
  const found = findVersion(versions, needed, logsOutcomes);
  if (found !== undefined) return found;
  const [wanted, own] = [[needed], versions].map((some) => describeVersions(some, logsOutcomes));
  const what = `The log of this replica needs ${wanted}, and the replica has ${own}.`;
  throw new CoreError('OTHER_MACHINE', what, adviceForMissing(needed, versions));
}

/** `the state machine "ledger" in version 2 and version 1` */
export function describeVersions(versions: readonly MachineId[], logsOutcomes: boolean): string {
  const [newest] = versions;
  if (newest === undefined) return 'no state machine';
  const all = versions.map(
    ({ version, fingerprint }) => `version ${version}${logsOutcomes ? '' : ` (fingerprint ${fingerprint})`}`,
  );
  return `the state machine "${newest.name}" in ${all.join(' and ')}`;
}

/** What to do about a replica that has these versions, and cannot run the one that its group uses. */
export function adviceForMissing(needed: MachineId, versions: readonly MachineId[]): string {
  const ofName = versions.filter(({ name }) => name === needed.name);
  if (ofName.length === 0) return `Start it with the machine "${needed.name}".`;
  if (ofName.every(({ version }) => version < needed.version))
    return `Start it with version ${needed.version}, or with a later one.`;
  return `Commands that release 0.11.0 has logged must run once more, with the same code. Start it with that code until stormglass status says that the code may change. If its code does the same, give version ${needed.version} fingerprint: '${needed.fingerprint}'.`;
}
