/** `stormglass restore`: a backup becomes a new group. */
import { isLoopback, parseAddress } from '../../../core/host/address.ts';
import { restoreAs, usualTokenMargin } from '../../../core/host/restore.ts';
import { InputError } from '../../input/input-error.ts';
import type { Outlet } from '../../output/outlet.ts';
import type { ArgumentsOf } from '../commands.ts';
import { asInputError, wholeNumber } from './connect.ts';

export async function restore(
  { from, dir, cluster, listen, 'token-margin': margin }: ArgumentsOf<'restore'>,
  outlet: Outlet,
): Promise<number> {
  const tokenMargin = margin === undefined ? usualTokenMargin : wholeNumber(margin, '--token-margin');
  let id: number;
  try {
    id = await restoreAs({ from, folder: dir, cluster, address: listen, tokenMargin });
  } catch (error) {
    if (!(error instanceof RangeError)) throw asInputError(error);
    throw new InputError('BAD_OPTION', error.message, ['Give a smaller --token-margin.']);
  }
  const serve = `  npx stormglass serve --listen ${listen} --dir ${dir} --cluster ${cluster}`;
  const certs = `certs-${cluster}`;
  const withTls = [
    `  npx stormglass certs --dir ${certs} --cluster ${cluster} --replica ${id} --client app --operator admin`,
    `${serve} --ca ${certs}/ca.pem --cert ${certs}/replica-${id}.pem --key ${certs}/replica-${id}.key`,
  ];
  outlet.say([
    `${dir} holds a new group of one replica, with id ${id}. Its fencing tokens are raised by ${tokenMargin}. Start it:`,
    ...(isLoopback(parseAddress(listen)) ? [serve] : withTls),
  ]);
  return 0;
}
