import { createServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import type { Address } from './address.ts';
import { ClientLinks } from './client-links.ts';
import { showMemberList } from './member-list.ts';
import { Network } from './network.ts';

const servers: Server[] = [];
afterEach(() => servers.splice(0).forEach((server) => server.close()));

/** An address that hangs up on everyone, like a replica that is down. */
async function silent(onCall: () => void): Promise<Address> {
  const server = createServer((socket) => {
    onCall();
    socket.destroy();
  });
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

test('a client that reaches no member tries the given addresses too, and keeps trying the members', async () => {
  let calls = 0;
  const given = await silent(() => (calls += 1));
  const member = await silent(() => {});
  const followed: (readonly number[])[] = [];
  const links = new ClientLinks('c', 1, new Map([[0, given]]), new Network({}), {
    frame: () => true,
    lost: () => {},
    mayHaveChanged: () => {},
    follows: (ids) => void followed.push(ids),
    notice: () => {},
  });
  try {
    const hosts = showMemberList({ next: 4, addresses: new Map([[3, member]]) });
    links.learn({ voters: [3], learners: [], since: 9, hosts });
    await expect.poll(() => followed.length).toBeGreaterThan(1);
    expect(followed[1]).toContain(3);
    const before = calls;
    await expect.poll(() => calls).toBeGreaterThan(before);
  } finally {
    links.close();
  }
});
