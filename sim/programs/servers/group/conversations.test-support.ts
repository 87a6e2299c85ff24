import { replicaCodec } from '../../../../core/codec.ts';
import { encodeHandshake, greetingOf, ping } from '../../../../core/host/network/handshake.ts';
import { attachServer } from '../index.ts';
import { builtIn, type Subject } from '../unruly-clients.test-support.ts';
import type { GroupSettings } from './replica-host.ts';

const settings: GroupSettings = { name: 'server', replicas: new Map([[0, 'server']]), optionsAt: () => ({}) };
const from = { cluster: 'c', role: 'client', id: 7, instance: '', boot: 1, target: 0, report: null } as const;

export function subject(): Subject {
  // The server is in its second boot when the orderly clients come.
  const asked = [1, 2].flatMap((boot) => [
    {
      type: 'request',
      boot,
      attempt: 1,
      command: { kind: 'open', client: 7, nonce: boot, ttlUs: 5_000_000 },
    },
    { type: 'read', boot, attempt: 2, op: { f: 'get', key: 'stock' } },
    { type: 'members', boot, attempt: 3 },
  ]);
  const frames = [encodeHandshake(greetingOf(from)), ping, ...asked.map(replicaCodec.encode)];
  const server = builtIn('group', {
    prepare(guest) {
      Object.assign(guest.program, { settings });
      attachServer(guest);
    },
  });
  const messages = frames.map((frame) => Buffer.from(frame));
  return { hosts: { server }, conversations: [{ port: 7000, messages, answer: '0=server:7000' }] };
}
