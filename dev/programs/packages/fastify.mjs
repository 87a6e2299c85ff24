import Fastify from 'fastify';

const app = Fastify({ bodyLimit: 1_000 });
const stock = { tea: 3 };
app.decorate('stock', stock);
app.addHook('onRequest', async (request) => {
  if (request.headers.authorization !== 'Bearer secret')
    throw Object.assign(new Error('who?'), { statusCode: 401 });
});
app.addHook('onSend', async (_request, reply, payload) => {
  reply.header('x-length', payload?.length ?? 0);
  return payload;
});
app.register(
  async (shop) => {
    const body = {
      type: 'object',
      required: ['count'],
      properties: { count: { type: 'integer', minimum: 1 } },
    };
    const response = { 200: { type: 'object', properties: { left: { type: 'integer' } } } };
    shop.post('/:item', { schema: { body, response } }, async ({ params, body: { count } }) => {
      await new Promise((resolve) => setImmediate(resolve));
      stock[params.item] -= count;
      return { left: stock[params.item], secret: 'not in the schema' };
    });
  },
  { prefix: '/buy' },
);

const at = await app.listen({ port: 0, host: '127.0.0.1' });
const headers = { authorization: 'Bearer secret', 'content-type': 'application/json' };
const ask = async (path, options) => {
  const answer = await fetch(at + path, { headers, ...options });
  console.log(answer.status, answer.headers.get('x-length'), await answer.text());
};
await ask('/buy/tea', { method: 'POST', body: '{"count":2}' });
await ask('/buy/tea', { method: 'POST', body: '{"count":0}' });
await ask('/buy/tea', {
  method: 'POST',
  body: '{"count":1}',
  headers: { 'content-type': 'application/json' },
});
await ask('/buy/tea', { method: 'POST', body: JSON.stringify({ count: 1, note: 'x'.repeat(2_000) }) });
await ask('/nothing');
const injected = await app.inject({ url: '/buy/tea', method: 'POST', headers, payload: { count: 1 } });
console.log('injected', injected.statusCode, injected.json());
await app.close();
console.log('closed');
