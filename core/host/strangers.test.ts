/** A replica's limits for those who connect and then misbehave. */
import { once } from 'node:events';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { limits } from '../errors.ts';
import { parseAddress } from './network/address.ts';
import { encodeHandshake, greetingOf, handshakeBytesMax } from './network/handshake.ts';
import type { TlsFiles } from './index.ts';
import { RealGroup } from './real-group.test-support.ts';
import { TestAuthority } from './tls/authority.test-support.ts';
import { readTexts } from './tls/credentials.ts';

let group: RealGroup;
let authority: TestAuthority;
let tls: TlsFiles;
const open = new Set<Socket>();

beforeEach(async () => {
  group = await RealGroup.ofSize(2);
  authority = new TestAuthority(group.root, group.cluster);
  tls = authority.files('client', 'a');
  await group.start(0, { tls: authority.files('replica', 0) });
});
afterEach(async () => {
  for (const socket of open) socket.destroy();
  await group.end();
});

function kept<S extends Socket>(socket: S): S {
  open.add(socket);
  return socket
    .on('error', () => {})
    .on('close', () => open.delete(socket))
    .resume();
}

const plain = (): Socket => kept(connect(parseAddress(group.peers[0]!)));
const secure = (): Socket =>
  kept(connectTls({ ...parseAddress(group.peers[0]!), ...readTexts(tls), rejectUnauthorized: false }));

function greeted(cluster = group.cluster): Socket {
  const socket = secure();
  const from = { cluster, role: 'client', id: 1, instance: '', boot: 1, target: 0, report: null } as const;
  socket.write(encodeHandshake(greetingOf(from)));
  return socket;
}

/** The first four bytes of a frame of that size. */
function header(bytes: number): Buffer {
  return Buffer.from(Uint32Array.of(bytes - 4).buffer);
}

/** Nothing commits until the second replica has got through to the first one. */
async function expectGroupToWork(): Promise<void> {
  await group.start(1, { tls: authority.files('replica', 1) });
  await group.client({ tls }).put('a', 1);
}

test('a frame past its limit is refused at its first bytes: a small limit before the greeting', async () => {
  secure().write(header(handshakeBytesMax + 1));
  await group.noticed(/a stranger sent a frame of more bytes than a message may have \(from 127.0.0.1/);
  greeted().write(header(limits.messageBytes + 1));
  await group.noticed(/a client sent a frame of more bytes than a message may have \(from .*client a\)/);
  await expect.poll(() => open.size).toBe(0);
});

test('a thousand idle connections lock nobody out, are closed, and cost a few lines', async () => {
  // On a busy machine, the first connections time out before the last are accepted.
  const refill = (): string => {
    for (let i = open.size; i < 1_000; i += 1) plain().write(i < 800 ? Uint8Array.of(0x16, 3, 1) : '');
    return group.notices.join('\n');
  };
  await expect
    .poll(refill, { interval: 500 })
    .toMatch(/a stranger was dropped: 512 connections have not greeted yet/);
  await Promise.all([1, 2, 3].map(() => once(secure(), 'secureConnect')));
  await expectGroupToWork();
  await expect.poll(() => open.size).toBe(0);
  await group.noticed(/a stranger sent no greeting within 2 s/);
  await group.noticed(/a stranger sent no greeting within 5 s/);
  expect(group.notices.filter((line) => line.includes('stranger')).length).toBeLessThan(10);
});

test('half-sent frames of clients take 64 MiB at most', async () => {
  const nearlyAll = Buffer.concat([header(limits.messageBytes)], limits.messageBytes - 1);
  for (let i = 0; i < 20; i += 1) greeted().write(nearlyAll);
  await group.noticed(/a client was dropped: unfinished frames and unread responses take over 64 MiB/);
  await expect.poll(() => open.size).toBeLessThanOrEqual(16);
  await expectGroupToWork();
});

test('a stranger cannot write lines of its own into the log', async () => {
  greeted('x\nterm 9: replica 1 leads');
  await group.noticed(/it belongs to cluster "x\\nterm 9/);
});
