import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Fault } from '../../../../scenarios/index.ts';
import { scenario } from '../../../../scenarios/author/define.ts';
import { inMacrotask } from '../../../../scenarios/run/macrotask.ts';
import { runSeed } from '../../../../scenarios/run/run-seed.ts';
import { services } from '../../../../scenarios/services/services.ts';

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

let from = '';
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'connecting-'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(from, name), text);
});
afterAll(() => rmSync(from, { recursive: true }));

/** Hosts 3 and 4 lose power, and do not restart. */
const powerCut: Fault = {
  id: 'power-cut',
  draw: () => [{ when: { atUs: 50_000 }, durationUs: 60_000_000, target: { hosts: [3, 4] }, args: {} }],
  start: (control, hosts) => hosts.forEach((host) => control.crash(host, true)),
  stop: (control, hosts) => hosts.forEach((host) => control.restart(host)),
};

test('a host that is down does not answer, a program that has ended refuses connections, and clients then try the next host', async () => {
  const run = './greeter.mjs';
  const system = services(
    {
      asker: './asker.mjs',
      here: { run, env: { NAME: 'hello' } },
      ended: { run, env: { ENDS: 'yes' } },
      away: { run },
      both: { run, replicas: 2, env: (replica) => ({ NAME: `replica ${replica}` }) },
    },
    { from },
  );
  const world = scenario({
    name: 'connecting',
    nodes: 6,
    durationMs: 20_000,
    properties: [],
    faults: [powerCut],
    process: system,
    network: { lossPpm: 0 },
  });
  const events: unknown[] = [];
  const listener = { printed: ({ text }: { text?: unknown }) => void events.push(text) };
  const { findings } = await inMacrotask(() => runSeed(world, 1, { listener }));
  expect(findings).toEqual([]);
  expect(events.slice(0, 5)).toEqual([
    'here hello soon',
    'ended ECONNREFUSED soon',
    'away silent late',
    '10.0.0.77 silent late',
    '192.0.2.1 EHOSTUNREACH soon',
  ]);
  // The first host is down, and its attempt takes a quarter of a second.
  expect(new Set(events.slice(5))).toEqual(new Set(['both replica 2 soon', 'both replica 2 late']));
});
