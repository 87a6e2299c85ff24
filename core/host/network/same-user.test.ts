/** What real replicas and clients do with a process that does not know the user's secret. */
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { Socket } from 'node:net';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { RealGroup } from '../real-group.test-support.ts';
import { parseAddress } from './address.ts';
import { decodeHandshake, encodeHandshake, greetingOf } from './handshake.ts';
import type { Handshake } from './handshake.ts';
import { readSecret } from './secret.ts';

let group: RealGroup;
beforeEach(async () => {
  group = await RealGroup.ofSize(2);
  await group.start(0);
});
afterEach(() => {
  vi.restoreAllMocks();
  return group.end();
});

/** Listens at the address of replica 1, which is down. */
async function impostor(serve: (socket: Socket) => void): Promise<void> {
  const server = createServer((socket) => serve(socket.on('error', () => {})));
  onTestFinished(() => void server.close());
  await once(server.listen(parseAddress(group.peers[1]!)), 'listening');
}

/** It answers each frame with the next of these. */
function says(...answers: readonly Handshake[]): (socket: Socket) => void {
  return (socket) => {
    const left = [...answers];
    socket.on('data', () => left.length > 0 && socket.write(encodeHandshake(left.shift()!)));
  };
}

function noticeOfClient(): Promise<string> {
  return new Promise((onNotice) => group.client({ peers: [group.peers[1]!], onNotice }));
}

/** The sockets of this test then seem to be another user's. */
const disownSockets = () => vi.spyOn(process as { geteuid(): number }, 'geteuid').mockReturnValue(54_321);
const accepted = { kind: 'accepted', id: 1, instance: 'a', boot: 1, report: null } as const;

test('a client of an older release is told why it is refused', async () => {
  const socket = connect(parseAddress(group.peers[0]!));
  onTestFinished(() => void socket.destroy());
  const from = { role: 'client', id: 1, instance: '', boot: 1, target: 0, report: null } as const;
  socket.write(encodeHandshake(greetingOf({ ...from, cluster: group.cluster })));
  const [frame] = (await once(socket, 'data')) as [Buffer];
  expect(decodeHandshake(frame)).toMatchObject({ kind: 'refused', code: 'OTHER_USER' });
});

test('a process that passes the proof on to a replica does not get in, and never sees the secret', async () => {
  let seen = '';
  await impostor((socket) => {
    const onward = connect(parseAddress(group.peers[0]!)).on('error', () => {});
    socket.pipe(onward).pipe(socket);
    for (const side of [socket, onward]) side.on('data', (chunk) => (seen += String(chunk)));
  });
  expect(await noticeOfClient()).toContain('refused: OTHER_USER');
  expect(seen).not.toContain(readSecret());
});

test('a process that sends a challenge is not believed without a proof of its own', async () => {
  const challenge = { kind: 'refused', code: 'OTHER_USER', text: '', nonce: 'n' } as const;
  await impostor(says(challenge, { kind: 'proof', nonce: 'n', proof: '0'.repeat(64) }, accepted));
  expect(await noticeOfClient()).toContain('is not trusted: it does not know the secret');
});

test.each([accepted, { kind: 'refused', code: 'OLD_COPY', text: '' } as const])(
  'a process of another user that poses as an older release is not believed when it says $kind',
  async (answer) => {
    disownSockets();
    await impostor(says(answer));
    expect(await noticeOfClient()).toContain('is not trusted: it runs as another user');
    await group.noticed(/n0: replica 1 at .* is not trusted/);
  },
);

test.runIf(process.platform === 'linux')('an older replica of the same user is believed', async () => {
  await impostor(says(accepted));
  await new Promise<void>((onConnected) => group.client({ peers: [group.peers[1]!], onConnected }));
});
