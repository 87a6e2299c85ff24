import { once } from 'node:events';
import { createServer } from 'node:http';
import { gzipSync } from 'node:zlib';
import axios from 'axios';

let tries = 0;
const server = createServer(async (request, response) => {
  const chunks = [];
  for await (const chunk of request) chunks.push(chunk);
  const body = Buffer.concat(chunks).toString();
  if (request.url === '/slow') return;
  if (request.url === '/busy' && (tries += 1) < 3) response.writeHead(503).end('busy');
  else if (request.url === '/moved') response.writeHead(302, { location: '/end' }).end();
  else {
    const { method, url, headers } = request;
    const answer = { method, url, body, type: headers['content-type'], trace: headers['x-trace'] };
    response.writeHead(200, { 'content-type': 'application/json', 'content-encoding': 'gzip' });
    response.end(gzipSync(JSON.stringify(answer)));
  }
}).listen(0);
await once(server, 'listening');

const client = axios.create({ baseURL: `http://localhost:${server.address().port}`, timeout: 300 });
client.interceptors.request.use((config) => {
  config.headers.set('x-trace', 'abc');
  return config;
});
client.interceptors.response.use(undefined, async (error) => {
  if (error.response?.status !== 503) throw error;
  await new Promise((resolve) => setTimeout(resolve, 20));
  return client.request(error.config);
});
console.log((await client.get('/items', { params: { page: 2, tags: ['a', 'b'] } })).data);
console.log((await client.post('/items', { name: 'tea' })).data);
console.log((await client.get('/moved')).data.url);
console.log((await client.get('/busy')).status, 'after', tries, 'tries');
const problem = ({ code, message }) => `${code}: ${message}`;
console.log(await client.get('/slow').catch(problem));
const controller = new AbortController();
setTimeout(() => controller.abort(), 20);
console.log(await client.get('/slow', { signal: controller.signal }).catch(problem));
server.closeAllConnections();
server.close();
await once(server, 'close');
console.log((await client.get('/items').catch((error) => error)).code);
