/** `stormglass restore`: a backup becomes a new group. */
import { restoreGroup, usualTokenMargin } from '../../../core/host/restore.ts';
import { InputError } from '../../input/input-error.ts';
import type { Outlet } from '../../output/outlet.ts';
import type { ArgumentsOf } from '../commands.ts';
import { asInputError, wholeNumber } from './connect.ts';

export async function restore(
  { from, dir, cluster, listen, 'token-margin': margin }: ArgumentsOf<'restore'>,
  outlet: Outlet,
): Promise<number> {
  const tokenMargin = margin === undefined ? usualTokenMargin : wholeNumber(margin, '--token-margin');
  try {
    await restoreGroup({ from, folder: dir, cluster, address: listen, tokenMargin });
  } catch (error) {
    if (!(error instanceof RangeError)) throw asInputError(error);
    throw new InputError('BAD_OPTION', error.message, ['Give a smaller --token-margin.']);
  }
  outlet.say([
    `${dir} holds a new group of one replica. Its fencing tokens are raised by ${tokenMargin}. Start it:`,
    `  npx stormglass serve --listen ${listen} --dir ${dir} --cluster ${cluster}`,
  ]);
  return 0;
}
