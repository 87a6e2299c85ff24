/**
 * A world has `WebSocket` only from Node 22 on. So here it runs on the real `http`, against a server on
 * loopback.
 */
import { randomBytes } from 'node:crypto';
import http from 'node:http';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { projectWith } from '../../harness.test-support.ts';
import { CloseEvent, ErrorEvent } from './events.ts';
import { makeWebSocket } from './websocket.ts';

const program = `
  import { once } from 'node:events';
  import { WebSocketServer } from 'ws';
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0, perMessageDeflate: true });
  server.on('connection', (client, { url, headers }) => {
    if (url === '/broken') return void client.send(Buffer.from([0xff]), { binary: false });
    client.on('pong', (data) => client.send(' ' + data));
    client.on('message', (data, binary) => client.send(data, { binary }));
    client.send(headers.authorization, { fin: false });
    client.ping('pong');
  });
  await once(server, 'listening');
  const at = 'ws://127.0.0.1:' + server.address().port;
  const socket = new WebSocket(at, { protocols: ['chat', 'other'], headers: { authorization: 'secret' } });
  const next = async () => (await once(socket, 'message'))[0].data;
  console.log(await next(), socket.protocol, socket.extensions, socket.readyState);
  socket.send('echo');
  console.log(socket.bufferedAmount, await next());
  for (const text of ['é'.repeat(40_000), 'é'.repeat(1_000)]) {
    socket.send(text);
    console.log((await next()) === text, socket.bufferedAmount);
  }
  socket.send(new Blob(['blob']));
  console.log(await (await next()).text());
  socket.binaryType = 'arraybuffer';
  socket.send(new Uint8Array([0, 1, 2, 3]).subarray(1));
  console.log(new Uint8Array(await next()).join());
  socket.close(4_000, 'enough');
  const [{ code, reason, wasClean }] = await once(socket, 'close');
  console.log(code, reason, wasClean, socket.readyState);
  
  const broken = new WebSocket(at + '/broken');
  broken.onerror = ({ type }) => console.log(type);
  console.log((await new Promise((resolve) => (broken.onclose = resolve))).code);
  await once(server.close() ?? server, 'close');
  console.log((await once(new WebSocket(at), 'error'))[0].type);`;

test('WebSocket prints what that of Node 26 prints', async () => {
  const around = { module: () => http, randomBytes, CloseEvent, ErrorEvent, failsAsNode22: false };
  vi.stubGlobal('WebSocket', makeWebSocket({ ...around, sends: (work) => work() }));
  const lines: string[] = [];
  const log = vi.spyOn(console, 'log').mockImplementation((...words) => void lines.push(words.join(' ')));
  onTestFinished(() => {
    log.mockRestore();
    vi.unstubAllGlobals();
  });
  await import(join(projectWith({ 'program.mjs': program }), 'program.mjs'));
  expect(lines).toEqual([
    'secret pong chat permessage-deflate 1',
    '4 echo',
    'true 0',
    'true 0',
    'blob',
    '1,2,3',
    '4000 enough true 3',
    'error',
    '1006',
    'error',
  ]);
});
