import { expect, test } from 'vitest';
import { folderWith, runHosts } from '../harness.test-support.ts';

/** Finds the classes that all programs share, prints whether they are marked, and marks them. */
const program = `
  import { subscribe } from 'node:diagnostics_channel';
  import { createServer } from 'node:http';
  let shared;
  subscribe('undici:client:sendHeaders', ({ socket }) => {
    shared = [socket._handle, socket._httpMessage, socket.parser].map(Object.getPrototypeOf);
  });
  const server = createServer((_, response) => response.end('ok')).listen(80, async () => {
    const text = await (await fetch('http://localhost')).text();
    console.log(text, shared.map((one) => 'mark' in one).join());
    for (const one of shared) one.mark = true;
    shared[1].end = () => console.log('changed');
    // The request is still open when the run ends.
    server.removeAllListeners('request');
    fetch('http://localhost');
  });`;

test('a seed has the same run after one that changed the classes of fetch and of sockets', async () => {
  const folder = folderWith({ 'program.mjs': program });
  const run = (seed: number) => runHosts(folder, { one: 'program.mjs' }, { seed, durationMs: 500 });
  const alone = await run(1);
  await run(2);
  const later = await run(1);
  expect(alone.lines).toEqual(['ok false,false,false', 'changed']);
  expect(later.lines).toEqual(alone.lines);
  expect(later.hash).toBe(alone.hash);
});
