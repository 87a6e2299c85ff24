import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scenario } from '../../../scenarios/author/define.ts';
import { inMacrotask } from '../../../scenarios/run/macrotask.ts';
import { runSeed } from '../../../scenarios/run/run-seed.ts';
import { services } from '../../../scenarios/services/services.ts';

let from = '';
beforeAll(() => void (from = mkdtempSync(join(tmpdir(), 'escapes-'))));
afterAll(() => rmSync(from, { recursive: true }));

async function linesOf(file: string, text: string, env = {}): Promise<readonly string[]> {
  writeFileSync(join(from, file), text);
  const world = scenario({
    name: 'escapes',
    nodes: 1,
    durationMs: 2_000,
    properties: [],
    process: services({ program: { run: `./${file}`, env } }, { from }),
  });
  const lines: string[] = [];
  const listener = { printed: ({ text }: { text?: unknown }) => void lines.push(String(text)) };
  const { findings } = await inMacrotask(() => runSeed(world, 1, { listener }));
  expect(findings).toEqual([]);
  return lines;
}

/** The files that they name do not exist. */
const refused = {
  "require('child_process').exec('./none.sh')": "commands: { 'none.sh': () => 'its output' }",
  "new (require('worker_threads').Worker)(new URL('data:text/javascript,1'))": 'or use the option eval.',
  "require('child_process').execSync('node -e 1')": 'Use spawn, exec or execFile',
  "require('child_process').exec('node a.js | node b.js')": 'Start one simple command at a time',
  "new (require('net').Socket)({ fd: 0 })": 'Use a port or a path.',
  "require('node:sqlite')": 'Make the database a service of its own.',
  "require('vm').runInNewContext('1')": 'Load the code with require.',
  "require('v8').promiseHooks.onInit(() => {})": 'Leave it out in simulated runs.',
  "process.dlopen({}, './none.node')": 'Leave it out in simulated runs.',
};

test('a program that uses something that is not simulated gets an error with an alternative', async () => {
  const calls = Object.keys(refused);
  const lines = await linesOf(
    'refused.cjs',
    calls
      .map((call) => `try { ${call}; console.log('done'); } catch (e) { console.log(e.message); }`)
      .join('\n'),
  );
  expect(lines).toHaveLength(calls.length);
  for (const [i, call] of calls.entries()) {
    expect(lines[i]).toMatch(/^GUEST_UNSUPPORTED: .* cannot be simulated\. /);
    expect(lines[i]).toMatch(new RegExp(` The call is at /app/refused\\.cjs:${i + 1}\\.$`));
    expect(lines[i]).toContain(refused[call as keyof typeof refused]);
  }
});

test('a program cannot open a real socket', async () => {
  let connections = 0;
  const server = createServer((socket) => {
    connections += 1;
    socket.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const lines = await linesOf(
    'sockets.mjs',
    `const real = Function('return this')();
     const at = ['127.0.0.1', Number(process.env.PORT)];
     const { connect } = real.process.getBuiltinModule('net');
     connect(at[1], at[0]).on('error', (error) => console.log(error.code));
     for (const fetched of [fetch, real.fetch, (0, eval)('fetch')])
       await fetched('http://' + at.join(':')).catch((error) => console.log(error.cause.code));
     // Newer versions of Node have a real one there.
     console.log(real.process.getBuiltinModule('http').WebSocket);`,
    { PORT: String(port) },
  );
  // Real connections would arrive now.
  await new Promise((resolve) => setTimeout(resolve, 50));
  server.close();
  expect(lines).toEqual([...Array<string>(4).fill('ECONNREFUSED'), 'undefined']);
  expect(connections).toBe(0);
});

test('clock, random numbers, time zone and language depend only on the seed', async () => {
  const text = `
    const real = Function('return this')();
    for (const { Date, Math, crypto, performance, process } of [globalThis, real])
      console.log(Date.now(), Math.random(), crypto.randomUUID(), performance.now(), process.pid, process.uptime());
    console.log(new Event('x').timeStamp, new Date(0).toString(), ['ä', 'z', 'a'].sort((a, b) => a.localeCompare(b)).join(''));
    console.log((1234.5).toLocaleString(), Intl.DateTimeFormat().resolvedOptions().timeZone);`;
  const lines = await linesOf('chance.mjs', text);
  expect(await linesOf('chance.mjs', text)).toEqual(lines);
  expect(lines.slice(2)).toEqual([
    expect.stringContaining('Thu Jan 01 1970 00:00:00 GMT+0000 (Coordinated Universal Time) aäz'),
    '1,234.5 UTC',
  ]);
});

test('errors of JSON.parse have the same message on each version of Node', async () => {
  const lines = await linesOf(
    'json.mjs',
    `for (const read of [JSON.parse, (text) => new Response(text).json()])
      try { await read('{"a": 1,}'); } catch ({ name, message, stack }) { console.log(name, message, stack.includes('line')); }`,
  );
  const message = 'SyntaxError Expected double-quoted property name in JSON at position 8 false';
  expect(lines).toEqual([message, message]);
});
