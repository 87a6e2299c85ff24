import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';
import { expectSameSockets, noName } from '../net/sockets.test-support.ts';

test('datagrams and names', () =>
  expectSameSockets(`
    import dgram from 'node:dgram';
    import dns from 'node:dns';
    const [one, two] = [dgram.createSocket('udp4'), dgram.createSocket('udp4')];
    one.bind(0, '127.0.0.1');
    await once(one, 'listening');
    const { port } = one.address();
    one.on('message', (data, { size, family, port }) => one.send(['re: ', data, ' ' + size + ' ' + family], port, '127.0.0.1'));
    two.send(Buffer.from('a question'), 2, 8, port, 'localhost', (error, length) => tell('sent', error, length));
    tell('answer', String((await once(two, 'message'))[0]));
    one.close(() => tell('one', 'closed'));
    try { one.send('x', port); } catch (error) { tell('one', error.code, error.message); }
    two.send('nobody listens, and an unconnected socket is not told', port, '127.0.0.1');
    const three = dgram.createSocket('udp4');
    three.connect(port, '127.0.0.1', () => three.send('nobody listens', (error) => tell('three', error)));
    const [refused] = await once(three, 'error').catch((error) => [error]);
    tell('three', refused.code, refused.syscall, refused.message);
    three.close();
    two.close();
    const { lookup } = dns.promises;
    for (const name of ['127.0.0.1', '${noName}'])
      tell('names', JSON.stringify(await lookup(name, { all: true }).catch(({ code, hostname, message }) => ({ code, hostname, message }))));`));

// Not every machine has IPv6, so this is not compared with Node.
test('datagrams over IPv6 arrive, and a shared port is heard until its last socket closes', async () => {
  const { lines } = await runProgram(`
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
  expect(lines).toEqual(['over IPv6', 'still heard']);
});

test('a datagram may be any view of bytes', () =>
  expectSameAsNode(`
    import dgram from 'node:dgram';
    const socket = dgram.createSocket('udp4');
    socket.on('message', (data) => (console.log(data.toString('hex')), socket.close()));
    const views = [new Int8Array([1, 2]).subarray(1), new DataView(new ArrayBuffer(1))];
    socket.bind(0, '127.0.0.1', () => socket.send(views, socket.address().port, '127.0.0.1'));`));
