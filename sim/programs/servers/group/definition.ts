import type { ServerDefinition } from '../definition.ts';
import { protocol, type GroupRequest } from './protocol.ts';
import { ReplicaHost } from './replica-host.ts';

export const group: ServerDefinition<GroupRequest> = {
  name: 'group',
  protocol,
  faults: { role: 'database', hasLeader: true },
  lockFacts: () => ({ isDurable: true }),
  makeHost: (guest) => new ReplicaHost(guest),
};
