/** A program ends when it has nothing left to do, or when an error ends it. */
import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';
import { outputsOf } from '../same-as-node.test-support.ts';
import { expectSameEnding, printEnd } from './ending.test-support.ts';

test('it ends after its last timer, and waits for none with unref()', () =>
  expectSameEnding(`
    setInterval(() => {}, 5).unref();
    setTimeout(() => console.log('never'), 60_000).unref();
    setImmediate(() => {
      console.log('immediate');
      setTimeout(() => console.log('late'), 20);
    });
    console.log('begins');`));

test('a listener of beforeExit can go on', () =>
  expectSameEnding(`
    let rounds = 0;
    process.on('beforeExit', () => ++rounds < 3 && setImmediate(() => console.log('round', rounds)));`));

test('the exit code that it sets', () =>
  expectSameEnding(`
    process.exitCode = 3;`));

test('servers, sockets and requests keep it running until they are closed', () =>
  expectSameEnding(`
    import { readFile } from 'node:fs';
    import http from 'node:http';
    const server = http.createServer((request, response) => response.end('answer'));
    server.listen(0, async () => {
      console.log(await (await fetch('http://localhost:' + server.address().port)).text());
      server.close();
      readFile('no-file', ({ code }) => console.log(code));
    });`));

test('an error that nothing catches', () =>
  expectSameEnding(`
    import { AsyncLocalStorage } from 'node:async_hooks';
    const user = new AsyncLocalStorage();
    process.on('uncaughtException', (error, origin) => console.log(error.name, error.code, origin, user.getStore()));
    user.run('Ann', () => setTimeout(() => { throw new Error('a mistake'); }, 1));
    setTimeout(() => console.log('the next timer', user.getStore()), 1);
    setTimeout(() => Promise.reject(null), 5);`));

test('a promise that nothing will settle', async () => {
  const { node, simulated } = await outputsOf(
    `${printEnd} console.log('waits'); await new Promise(() => {});`,
  );
  expect(simulated.slice(0, 3)).toEqual(node.slice(0, 3));
});

test('a program that an error ends still cleans up, and ends because of the error', async () => {
  const text = `
    process.on('exit', (code) => { console.log('cleaned up, ' + code); process.exit(); });
    setTimeout(() => { throw new Error('a mistake'); }, 10);`;
  const { lines, error } = await runProgram(text, { mayFail: true });
  expect(lines).toEqual(['Uncaught Error: a mistake', 'cleaned up, 1']);
  expect(String(error)).toBe('Error: a mistake');
});

test('timers that a program sets after its exit do not disturb those of the restarted program', async () => {
  const text = `
    import fs from 'node:fs';
    if (fs.existsSync('/tmp/ended')) {
      setTimeout(() => console.log(Math.round(performance.now() / 100)), 1_000);
      setTimeout(() => setImmediate(() => console.log('immediate')), 2_000);
    } else {
      fs.writeFileSync('/tmp/ended', '');
      try {
        process.exit(1);
      } finally {
        setImmediate(() => {});
        setTimeout(() => {}, 500);
      }
    }`;
  const { lines, exits } = await runProgram(text, { restartMs: 100, durationMs: 3_000 });
  expect(lines).toEqual(['10', 'immediate']);
  expect(exits.map(({ code }) => code)).toEqual([1, 0]);
});

test.each([
  ['a finally block', 'try { process.exit(1); } finally { start("ghost"); }'],
  ['a pending promise', 'Promise.resolve().then(() => start("ghost")); process.exit(1);'],
])('timers and servers that %s starts after the exit do not survive the restart', async (_, ending) => {
  const text = `
    import fs from 'node:fs';
    import net from 'node:net';
    function start(name) {
      net.createServer().listen(80, () => console.log(name, 'listens'));
      setTimeout(() => console.log(name, 'woke'), 500);
    }
    if (fs.existsSync('/tmp/ended')) start('restarted');
    else {
      fs.writeFileSync('/tmp/ended', '');
      setTimeout(() => { ${ending} }, 10);
    }`;
  for (const restartMs of [0, 100]) {
    const { lines, exits } = await runProgram(text, { restartMs, durationMs: 2_000 });
    expect(lines).toEqual(['restarted listens', 'restarted woke']);
    expect(exits.map(({ code }) => code)).toEqual([1]);
  }
});
