/** The option `disk`, and the part of a plan that says where damage may hit. */
import { inspect } from 'node:util';
import type { DiskPlan } from '../../../sim/plan.ts';
import { ScenarioError } from '../input/scenario-error.ts';
import type { System } from './scenario.ts';

/** @throws ScenarioError for an unknown disk */
export function checkDisk(what: string, disk: unknown): void {
  if (disk === undefined || disk === 'ordered' || disk === 'reordering') return;
  throw new ScenarioError(
    `${what}: disk must be 'ordered' or 'reordering'; got ${inspect(disk)}.`,
    "Write disk: 'reordering', or leave it out.",
  );
}

/** Unless a system names the files that are valid or invalid as a whole, the disk finds them out. */
export function damagePlanOf({ rotsAtOnce }: System): Pick<DiskPlan, 'rotsAtOnce' | 'damagesSavedFiles'> {
  return rotsAtOnce === undefined ? { rotsAtOnce: '', damagesSavedFiles: true } : { rotsAtOnce };
}

export function diskOf({ reordersNames }: DiskPlan): 'ordered' | 'reordering' {
  return reordersNames === true ? 'reordering' : 'ordered';
}
