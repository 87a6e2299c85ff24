/** Up to 0.10.0, the default disk of programs could lose a synced file whose folder was not synced. */
import { isUpTo } from './releases.ts';

interface StoredRepro {
  readonly version: string;
  readonly plan: { readonly world: { readonly disk: { readonly [field: string]: unknown } } };
}

/** Whether the recorded run had that disk, while its replay has today's. */
export function hadStrictDisk(repro: StoredRepro): boolean {
  return isUpTo(10, repro) && repro.plan.world.disk['reordersNames'] !== true;
}

/** Why a finding of a lost folder is gone, although the program is the same. */
export const KEEPS_NEW_NAMES =
  "Since Stormglass 0.11.0, an fsync of a new file also makes its name and its new folders durable on the default disk, as on ext4. To test without that, write disk: 'reordering' in the scenario, and run it again.";
