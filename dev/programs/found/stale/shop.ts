/** Prices come from the cache; a change goes to the catalog and empties the cache. */
import express from 'express';
import { Redis } from 'ioredis';

const cache = new Redis({ host: 'cache', maxRetriesPerRequest: 1, commandTimeout: 500 });
cache.on('error', () => {});
const app = express();
app.use(express.json());

app.get('/products/:id', async (request, response) => {
  const key = `price:${request.params.id}`;
  const cached = await cache.get(key).catch(() => null);
  if (cached !== null) return void response.json({ price: Number(cached) });
  const answer = await fetch(`http://catalog/${request.params.id}`, { signal: AbortSignal.timeout(2_000) });
  const { price } = (await answer.json()) as { price: number };
  await cache.set(key, price).catch(() => {});
  response.json({ price });
});

app.put('/products/:id', async (request, response) => {
  const body = JSON.stringify(request.body);
  await fetch(`http://catalog/${request.params.id}`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body,
    signal: AbortSignal.timeout(2_000),
  });
  await cache
    .del(`price:${request.params.id}`)
    .catch((error) => console.warn('could not empty the cache:', error.message));
  response.json(request.body);
});
app.use(
  (error: Error, _q: unknown, response: express.Response, _n: unknown) =>
    void response.status(500).end(error.message),
);
app.listen(80);
