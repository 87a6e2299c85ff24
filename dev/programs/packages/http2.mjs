// Node 22
import { readFileSync } from 'node:fs';
import https from 'node:https';
import axios from 'axios';
import Fastify from 'fastify';
import { Agent, fetch, request } from 'undici';

const [ca, cert, key] = ['ca.pem', 'server.pem', 'server.key'].map((name) =>
  readFileSync(new URL(`../certificates/${name}`, import.meta.url)),
);
const app = Fastify({ http2: true, https: { allowHTTP1: true, key, cert } });
app.get('/version', async ({ raw, query }) => ({ version: raw.httpVersion, query }));
app.post('/echo', async ({ body }, reply) =>
  reply
    .code(201)
    .header('x-kind', typeof body)
    .send({ got: body }),
);
app.get('/error', async () => {
  throw new Error('a mistake');
});
await app.listen({ port: 0, host: '127.0.0.1' });
const at = `https://localhost:${app.server.address().port}`;

const dispatcher = new Agent({ allowH2: true, connect: { ca } });
const { statusCode, body } = await request(`${at}/version?by=undici`, { dispatcher });
console.log(statusCode, await body.json());
const headers = { 'content-type': 'application/json' };
const answers = ['1', '2', '3'].map(async (json) => {
  const answer = await fetch(`${at}/echo`, { dispatcher, headers, method: 'POST', body: json });
  return [answer.status, answer.headers.get('x-kind'), await answer.text()];
});
console.log(await Promise.all(answers));
const failed = await request(`${at}/error`, { dispatcher });
console.log(failed.statusCode, await failed.body.json());
await dispatcher.close();

const { data } = await axios.get(`${at}/version?by=axios`, { httpVersion: 2, http2Options: { ca } });
console.log(data);
const old = await axios.get(`${at}/version`, { httpsAgent: new https.Agent({ ca }) });
console.log(old.data);
await app.close();
console.log('closed');
