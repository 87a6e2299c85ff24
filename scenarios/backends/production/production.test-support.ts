import { services } from '../index.ts';
import { programsIn } from './programs.test-support.ts';

export const from = programsIn({
  'shop.mjs': `import { createServer } from 'node:http';
    import { Redis } from 'ioredis';
    const db = new Redis({ host: 'db' }).on('error', () => {});
    await db.setnx('opened', 'yes');
    createServer(async ({ url }, response) => {
      const id = url.split('/')[2];
      if (url === '/twice') return response.end(String((await db.hvals('mails')).some((count) => count > 1)));
      if (process.env.MENDED) await db.hsetnx('mails', id, 1);
      else if (!(await db.hexists('mails', id))) await db.multi().hincrby('mails', id, 1).exec();
      response.end();
    }).listen(80);`,
  'plain.mjs': `import { createServer } from 'node:http';
    const server = createServer((_, response) => response.end()).listen(80);
    if (process.env.MENDED) server.keepAliveTimeout = 65_000;`,
  'strict.mjs': `import assert from 'node:assert';
    export const order = async () => assert.notEqual((await fetch('http://front/')).status, 502);`,
  'parts.mjs': `import { createServer } from 'node:http';
    createServer((_, response) => response.write('[', () => setTimeout(() => response.end(']'), 20))).listen(80);`,
  'whole-limit.mjs': `export async function list() {
      const limit = new AbortController();
      const timer = setTimeout(() => limit.abort(), 2_000);
      return fetch('http://files/', { signal: limit.signal }).then((answer) => answer.json()).finally(() => clearTimeout(timer));
    }`,
  'no-limit.mjs': `export const list = async () => (await fetch('http://files/')).json();`,
  'head-limit.mjs': `export async function list() {
      const limit = new AbortController();
      const timer = setTimeout(() => limit.abort(), 2_000);
      return (await fetch('http://files/', { signal: limit.signal }).finally(() => clearTimeout(timer))).json();
    }`,
  'client.mjs': `import assert from 'node:assert';
    export const order = async ({ id }) => (await fetch('http://shop/orders/' + id, { method: 'POST' })).text();
    export const mailedOnce = async () => assert.equal(await (await fetch('http://shop/twice')).text(), 'false');`,
});
export const plain = { name: 'plain', process: services({ shop: './plain.mjs' }, { from }), properties: [] };
