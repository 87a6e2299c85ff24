/** The peers of a killed program learn of its death as on a real machine, whose kernel goes on. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { crash } from '../../nemesis/crashes.ts';
import { scenario } from '../../../scenarios/author/define.ts';
import { inMacrotask } from '../../../scenarios/run/macrotask.ts';
import { runSeed } from '../../../scenarios/run/run-seed.ts';
import { services } from '../../../scenarios/services/services.ts';

const files = {
  // It reads nothing on its second port.
  'server.mjs': `
    import { once } from 'node:events';
    import { createServer } from 'node:net';
    const ports = (process.env.PORTS ?? '0,0').split(',').map(Number);
    const servers = [createServer((socket) => socket.resume()), createServer({ pauseOnConnect: true }, () => {})];
    for (const [i, server] of servers.entries()) await once(server.listen(ports[i]), 'listening');
    console.log(servers.map((server) => server.address().port).join(','));`,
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
    unread.socket.write('never read');
    setTimeout(() => console.log('ready'), 100);
    for (const { closed } of [idle, late, unread]) console.log(await closed);
    connect({ host, port: reads }).on('error', ({ code }) => console.log('again: ' + code));`,
};

async function onNode(folder: string): Promise<string[]> {
  const server = spawn(process.execPath, [join(folder, 'server.mjs')]);
  const [ports] = (await once(server.stdout, 'data')) as [Buffer];
  const client = spawn(process.execPath, [join(folder, 'client.mjs'), '127.0.0.1', String(ports).trim()]);
  let printed = '';
  client.stdout.on('data', (text) => {
    printed += String(text);
    if (printed === 'ready\n') server.kill('SIGKILL');
  });
  await once(client, 'close');
  return printed.trim().split('\n');
}

async function simulated(from: string): Promise<string[]> {
  const server = { run: './server.mjs', env: { PORTS: '80,81' } };
  const world = scenario({
    name: 'killed',
    durationMs: 10_000,
    process: services({ server, client: { run: './client.mjs', args: ['server', '80,81'] } }, { from }),
    faults: [
      {
        ...crash,
        draw: () => [{ when: { atUs: 2_000_000 }, durationUs: 7_000_000, target: { hosts: [0] }, args: {} }],
      },
    ],
    properties: [],
  });
  const printed: string[] = [];
  const listener = {
    printed: ({ text }: { text?: unknown }, { node }: { node: number }) =>
      void (node === 1 && printed.push(String(text))),
  };
  const { findings } = await inMacrotask(() => runSeed(world, 1, { listener }));
  return [...printed, ...findings.map(({ message }) => message)];
}

test('a killed program: its peers are told, and the next connection is refused', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'killed-'));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const node = await onNode(folder);
    expect(node).toHaveLength(5);
    expect(await simulated(folder)).toEqual(node);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
