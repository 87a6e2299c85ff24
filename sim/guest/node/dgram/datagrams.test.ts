/** Datagrams over IPv6, which not every machine has, and sockets that share a port. */
import { expect, test } from 'vitest';
import { outputsOf } from '../../../../scenarios/services/same-as-node.test-support.ts';

test('datagrams over IPv6 arrive, and a shared port is heard until its last socket closes', async () => {
  const { simulated } = await outputsOf(`
    import dgram from 'node:dgram';
    import { once } from 'node:events';
    const server = dgram.createSocket('udp6');
    await once(server.bind(0), 'listening');
    const client = dgram.createSocket('udp6');
    client.connect(server.address().port, '::1', () => client.send('over IPv6'));
    console.log(String((await once(server, 'message'))[0]));
    server.close();
    client.close();

    const share = { type: 'udp4', reuseAddr: true };
    const first = dgram.createSocket(share);
    await once(first.bind(5_000), 'listening');
    const second = dgram.createSocket(share);
    await once(second.bind(5_000), 'listening');
    second.close();
    first.send('still heard', 5_000, 'localhost');
    console.log(String((await once(first, 'message'))[0]));
    first.close();`);
  expect(simulated).toEqual(['over IPv6', 'still heard']);
});

test('a datagram may be any view of bytes', async () => {
  const { node, simulated } = await outputsOf(`
    import dgram from 'node:dgram';
    const socket = dgram.createSocket('udp4');
    socket.on('message', (data) => (console.log(data.toString('hex')), socket.close()));
    const views = [new Int8Array([1, 2]).subarray(1), new DataView(new ArrayBuffer(1))];
    socket.bind(0, '127.0.0.1', () => socket.send(views, socket.address().port, '127.0.0.1'));`);
  expect(simulated).toEqual(node);
});
