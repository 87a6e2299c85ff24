/** `stormglass restore`: a backup becomes a new group. */
import { HostError, restoreGroup } from '../../../core/host/index.ts';
import { InputError } from '../../input/input-error.ts';
import type { Outlet } from '../../output/outlet.ts';
import type { ArgumentsOf } from '../commands.ts';

export async function restore(
  { from, dir, cluster, listen }: ArgumentsOf<'restore'>,
  outlet: Outlet,
): Promise<number> {
  try {
    await restoreGroup({ from, folder: dir, cluster, address: listen });
  } catch (error) {
    if (error instanceof HostError) throw new InputError(error.code, error.what, [error.next]);
    throw error;
  }
  outlet.say([
    `${dir} holds a new group of one replica. Start it:`,
    `  npx stormglass serve --listen ${listen} --dir ${dir} --cluster ${cluster}`,
  ]);
  return 0;
}
