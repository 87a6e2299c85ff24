/** Decides whether two replicas can run the same state machine. */
import { adviceForMissing, describeVersions, findVersion } from '../../machine/user/versions.ts';
import type { MachineId } from '../../machine/user/versions.ts';
import type { Refusal } from './handshake.ts';

/**
 * A replica without a machine fits any other until the group has used one. That lets a running group get its
 * first machine by restarting one replica after the other.
 * @param inUse what the group runs, as far as this replica knows
 * @param logsOutcomes whether the peer's release can. Then its code may differ: if its own log still needs a
 *   certain fingerprint, it checks that itself
 */
export function refusalOfMachines(
  theirs: readonly MachineId[],
  own: readonly MachineId[],
  inUse: MachineId | null,
  logsOutcomes: boolean,
): Refusal | null {
  const has = (id: MachineId): boolean => findVersion(theirs, id, logsOutcomes) !== undefined;
  const described = (versions: readonly MachineId[]): string => describeVersions(versions, logsOutcomes);
  // The group may have gone on to a later version while this replica was down.
  if (inUse !== null && ![inUse, ...own.filter(({ version }) => version > inUse.version)].some(has)) {
    const what = `it has ${described(theirs)}, and the group runs ${described([inUse])}`;
    return { code: 'OTHER_MACHINE', text: `${what}. ${adviceForMissing(inUse, theirs)}` };
  }
  if (theirs.length === 0 || own.length === 0) return null;
  if (logsOutcomes ? theirs[0]?.name === own[0]?.name : own.some(has)) return null;
  const what = `it has ${described(theirs.slice(0, 1))}, this replica ${described(own.slice(0, 1))}`;
  return { code: 'OTHER_MACHINE', text: `${what}. Start all replicas with the same machine.` };
}
