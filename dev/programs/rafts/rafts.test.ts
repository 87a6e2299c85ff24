import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { raftProject } from './rafts.test-support.ts';

const inOneLine = (text: string) => text.replaceAll(/\s+/g, ' ');

test('two commands find a mistake in a Raft without notes, and mark the message at its line', async () => {
  const { init, run } = raftProject();
  const written = await init('TRANSPORT=grpc MISTAKE=commits-early');
  expect([written.code, inOneLine(written.out)]).toEqual([
    0,
    expect.stringMatching(
      /Raft over gRPC.* a write was read back.* still have their state.* pre-vote, .* can check elections and logs/,
    ),
  ]);
  const { code, out } = await run(5);
  expect([code, inOneLine(out)]).toEqual([
    1,
    expect.stringMatching(
      /seed \d raft-\d broke a rule of Raft as leader of term \d+: it commits entry \d+ without a majority.* The consequence: .* > .*This breaks a rule of Raft \(raft\.mjs:\d+\)/,
    ),
  ]);
});

test('a follower that is refused for ever is found, with the line that sends the same entries', async () => {
  const { init, command } = raftProject();
  await init('TRANSPORT=udp MISTAKE=never-goes-back');
  // In seeds 1 and 4, both followers are refused. Clients notice that, so `raft-progress` reports it first.
  const { code, out } = await command(
    ...'run --first 5 --seeds 5 --workers 1 --fail-fast --no-shrink'.split(' '),
  );
  expect([code, inOneLine(out)]).toEqual([
    1,
    expect.stringMatching(
      /followers-catch-up .* raft-\d does not catch up .* \d+ times, raft-\d refused\. .* sent raft-\d AppendEntries .*\(raft\.mjs:\d+\)/,
    ),
  ]);
  const [, repro] = /replay (\S+\.json)/.exec(out)!;
  expect(inOneLine((await command('replay', repro!)).out)).toMatch(
    /Same run: .* followers-catch-up violated/,
  );
});

test('a correct Raft in memory passes with a client module, and the summary says what was not tried', async () => {
  const { init, run } = raftProject({
    'client.mjs': `
      export async function write({ key, value, host, port, signal }) {
        const response = await fetch(\`http://\${host}:\${port}/kv/\${key}\`, { method: 'PUT', body: JSON.stringify({ value }), signal });
        if (!response.ok) throw new Error(await response.text());
      }`,
  });
  expect(inOneLine((await init('TRANSPORT=udp STORAGE=memory', ['--client', 'client.mjs'])).out)).toContain(
    'so no fault crashes them',
  );
  const { code, out } = await run(1);
  expect([code, inOneLine(out)]).toEqual([
    0,
    expect.stringMatching(
      /checked election-safety .* raft-progress \(recoveries: 1\).* unchecked crashes and power cuts/,
    ),
  ]);
});

test('replicas that pass MessagePack through Redis get a Redis, and their logs are checked', async () => {
  const { init, run } = raftProject();
  expect(inOneLine((await init('TRANSPORT=redis')).out)).toMatch(
    /redis is the built-in redis\(\).* a write was read back.* still have their state.* can check elections and logs/,
  );
  const { code, out } = await run(1);
  expect([code, out]).toEqual([0, expect.not.stringMatching(/warning|unchecked/)]);
});

test('an encrypted Raft behind a gateway is tested through its clients, and the summary names the other rules', async () => {
  const replica = (id: number) =>
    `  node${id}: { build: ., container_name: raft${id}, environment: { ID: ${id}, TRANSPORT: udp, ENCRYPTION: xor, PEERS: '1@raft1:7101,2@raft2:7101,3@node3:7101' } }`;
  const { command, run } = raftProject({
    Dockerfile: 'FROM node:20\nCMD ["node", "server.mjs"]',
    'compose.yml': `services:\n${[1, 2, 3].map(replica).join('\n')}\n  gateway: { build: ., command: node gateway.mjs }`,
    'gateway.mjs': `
      import { createServer } from 'node:http';
      import { text } from 'node:stream/consumers';
      let turn = 0;
      createServer(async (request, response) => {
        try {
          const { method, url } = request;
          const body = (await text(request)) || undefined;
          const reply = await fetch(\`http://raft\${1 + (turn++ % 3)}:8101\${url.replace('/api', '/kv')}\`, { method, body });
          const content = await reply.text();
          response.writeHead(reply.status).end(content);
        } catch {
          response.writeHead(502).end();
        }
      }).listen(3000);`,
  });
  const write = `curl -X PUT localhost:3000/api/$key --json '{"value":"$value"}'`;
  const written = await command(
    'init',
    'raft',
    '--compose',
    'compose.yml',
    '--write',
    write,
    '--read',
    '/api/$key',
  );
  expect(inOneLine(written.out)).toMatch(
    /gateway listens on 3000 \(clients\).* a write was read back.* writes failed for up to \d+ ms.* still have their state.* Next: npx stormglass run/,
  );
  const { code, out } = await run(1);
  expect([code, inOneLine(out)]).toEqual([
    0,
    expect.stringMatching(/checked linearizable.* unchecked election-safety.* unknown the encoding is not/),
  ]);
});

test('a gateway that runs the same file is no replica, and fixed addresses and .env reach the run', async () => {
  const replica = (id: number) =>
    `  n${id}: { build: ., environment: [ID=${id}, PEERS], networks: { raft: { ipv4_address: 172.28.0.1${id} } } }`;
  const { folder, command, run } = raftProject({
    Dockerfile: 'FROM node:20\nCMD ["node", "main.mjs"]',
    '.env': 'PEERS=1@172.28.0.11:7101,2@172.28.0.12:7101,3@n3.raft:7101',
    'compose.yml': `services:\n  front: { build: . }\n${[1, 2, 3].map(replica).join('\n')}\nnetworks: { raft: { name: raft } }`,
    'main.mjs': `await import(process.env.ID ? './server.mjs' : './front.mjs');`,
    'front.mjs': `
      import { createServer } from 'node:http';
      createServer((request, response) => response.end()).listen(3000);
      setInterval(() => fetch('http://n1:7101/status').then((one) => one.text()).catch(() => {}), 1_000);`,
  });
  const requests = ['--write', 'PUT /kv/$key {"value":"$value"}', '--read', 'GET /kv/$key'];
  expect(inOneLine((await command('init', 'raft', '--compose', 'compose.yml', ...requests)).out)).toMatch(
    /Replicas: n1 .* n2 .* n3 .* Services: front listens on 3000 Clients: a write was read back/,
  );
  expect(readFileSync(join(folder, 'stormglass/raft.scenario.mjs'), 'utf8')).not.toContain('@172');
  expect(await run(1)).toMatchObject({ code: 0, out: expect.stringContaining('log-matching (entries') });
});

test('if a native addon keeps the replicas from starting, the scenario is written, and the advice works', async () => {
  const { folder, command } = raftProject({
    'replica.cjs': `require('leveldown'); ${silent}`,
    'node_modules/leveldown/package.json': '{ "name": "leveldown" }',
    'node_modules/leveldown/index.js': "module.exports = require('./leveldown.node');",
    'node_modules/leveldown/leveldown.node': '',
    'memory.cjs': '',
  });
  const init = (...more: string[]) =>
    command('init', 'raft', '--node', 'node replica.cjs 1', '--node', 'node replica.cjs 2', ...more);
  expect(await init()).toMatchObject({
    code: 2,
    err: expect.stringContaining('--modules leveldown=STAND-IN'),
  });
  expect(readFileSync(join(folder, 'stormglass/raft.scenario.mjs'), 'utf8')).toContain(
    'To do: give each replica modules',
  );
  expect((await init('--modules', 'leveldown=./memory.cjs')).out).toContain('raft-2 listens on 2');
  expect((await init()).err).toContain('raft.scenario.mjs stays as it was');
});

const silent = `require('node:net').createServer().listen(Number(process.argv[2]));`;

test('without a message of Raft, both commands end with exit code 4, and a changed scenario is kept', async () => {
  const { folder, command, run } = raftProject({ 'silent.cjs': silent });
  const init = () => command('init', 'raft', '--node', 'node silent.cjs 1', '--node', 'node silent.cjs 2');
  expect([(await init()).code, (await init()).code]).toEqual([4, 4]);
  const { code, out } = await run(1);
  expect([code, out]).toEqual([4, expect.stringContaining('The function "message" of')]);
  const file = join(folder, 'stormglass/raft.scenario.mjs');
  writeFileSync(file, `${readFileSync(file, 'utf8')}// mine\n`);
  expect(await init()).toMatchObject({ code: 2, err: expect.stringContaining('FILES_EXIST') });
});

test('a program that forks the replicas gives each a host, and one that holds them all is refused', async () => {
  const { folder, command } = raftProject({
    'silent.cjs': silent,
    'forks.cjs': `for (const port of ['1', '2']) require('node:child_process').fork('silent.cjs', [port], { env: { ...process.env, ID: port } });`,
    'all.cjs': `
      const socket = require('node:dgram').createSocket('udp4').bind(7000);
      socket.send('{"term":1,"candidateId":1}', 7000, 'localhost');`,
  });
  await command('init', 'raft', '--node', 'node forks.cjs');
  expect(readFileSync(join(folder, 'stormglass/raft.scenario.mjs'), 'utf8')).toContain(
    "'raft-2': { run: '../silent.cjs', args: ['2'], env: { ID: '2' }, port: 2 },",
  );
  expect(await command('init', 'raft', '--node', 'node all.cjs')).toMatchObject({
    code: 2,
    err: expect.stringContaining('all replicas share one process'),
  });
});
