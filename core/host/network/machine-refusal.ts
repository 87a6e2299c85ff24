/** Decides whether two replicas can run the same state machine. */
import { adviceForMissing, describeVersions, findVersion } from '../../machine/user/versions.ts';
import type { MachineId } from '../../machine/user/versions.ts';
import type { Refusal } from './handshake.ts';

/**
 * A replica without a machine fits any other until the group has used one. That lets a running group get its
 * first machine by restarting one replica after the other.
 * @param inUse what the group runs, as far as this replica knows
 */
export function refusalOfMachines(
  theirs: readonly MachineId[],
  own: readonly MachineId[],
  inUse: MachineId | null,
): Refusal | null {
  const has = (id: MachineId): boolean => findVersion(theirs, id) !== undefined;
  // The group may have gone on to a later version while this replica was down.
  const mayBeInUse = own.filter(({ version }) => version >= (inUse?.version ?? 0));
  if (inUse !== null && !mayBeInUse.some(has)) {
    const what = `it has ${describeVersions(theirs)}, and the group runs ${describeVersions([inUse])}`;
    return { code: 'OTHER_MACHINE', text: `${what}. ${adviceForMissing(inUse, theirs)}` };
  }
  if (theirs.length === 0 || own.length === 0 || own.some(has)) return null;
  const what = `it has ${describeVersions(theirs.slice(0, 1))}, this replica ${describeVersions(own.slice(0, 1))}`;
  return { code: 'OTHER_MACHINE', text: `${what}. Start all replicas with the same machine.` };
}
