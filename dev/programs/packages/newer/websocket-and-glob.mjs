// Node 22
import { once } from 'node:events';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { promisify } from 'node:util';
import { WebSocketServer } from 'ws';

// Node 22.12 warns that glob is experimental.
process.removeAllListeners('warning');

const cwd = fs.mkdtempSync(`${tmpdir()}/glob-`);
for (const folder of ['a/b', 'c', '.hidden']) fs.mkdirSync(`${cwd}/${folder}`, { recursive: true });
for (const file of ['1.js', 'a/2.js', 'a/b/3.ts', 'c/4.js', '.hidden/5.js'])
  fs.writeFileSync(`${cwd}/${file}`, '');
const found = [
  fs.globSync('**/*.{js,ts}', { cwd }),
  fs.globSync('**', { cwd, exclude: (name) => name === 'a' }),
  fs.globSync(['a/*', 'none'], { cwd, withFileTypes: true }).map((one) => `${one.name} ${one.isFile()}`),
  await promisify(fs.glob)('*/', { cwd }),
];
for await (const path of fs.promises.glob('a/**', { cwd })) found.push([path]);
fs.rmSync(cwd, { recursive: true });

const server = new WebSocketServer({ host: '127.0.0.1', port: 0, perMessageDeflate: true });
server.on('connection', (client, { url, headers }) => {
  if (url === '/broken') return void client.send(Buffer.from([0xff]), { binary: false });
  client.on('pong', (data) => client.send(` ${data}`));
  client.on('message', (data, binary) => client.send(data, { binary }));
  client.send(headers.authorization, { fin: false });
  client.ping('pong');
});
await once(server, 'listening');
const at = `ws://127.0.0.1:${server.address().port}`;
const socket = new WebSocket(at, { protocols: ['chat', 'other'], headers: { authorization: 'secret' } });
const next = async () => (await once(socket, 'message'))[0].data;
console.log(await next(), socket.protocol, socket.extensions, socket.readyState);
socket.send(found.map((paths) => paths.join()).join(' | '));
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

const broken = new WebSocket(`${at}/broken`);
broken.onerror = ({ type }) => console.log(type);
console.log((await new Promise((resolve) => (broken.onclose = resolve))).code);
await once(server.close() ?? server, 'close');
console.log((await once(new WebSocket(at), 'error'))[0].type);
