import { expect, test } from 'vitest';
import { powerCut } from '../../../faults/nemesis/crashes.ts';
import { folderWith, runHosts } from '../../harness.test-support.ts';

const files = {
  'greeter.mjs': `
    import { createServer } from 'node:net';
    if (process.env.ENDS) process.exit(0);
    createServer((socket) => socket.end(process.env.NAME)).listen(80);`,
  'asker.mjs': `
    import { connect } from 'node:net';
    const ask = (host) => new Promise((answered) => {
      const since = performance.now();
      const socket = connect({ host, port: 80, timeout: 1_000 });
      const end = (what) => answered(console.log(host, what, performance.now() - since > 240 ? 'late' : 'soon')) ?? socket.destroy();
      socket.on('data', (name) => end(String(name))).on('timeout', () => end('silent')).on('error', (error) => end(error.code));
    });
    await new Promise((soon) => setTimeout(soon, 100));
    for (const host of ['here', 'ended', 'away', '10.0.0.77', '192.0.2.1']) await ask(host);
    for (let i = 0; i < 8; i += 1) await ask('both');`,
};

test('a host that is down does not answer, a program that has ended refuses connections, and clients then try the next host', async () => {
  const file = 'greeter.mjs';
  const hosts = {
    asker: 'asker.mjs',
    here: { file, env: { NAME: 'hello' } },
    ended: { file, env: { ENDS: 'yes' } },
    away: file,
    'both-1': { file, env: { NAME: 'replica 1' } },
    'both-2': { file, env: { NAME: 'replica 2' } },
  };
  const faults = [{ fault: powerCut, hosts: ['away', 'both-1'], atMs: 50, forMs: 60_000 }];
  const { lines } = await runHosts(folderWith(files), hosts, { faults });
  expect(lines.slice(0, 5)).toEqual([
    'here hello soon',
    'ended ECONNREFUSED soon',
    'away silent late',
    '10.0.0.77 silent late',
    '192.0.2.1 EHOSTUNREACH soon',
  ]);
  // The first host is down, and its attempt takes a quarter of a second.
  expect(new Set(lines.slice(5))).toEqual(new Set(['both replica 2 soon', 'both replica 2 late']));
});
