// Node 22
import { once } from 'node:events';
import { createServer } from 'node:http';
import { Agent, Pool, errors, fetch, request, stream } from 'undici';
import { Writable } from 'node:stream';

const server = createServer(async (asked, response) => {
  let length = 0;
  for await (const chunk of asked) length += chunk.length;
  if (asked.url === '/slow') return;
  if (asked.url === '/cut')
    response.writeHead(200, { 'content-length': 10 }).write('half', () => response.destroy());
  else response.setHeader('x-length', length).end(`${asked.method} ${asked.url}`);
}).listen(0);
await once(server, 'listening');
const at = `http://localhost:${server.address().port}`;

const { statusCode, headers, body } = await request(`${at}/a`, { method: 'PUT', body: 'hello' });
console.log(statusCode, headers['x-length'], await body.text());

const pool = new Pool(at, { connections: 2, pipelining: 1 });
const paths = ['/1', '/2', '/3', '/4', '/5'];
const answers = await Promise.all(paths.map((path) => pool.request({ path, method: 'GET' })));
console.log(await Promise.all(answers.map((answer) => answer.body.text())));
await pool.close();

const dispatcher = new Agent({ headersTimeout: 1_000, keepAliveTimeout: 10 });
const form = new FormData();
form.set('name', 'tea');
console.log(
  await (await fetch(`${at}/form`, { method: 'POST', body: new URLSearchParams(form), dispatcher })).text(),
);
const chunks = [];
const into = new Writable({ write: (chunk, _encoding, done) => done(void chunks.push(String(chunk))) });
await stream(`${at}/stream`, { method: 'GET', dispatcher }, () => into);
console.log(chunks);
const late = await request(`${at}/slow`, { dispatcher, headersTimeout: 1_000 }).catch((error) => error);
console.log(late instanceof errors.HeadersTimeoutError, late.code);
const cut = await request(`${at}/cut`, { dispatcher });
console.log((await cut.body.text().catch((error) => error)).code);
console.log(await request(`${at}/slow`, { signal: AbortSignal.timeout(30) }).catch(({ name }) => name));
await dispatcher.destroy();
server.closeAllConnections();
server.close(() => console.log('closed'));
