/** The connection that all calls of one client share. */
import { GroupClient } from '../../../../core/host/index.ts';
import type { ConnectOptions } from '../../../../core/host/index.ts';
import { founders } from '../hosts.ts';

export const options: ConnectOptions = {
  peers: founders,
  insecure: true,
  readsAt: process.env['HOSTNAME'] === 'client-1' ? 'leader' : 'any',
  onNotice: (line) => process.stderr.write(`${line}\n`),
};

export const group = new GroupClient(options);
