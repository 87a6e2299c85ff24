/** The peers of a killed program learn of its death as on a real machine, whose kernel goes on. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { crash } from '../../faults/nemesis/crashes.ts';
import { folderWith, runHosts } from '../harness.test-support.ts';

const files = {
  // The server reads nothing on its second port.
  'server.mjs': `
    import { once } from 'node:events';
    import { createServer } from 'node:net';
    const ports = (process.env.PORTS ?? '0,0').split(',').map(Number);
    const servers = [createServer((socket) => socket.resume()), createServer({ pauseOnConnect: true }, () => {})];
    for (const [i, server] of servers.entries()) await once(server.listen(ports[i]), 'listening');
    console.log(servers.map((server) => server.address().port).join(','));
    let connections = 0;
    for (const server of servers) server.on('connection', () => (connections += 1) === 3 && console.log('accepted all'));`,
  'client.mjs': `
    import { once } from 'node:events';
    import { connect } from 'node:net';
    const [host, ports] = process.argv.slice(2);
    const [reads, ignores] = ports.split(',').map(Number);
    const open = async (name, port, options) => {
      const told = [];
      const socket = connect({ host, port, ...options });
      for (const event of ['end', 'error']) socket.on(event, (error) => told.push(error?.code ?? event));
      const closed = new Promise((resolve) => socket.on('close', () => resolve(name + ': ' + told.join(', '))));
      await once(socket, 'connect');
      return { socket, closed };
    };
    const idle = await open('idle', reads);
    const late = await open('writes after the end', reads, { allowHalfOpen: true });
    late.socket.on('end', () => {
      late.socket.write('late');
      setTimeout(() => late.socket.write('later'), 100);
    });
    const unread = await open('had sent what was not read', ignores);
    unread.socket.write('never read', () => console.log('ready'));
    for (const { closed } of [idle, late, unread]) console.log(await closed);
    connect({ host, port: reads }).on('error', ({ code }) => console.log('again: ' + code));`,
};

async function onNode(folder: string): Promise<string[]> {
  const server = spawn(process.execPath, [join(folder, 'server.mjs')]);
  onTestFinished(() => void server.kill('SIGKILL'));
  const [ports] = (await once(server.stdout, 'data')) as [Buffer];
  const client = spawn(process.execPath, [join(folder, 'client.mjs'), '127.0.0.1', String(ports).trim()]);
  let printed = '';
  client.stdout.on('data', (text) => void (printed += String(text)));
  await Promise.all([once(server.stdout, 'data'), once(client.stdout, 'data')]);
  server.kill('SIGKILL');
  await once(client, 'close');
  return printed.trim().split('\n');
}

test('a killed program: its peers are told, and the next connection is refused', async () => {
  const folder = folderWith(files);
  const hosts = {
    server: { file: 'server.mjs', env: { PORTS: '80,81' } },
    client: { file: 'client.mjs', argv: ['server', '80,81'] },
  };
  const faults = [{ fault: crash, hosts: ['server'], atMs: 2_000, forMs: 7_000 }];
  const { linesByHost } = await runHosts(folder, hosts, { faults });
  const node = await onNode(folder);
  expect(node).toHaveLength(5);
  expect(linesByHost['client']).toEqual(node);
});
