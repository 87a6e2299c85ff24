/** `stormglass restore`: a backup becomes a new group. */
import { existsSync } from 'node:fs';
import { isLoopback, parseAddress } from '../../../core/host/network/address.ts';
import { command } from '../../../core/host/join-advice.ts';
import { restoreAs, usualTokenMargin } from '../../../core/host/folder/restore.ts';
import type { Restored } from '../../../core/host/folder/restore.ts';
import { levels } from '../../../core/level.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ArgumentsOf } from '../commands.ts';
import { asInputError, complain, wholeNumber } from './connect.ts';

export async function restore(
  { from, dir, cluster, listen, 'token-margin': margin }: ArgumentsOf<'restore'>,
  outlet: Outlet,
): Promise<number> {
  const tokenMargin = margin === undefined ? usualTokenMargin : wholeNumber(margin, '--token-margin');
  let restored: Restored;
  try {
    restored = await restoreAs({
      from,
      folder: dir,
      cluster,
      address: listen,
      tokenMargin,
      onNotice: complain,
    });
  } catch (error) {
    if (!(error instanceof RangeError)) throw asInputError(error);
    throw new InputError('BAD_OPTION', error.message, ['Give a smaller --token-margin.']);
  }
  const lines = startCommands(restored, listen, dir, cluster).map((words) => `  ${command(...words)}`);
  outlet.say([
    `${dir} holds a new group of one replica, with id ${restored.replica}. Its fencing tokens are raised by ${tokenMargin}. Start it:`,
    ...lines,
    ...adviceOnMachine(restored),
  ]);
  return 0;
}

function adviceOnMachine({ level, machineFile }: Restored): readonly string[] {
  if (machineFile !== undefined) {
    const advice = `${machineFile} does not exist here. Copy your state machine there, or change --machine.`;
    return existsSync(machineFile) ? [] : [advice];
  }
  const advice = 'The group has used a state machine, whose file is not known. Add --machine FILE to serve.';
  return level < levels.userMachines ? [] : [advice];
}

/** Beyond loopback, the new group needs certificates with its own name. */
function startCommands(
  { replica: id, machineFile }: Restored,
  listen: string,
  dir: string,
  cluster: string,
): readonly string[][] {
  // A word that begins with a dash would be taken for a flag.
  const folder = dir.replace(/^-/, './-');
  const machine = machineFile === undefined ? [] : ['--machine', machineFile];
  const serve = ['serve', '--listen', listen, '--dir', folder, '--cluster', cluster, ...machine];
  if (isLoopback(parseAddress(listen))) return [serve];
  const certs = `certs-${cluster}`;
  const own = `${certs}/replica-${id}`;
  const holders = ['--replica', String(id), '--client', 'app', '--operator', 'admin'];
  return [
    ['certs', '--dir', certs, '--cluster', cluster, ...holders],
    [...serve, '--ca', `${certs}/ca.pem`, '--cert', `${own}.pem`, '--key', `${own}.key`],
  ];
}
