/** The faults and the clients of `raftScenario()` that need a working cluster, on small programs. */
import { expect, test } from 'vitest';
import { heldConnections, lateFileOperations } from '../../../sim/faults/nemesis/late-things.ts';
import { raft } from '../../cli/programs/templates/raft-template.ts';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { exactly, raftScenario, scenario, services } from '../../backends/index.ts';
import { folderWith } from '../../../dev/build/folders.ts';

/** Where the example applies a write. */
const SET = /(\w+)\.set\(([\w.]*key),/;

const from = folderWith({
  'unordered.mjs': `
    import { readFile, writeFile } from 'node:fs/promises';
    import { setTimeout as sleep } from 'node:timers/promises';
    for (let term = 1; ; term += 2) {
      const first = writeFile('term', String(term));
      await sleep(100);
      await Promise.all([first, writeFile('term', String(term + 1))]);
      if (Number(await readFile('term')) === term) throw new Error('the term on the disk went back');
    }`,
  'server.mjs': `
    import { createServer } from 'node:net';
    let last = 0;
    createServer((socket) => socket.on('data', (data) => {
      const numbers = String(data).trim().split(' ').map(Number);
      if (numbers[0] < last - 3) throw new Error('a message was overtaken');
      last = numbers.at(-1);
    })).listen(7000);`,
  'sender.mjs': `
    import { connect } from 'node:net';
    await new Promise((resolve) => setTimeout(resolve, 100));
    const sockets = [0, 1].map(() => connect(7000, 'server').setNoDelay());
    let number = 0;
    setInterval(() => sockets[(number += 1) % 2].write(number + ' '), 100);`,
});

function timelineOf(hosts: Record<string, string>, fault: ReturnType<typeof heldConnections>) {
  const process = services(hosts, { from });
  const late = scenario({ name: 'late', durationMs: 4_000, process, faults: [fault], properties: [] });
  return inMacrotask(() => {
    const failed = [1, 2, 3].map((seed) => runSeed(late, seed)).find(({ findings }) => findings.length > 0);
    return [failed?.findings[0]?.message, ...(failed?.timeline ?? []).map(({ text }) => text)].join('\n');
  });
}

test('a late operation on a file is overtaken, and the timeline names it', async () => {
  const text = await timelineOf({ a: './unordered.mjs' }, lateFileOperations(200_000));
  expect(text).toContain('the term on the disk went back');
  expect(text).toMatch(/one operation of a on a file waited in \w+\(/);
});

test('a held connection is overtaken by another, and the timeline names it', async () => {
  const text = await timelineOf({ server: './server.mjs', sender: './sender.mjs' }, heldConnections(200_000));
  expect(text).toContain('a message was overtaken');
  expect(text).toMatch(/connection \d from sender to server delivered nothing for /);
});

test.each(['raft-1', 'raft-2', 'raft-3'])(
  '%s cannot hide that it has missed one early write',
  async (wrong) => {
    const edited = (text: string): string =>
      text
        .replace('  return reply(true);', '  await sync();\n$&')
        .replace(SET, "if (process.env['MISSES'] !== $2) $&");
    const files = raft(20).files.map(({ path, text }) => [path, edited(text)]);
    const replicaOf = (name: string) => ({
      run: './server.ts',
      port: 7000,
      env: { MEMBERS: 'raft-1,raft-2,raft-3', MISSES: name === wrong ? 'k2' : '' },
    });
    const replicas = Object.fromEntries(
      ['raft-1', 'raft-2', 'raft-3'].map((name) => [name, replicaOf(name)]),
    );
    const options = { replicas, client: './client.ts', electionMs: 200, durationMs: 6_000, crashes: false };
    const diverged = raftScenario({ from: folderWith(Object.fromEntries(files)), ...options });
    const { findings } = await inMacrotask(() => runSeed(diverged, 9, { withTimeline: false }));
    expect(findings[0]?.message).toMatch(/“read k2” returned null/);
  },
);

test('a run in which a join never works names that request and its answer', async () => {
  const server = `import { createServer } from 'node:http';
    createServer((_, response) => response.writeHead(404).end('no such page')).listen(8001);`;
  const replica = { run: './server.mjs', port: 8001 };
  const unjoined = raftScenario({
    from: folderWith({ 'server.mjs': server }),
    replicas: { a: replica, b: replica, c: replica },
    write: 'PUT /$key $value',
    join: ['GET a:8001/join'],
    electionMs: 50,
    crashes: false,
    faults: [],
  });
  const { unserved } = await inMacrotask(() => runSeed(unjoined, 1));
  expect(unserved).toContain('a request of the option join never worked: a answered 404 no such page');
});

test('writes are acknowledged from the second one on, although the load does not read their keys', async () => {
  const server = `import { createServer } from 'node:http';
    const values = new Map();
    createServer(({ method, url }, response) => {
      const [, key, value] = url.split('/');
      if (method === 'PUT') values.set(key, value);
      response.end(method === 'PUT' ? 'stored' : values.get(key));
    }).listen(8001);`;
  const replica = { run: './server.mjs', port: 8001 };
  const usual = raftScenario({
    from: folderWith({ 'server.mjs': server }),
    replicas: { a: replica, b: replica, c: replica },
    write: 'PUT /$key/$value',
    read: 'GET /$key',
    electionMs: 50,
    crashes: false,
    faults: [],
  });
  const operations = [2, 3, 4].map((n) => ({
    atMs: 500 * n,
    client: 'client-1',
    op: { f: 'write', key: `k${n}`, value: `v${n}` },
  }));
  const run = exactly(usual, { servers: 3, operations, untilMs: 3_000 });
  const outcomes: unknown[] = [];
  await inMacrotask(() => runSeed(run, 1, { listener: { completed: (o) => void outcomes.push(o.outcome) } }));
  expect(outcomes).toEqual(['info', 'ok', 'ok']);
});
