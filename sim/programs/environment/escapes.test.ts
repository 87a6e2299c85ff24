/** A program reaches nothing outside its simulated machine. */
import { once } from 'node:events';
import { createServer, connect } from 'node:net';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';

/** The files that they name do not exist. */
const refused = {
  "require('child_process').exec('./none.sh')": "commands: { 'none.sh': () => 'its output' }",
  "new (require('worker_threads').Worker)(new URL('data:text/javascript,1'))": 'or use the option eval.',
  "require('child_process').execSync('node -e 1')": 'Use spawn, exec or execFile',
  "require('child_process').exec('node a.js | node b.js')": 'Start one simple command at a time',
  "new (require('net').Socket)({ fd: 0 })": 'Use a port or a path.',
  "require('node:sqlite')": 'Make the database a service of its own.',
  "require('vm').measureMemory()": 'Leave it out in simulated runs.',
  "require('v8').promiseHooks.onInit(() => {})": 'Leave it out in simulated runs.',
  "process.dlopen({}, '/app/none.node')": 'with the option modules of its service.',
};

test('a program that uses something that is not simulated gets an error with an alternative', async () => {
  const calls = Object.keys(refused);
  const text = calls
    .map((call) => `try { ${call}; console.log('done'); } catch (e) { console.log(e.message); }`)
    .join('\n');
  const { lines, error } = await runProgram(text, { file: 'refused.cjs', mayFail: true });
  expect(error).toMatchObject({ code: 'UNSUPPORTED' });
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
  const { lines } = await runProgram(
    `const real = Function('return this')();
     const at = ['127.0.0.1', Number(process.env.PORT)];
     const { connect } = real.process.getBuiltinModule('net');
     connect(at[1], at[0]).on('error', (error) => console.log(error.code));
     for (const fetched of [fetch, real.fetch, (0, eval)('fetch')])
       await fetched('http://' + at.join(':')).catch((error) => console.log(error.cause.code));
     for (const { WebSocket } of [real, real.process.getBuiltinModule('http')])
       new WebSocket('ws://' + at.join(':')).onclose = ({ code }) => console.log(code);`,
    { env: { PORT: String(port) } },
  );
  // Connections of the program would arrive before this one of the test.
  await once(connect(port, '127.0.0.1').resume(), 'close');
  server.close();
  expect(lines).toEqual([...Array<string>(4).fill('ECONNREFUSED'), '1006', '1006']);
  expect(connections).toBe(1);
});

test('clock, random numbers, time zone and language depend only on the seed', async () => {
  const text = `
    const real = Function('return this')();
    for (const { Date, Math, crypto, performance, process } of [globalThis, real])
      console.log(Date.now(), Math.random(), crypto.randomUUID(), performance.now(), process.pid, process.uptime());
    console.log(new Event('x').timeStamp, new Date(0).toString(), ['ä', 'z', 'a'].sort((a, b) => a.localeCompare(b)).join(''));
    console.log((1234.5).toLocaleString(), Intl.DateTimeFormat().resolvedOptions().timeZone);`;
  const { lines } = await runProgram(text);
  expect((await runProgram(text)).lines).toEqual(lines);
  expect(lines.slice(2)).toEqual([
    expect.stringContaining('Thu Jan 01 1970 00:00:00 GMT+0000 (Coordinated Universal Time) aäz'),
    '1,234.5 UTC',
  ]);
});
