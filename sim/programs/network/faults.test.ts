/** Each fault of the network, with a program that it catches and the mended twin of that program. */
import { describe, expect, test } from 'vitest';
import * as connections from '../../faults/nemesis/connections.ts';
import * as names from '../../faults/nemesis/names.ts';
import { pause } from '../../faults/nemesis/pauses.ts';
import type { PlannedFault, RunOptions } from '../harness.test-support.ts';
import { folderWith, runHosts } from '../harness.test-support.ts';

const echo = `
  createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7);`;

const prelude = `
  import dns from 'node:dns/promises';
  import { once } from 'node:events';
  import { connect, createServer } from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  const MENDED = process.env.MENDED === '1';
  const say = (...what) => console.log(Math.round(performance.now() / 1000), ...what);
  const open = (host = 'server') => connect(7, host).on('error', () => {});
  /** Resolves to the answer, or to what went wrong. */
  const ask = (socket) => new Promise((done) => {
    socket.once('data', (data) => done(String(data))).once('error', ({ code }) => done(code));
    socket.once('close', () => done('closed')).write('ok', (error) => error && done(error.code));
  });`;

async function linesOf(client: string, options: RunOptions & { server?: string }, isMended = false) {
  const env = { MENDED: isMended ? '1' : '' };
  const files = { 'server.mjs': prelude + (options.server ?? echo), 'client.mjs': prelude + client };
  const hosts = { server: { file: 'server.mjs', env }, client: { file: 'client.mjs', env } };
  return (await runHosts(folderWith(files), hosts, options)).lines;
}

/** The output of a program, and that of its mended twin. */
async function twins(client: string, options: RunOptions & { server?: string }) {
  return { wrong: await linesOf(client, options), mended: await linesOf(client, options, true) };
}

function onServer(fault: PlannedFault['fault'], atMs: number, forMs: number, args = {}): PlannedFault {
  return { fault, hosts: ['server'], atMs, forMs, args };
}

describe('a lasting connection', () => {
  const client = `
    let socket = open().setKeepAlive(true, 1_000);
    await sleep(2_000);
    const answer = await (MENDED ? Promise.race([ask(socket), sleep(1_000)]) : ask(socket));
    say(MENDED && answer !== 'ok' ? await ask(open()) : answer);`;
  const under = (fault: PlannedFault['fault']) =>
    twins(client, { faults: [onServer(fault, 1_200, 1)], durationMs: 1_000_000 });

  test('is reset', async () => {
    expect(await under(connections.connectionReset)).toEqual({
      wrong: ['2 ERR_STREAM_DESTROYED'],
      mended: ['2 ok'],
    });
  });

  test('goes silent, and keep-alive does not end it while a write is unacknowledged', async () => {
    expect(await under(connections.connectionSilent)).toEqual({ wrong: ['927 ETIMEDOUT'], mended: ['3 ok'] });
  });

  test('gets stuck, and TCP never gives up', async () => {
    expect(await under(connections.connectionStuck)).toEqual({ wrong: [], mended: ['3 ok'] });
  });
});

describe('chunks', () => {
  const server = `
    let rest = '';
    createServer((socket) => socket.on('data', (data) => {
      const lines = MENDED ? (rest + data).split(/(?<=\\n)/) : [String(data)];
      rest = lines.at(-1).endsWith('\\n') || !MENDED ? '' : lines.pop();
      for (const line of lines) console.log(line.length);
    })).listen(7);`;
  const writing = (lengths: readonly number[]): string => `
    const socket = open();
    for (const length of ${JSON.stringify(lengths)}) await sleep(100), socket.write('\\n'.padStart(length));`;

  test('of a write that is larger than a packet arrive one by one', async () => {
    const faults = [onServer(connections.writesSplit, 0, 1_000, { bytes: 1_448 })];
    expect(await twins(writing([1_448, 2_000]), { server, faults })).toEqual({
      wrong: ['1448', '1448', '552'],
      mended: ['1448', '2000'],
    });
  });

  test('that queue up during a pause arrive together', async () => {
    const faults = [onServer(pause, 50, 1_000)];
    const { wrong, mended } = await twins(writing([5, 5, 5, 5]), { server, faults });
    expect(wrong.length).toBeLessThan(3);
    expect(mended).toEqual(['5', '5', '5', '5']);
  });
});

describe('at the start', () => {
  const client = `
    let answer = await ask(open());
    while (MENDED && answer !== 'ok') answer = await sleep(1_000).then(() => ask(open()));
    say(answer);`;
  const onClient = (fault: PlannedFault['fault']) => [{ ...onServer(fault, 0, 2_600), hosts: ['client'] }];

  test('a server is not up yet', async () => {
    expect(await twins(client, { faults: [onServer(connections.lateStart, 0, 2_600)] })).toEqual({
      wrong: ['0 ECONNREFUSED'],
      mended: ['3 ok'],
    });
  });

  test('a server closes its first connections', async () => {
    const faults = [onServer(connections.firstConnectionsClosed, 0, 9_000, { count: 2 })];
    expect(await twins(client, { faults })).toEqual({
      wrong: [expect.stringMatching(/^0 (closed|ECONNRESET)$/)],
      mended: ['2 ok'],
    });
  });

  test('lookups fail', async () => {
    const faults = onClient(names.dnsFailure);
    expect(await twins(client, { faults })).toEqual({ wrong: ['0 EAI_AGAIN'], mended: ['3 ok'] });
    const others = `
      say(await dns.resolve4('server').catch(({ code }) => code), (await dns.lookup('localhost')).address);`;
    expect(await linesOf(others, { faults })).toEqual(['0 ESERVFAIL 127.0.0.1']);
  });

  test('lookups wait', async () => {
    const both = `dns.resolve4('server').then(([address]) => say(address)); ${client}`;
    expect(await linesOf(both, { faults: onClient(names.dnsSlow) })).toEqual(['3 10.0.0.1', '3 ok']);
  });
});

describe('a new address', () => {
  const move = onServer(names.newAddress, 1_000, 500);

  test('is not found by a program that has kept the old one', async () => {
    const client = `
      const { address } = await dns.lookup('server');
      await sleep(2_000);
      say(await ask(open(MENDED ? 'server' : address)));`;
    expect(await twins(client, { faults: [move] })).toEqual({ wrong: ['5 EHOSTUNREACH'], mended: ['2 ok'] });
  });

  test('has no name while its host is away', async () => {
    const client = `
      await sleep(1_200);
      say(await ask(open()), await dns.resolve4('server').catch(({ code }) => code));`;
    expect(await linesOf(client, { faults: [move] })).toEqual(['1 ENOTFOUND ENOTFOUND']);
  });

  test('is known to its host at once, and to DNS perhaps later', async () => {
    const server = `${echo} say((await import('node:os')).networkInterfaces().eth0[0].address);`;
    const client = `
      for (const ms of [2_000, 2_000])
        await sleep(ms), say(JSON.stringify(await dns.resolve4('server', { ttl: true })));`;
    expect(await linesOf(client, { server, faults: [move, onServer(names.dnsStale, 1_000, 2_000)] })).toEqual(
      [
        '0 10.0.0.1',
        '0 10.1.0.1',
        '2 [{"address":"10.0.0.1","ttl":5}]',
        '4 [{"address":"10.1.0.1","ttl":5}]',
      ],
    );
  });
});

test.each(['127.0.0.1', '::1', 'localhost'])('a server on %s refuses other hosts', async (address) => {
  const server = `
    createServer((socket) => socket.pipe(socket)).listen(7, MENDED ? '::' : '${address}');
    await sleep(1_000);
    say(await ask(open('${address}')));`;
  const client = `await sleep(100); say(await ask(open()));`;
  expect(await twins(client, { server })).toEqual({
    wrong: ['0 ECONNREFUSED', '1 ok'],
    mended: ['0 ok', '1 ok'],
  });
});
