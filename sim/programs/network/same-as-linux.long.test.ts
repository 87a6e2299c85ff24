/**
 * Runs the same two programs in the simulator, and on Linux in two network namespaces that are joined by a
 * link with an MTU of 1,500. It needs `ip` and `tc`, and the right to make namespaces.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';
import { waitMs } from '../../../dev/build/time-limits.ts';
import { connectionReset, connectionSilent, writesSplit } from '../../faults/nemesis/connections.ts';
import { newAddress } from '../../faults/nemesis/names.ts';
import type { PlannedFault } from '../harness.test-support.ts';
import { folderWith, runHosts } from '../harness.test-support.ts';

/** The addresses that the simulator gives its first two hosts. */
const [SERVER, CLIENT] = ['10.0.0.1', '10.0.0.2'];
const CLIENT_PORT = 4_000;

const server = `
  import { createServer } from 'node:net';
  const echo = (socket) => socket.on('error', () => {}).pipe(socket);
  const sockets = [];
  createServer((socket) => sockets.push(echo(socket))).listen(7, () => console.log('ready'));
  createServer(echo).listen(8, '127.0.0.1');
  process.on('SIGUSR2', () => sockets[0].resetAndDestroy());`;

/**
 * The client's connection is idle while a fault begins. On Linux, the test says on the client's input when
 * that is done. Then `body` returns what the client has seen.
 */
const clientWith = (body: string): string => `
  import { once } from 'node:events';
  import { connect } from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  const end = (socket) => once(socket, 'data').then(() => 'answer', ({ code }) => code);
  const ask = (port) => end(connect(port, '${SERVER}').end('?'));
  const socket = connect({ host: '${SERVER}', port: 7, localPort: ${CLIENT_PORT}, noDelay: true });
  const ended = end(socket);
  await once(socket, 'connect');
  console.log('ready');
  await sleep(2_000);
  if (process.argv[2] === 'on-linux') await once(process.stdin, 'data');
  const since = performance.now();
  const seen = await (async () => { ${body} })();
  console.log(JSON.stringify({ seen, seconds: Math.round((performance.now() - since) / 100) / 10 }));
  process.exit();`;

interface Result {
  readonly seen: unknown;
  readonly seconds: number;
}

interface Case {
  readonly client: string;
  readonly seen: unknown;
  /**
   * How long the client took on Linux; 0 if it is left out. The simulation is compared with this figure, and
   * not with the time of today's run on Linux, because that grows on a busy machine.
   */
  readonly seconds?: number;
  readonly fault?: Pick<PlannedFault, 'fault' | 'args'> & { readonly forMs?: number };
  /** The same fault on Linux: commands in the server's namespace, or a signal for its program. */
  readonly onLinux?: readonly string[] | 'SIGUSR2';
}

const silence = {
  fault: { fault: connectionSilent },
  onLinux: [`ip rule add ipproto tcp dport ${CLIENT_PORT} blackhole`],
};

/** Sends 20 messages, and finds out whether any came back in parts. */
const splitOf = (bytes: number): string => `
  let parts = 0, read = 0;
  socket.on('data', ({ length }) => { read += length; parts += Number(length < ${bytes}); });
  for (let sent = 1; sent <= 20; sent += 1) {
    socket.write('x'.repeat(${bytes}));
    while (read < sent * ${bytes}) await once(socket, 'data');
  }
  return parts > 0 ? 'in parts' : 'whole';`;
const split = { fault: writesSplit, args: { bytes: 1_448 }, forMs: 60_000 };

const cases: { readonly [name: string]: Case } = {
  'keep-alive ends an idle connection that is silent': {
    ...silence,
    client: `socket.setKeepAlive(true, 3_000); return ended;`,
    seen: 'ETIMEDOUT',
    seconds: 11,
  },
  'keep-alive does not end one with unacknowledged data, and a new one works': {
    ...silence,
    client: `
      socket.setKeepAlive(true, 1_000).write('?');
      return [await Promise.race([ended, sleep(15_000, 'waits')]), await ask(7)];`,
    seen: ['waits', 'answer'],
    seconds: 15,
  },
  'a reset': {
    fault: { fault: connectionReset },
    onLinux: 'SIGUSR2',
    client: `return [await ended, await ask(7)];`,
    seen: ['ECONNRESET', 'answer'],
  },
  'a server on 127.0.0.1': { client: `return ask(8);`, seen: 'ECONNREFUSED' },
  'an address that its host has left': {
    fault: { fault: newAddress },
    onLinux: [`ip address del ${SERVER}/24 dev eth0`, 'ip address add 10.0.0.9/24 dev eth0'],
    client: `return ask(7);`,
    seen: 'EHOSTUNREACH',
    seconds: 3,
  },
  'writes of 1,400 bytes': { fault: split, client: splitOf(1_400), seen: 'whole' },
  'writes of 20,000 bytes': { fault: split, client: splitOf(20_000), seen: 'in parts' },
  'answers that queue up for a reader': {
    client: `
      socket.pause()._handle.readStop();
      for (const text of 'abc') socket.write(text), await sleep(100);
      // The server has sent all three back before it answers on a new connection.
      await ask(7);
      socket.resume()._handle.readStart();
      return String(await once(socket, 'data'));`,
    seen: 'abc',
  },
};

function run(namespace: string, command: string): void {
  execFileSync('ip', ['netns', 'exec', namespace, ...command.split(' ')]);
}

/** Null if namespaces can be made. */
function whyNoNamespaces(): string | null {
  const name = `stormglass-${process.pid}`;
  if (spawnSync('tc', ['-V']).status !== 0) return 'iproute2 is not installed';
  const { status, stderr } = spawnSync('ip', ['netns', 'add', name], { encoding: 'utf8' });
  if (status !== 0) return stderr.trim();
  execFileSync('ip', ['netns', 'del', name]);
  return null;
}

function linkedNamespaces(): readonly [server: string, client: string] {
  const names = [`stormglass-${process.pid}-server`, `stormglass-${process.pid}-client`] as const;
  for (const name of names) {
    execFileSync('ip', ['netns', 'add', name]);
    onTestFinished(() => void execFileSync('ip', ['netns', 'del', name]));
  }
  run(names[0], `ip link add name eth0 type veth peer name eth0 netns ${names[1]}`);
  for (const [i, name] of names.entries()) {
    run(name, `ip address add ${[SERVER, CLIENT][i]}/24 dev eth0`);
    run(name, 'ip link set dev lo up');
    // Without these, a virtual link carries 64 KiB at once, in no time.
    run(name, 'ip link set dev eth0 mtu 1500 gso_max_segs 1 up');
    run(name, 'tc qdisc add dev eth0 root tbf rate 20mbit burst 3000 latency 50ms');
  }
  return names;
}

async function start(namespace: string, file: string) {
  const child = spawn('ip', ['netns', 'exec', namespace, process.execPath, file, 'on-linux'], {
    stdio: ['pipe', 'pipe', 'inherit'],
    timeout: waitMs,
  });
  const closed = once(child, 'close');
  onTestFinished(async () => void (child.kill(), await closed));
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  expect((await lines.next()).value).toBe('ready');
  return { child, lines };
}

async function onLinux(folder: string, { onLinux: fault = [], seen }: Case): Promise<Result> {
  const [ofServer, ofClient] = linkedNamespaces();
  const { child } = await start(ofServer, join(folder, 'server.mjs'));
  const { child: client, lines } = await start(ofClient, join(folder, 'client.mjs'));
  if (fault === 'SIGUSR2') child.kill(fault);
  else for (const command of fault) run(ofServer, command);
  // Linux would remember the old owner of an address for half a minute.
  if (seen === 'EHOSTUNREACH') run(ofClient, 'ip neighbour flush dev eth0');
  client.stdin.write('go');
  return JSON.parse(String((await lines.next()).value)) as Result;
}

async function simulated(folder: string, { fault }: Case): Promise<Result> {
  const faults = fault === undefined ? [] : [{ hosts: ['server'], atMs: 500, forMs: 1, ...fault }];
  const { linesByHost } = await runHosts(folder, { server: 'server.mjs', client: 'client.mjs' }, { faults });
  return JSON.parse(linesByHost['client']!.at(-1)!) as Result;
}

const missing = whyNoNamespaces();
if (missing !== null) process.stderr.write(`The comparison with Linux is skipped: ${missing}\n`);

test.skipIf(missing !== null).each(Object.entries(cases))('%s', async (name, one) => {
  const folder = folderWith({ 'server.mjs': server, 'client.mjs': clientWith(one.client) });
  const [ours, real] = [await simulated(folder, one), await onLinux(folder, one)];
  process.stderr.write(`${name}: ${JSON.stringify({ simulated: ours, linux: real })}\n`);
  expect([ours.seen, real.seen]).toEqual([one.seen, one.seen]);
  expect(Math.abs(ours.seconds - (one.seconds ?? 0))).toBeLessThan(2);
});
