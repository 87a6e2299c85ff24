import { expect, test } from 'vitest';
import { powerCut } from '../../../faults/nemesis/crashes.ts';
import type { RunOptions } from '../../harness.test-support.ts';
import { folderWith, runHosts } from '../../harness.test-support.ts';

const server = `
  import { createServer } from 'node:http';
  const server = createServer(({ url, socket }, response) => {
    if (url === '/part') response.write('first');
    else if (url !== '/nothing') response.writeHead(200, { 'keep-alive': url.slice(1), connection: 'keep-alive' }).end();
    socket.on('end', () => console.log(url, 'closed after', Math.round(performance.now() / 1000)));
  });
  server.keepAliveTimeout = 0;
  server.listen(80);`;

/** The output of both hosts if the client asks for these paths at once. */
async function linesOf(paths: readonly string[], options: RunOptions = {}, afterMs = 0) {
  const client = `
    setInterval(() => {}, 100_000);
    await new Promise((done) => setTimeout(done, ${afterMs + 50}));
    for (const path of ${JSON.stringify(paths)})
      fetch('http://server' + path).then((answer) => answer.text())
        .catch(({ cause }) => console.log(cause.code, Math.round(performance.now() / 1000)));`;
  const folder = folderWith({ 'server.mjs': server, 'client.mjs': client });
  const hosts = { server: 'server.mjs', client: 'client.mjs' };
  const { linesByHost } = await runHosts(folder, hosts, { durationMs: 400_000, ...options });
  return { server: linesByHost['server']!, client: linesByHost['client']! };
}

const faults = [{ fault: powerCut, hosts: ['server'], atMs: 400, forMs: 400_000 }];

test('fetch probes a silent server after a minute', async () => {
  expect((await linesOf(['/part'], { faults })).client).toEqual(['UND_ERR_SOCKET 70']);
});

test('fetch waits 10 s for a connection, and 300 s for the headers or a part of the body', async () => {
  expect((await linesOf(['/'], { faults }, 1_000)).client).toEqual(['UND_ERR_CONNECT_TIMEOUT 11']);
  expect((await linesOf(['/nothing', '/part'])).client.toSorted()).toEqual([
    'UND_ERR_BODY_TIMEOUT 300',
    'UND_ERR_HEADERS_TIMEOUT 300',
  ]);
});

test('fetch keeps an idle connection 2 s less than the server offers, or for 4 s', async () => {
  expect((await linesOf(['/timeout=1', '/none', '/timeout=72'])).server).toEqual([
    '/timeout=1 closed after 0',
    '/none closed after 4',
    '/timeout=72 closed after 70',
  ]);
});
