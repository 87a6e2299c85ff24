/** `stormglass restore`: a backup becomes a new group. */
import { isLoopback, parseAddress } from '../../../core/host/network/address.ts';
import { command } from '../../../core/host/join-advice.ts';
import { restoreAs, usualTokenMargin } from '../../../core/host/folder/restore.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ArgumentsOf } from '../commands.ts';
import { asInputError, complain, wholeNumber } from './connect.ts';

export async function restore(
  { from, dir, cluster, listen, 'token-margin': margin }: ArgumentsOf<'restore'>,
  outlet: Outlet,
): Promise<number> {
  const tokenMargin = margin === undefined ? usualTokenMargin : wholeNumber(margin, '--token-margin');
  let id: number;
  try {
    id = await restoreAs({ from, folder: dir, cluster, address: listen, tokenMargin, onNotice: complain });
  } catch (error) {
    if (!(error instanceof RangeError)) throw asInputError(error);
    throw new InputError('BAD_OPTION', error.message, ['Give a smaller --token-margin.']);
  }
  const lines = startCommands(id, listen, dir, cluster).map((words) => `  ${command(...words)}`);
  outlet.say([
    `${dir} holds a new group of one replica, with id ${id}. Its fencing tokens are raised by ${tokenMargin}. Start it:`,
    ...lines,
  ]);
  return 0;
}

/** Beyond loopback, the new group needs certificates with its own name. */
function startCommands(id: number, listen: string, dir: string, cluster: string): readonly string[][] {
  const serve = ['serve', '--listen', listen, '--dir', dir, '--cluster', cluster];
  if (isLoopback(parseAddress(listen))) return [serve];
  const certs = `certs-${cluster}`;
  const own = `${certs}/replica-${id}`;
  const holders = ['--replica', String(id), '--client', 'app', '--operator', 'admin'];
  return [
    ['certs', '--dir', certs, '--cluster', cluster, ...holders],
    [...serve, '--ca', `${certs}/ca.pem`, '--cert', `${own}.pem`, '--key', `${own}.key`],
  ];
}
