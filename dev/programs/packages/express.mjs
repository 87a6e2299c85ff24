import { Buffer } from 'node:buffer';
import express from 'express';

const app = express();
const orders = new Map();
app.disable('x-powered-by');
app.use(express.json(), express.urlencoded({ extended: true }));
app.use((request, response, next) => {
  response.set('X-Asked', `${request.method} ${request.path}`);
  next();
});
const routes = express.Router();
routes.post('/', (request, response) => {
  const order = { id: orders.size + 1, ...request.body };
  orders.set(order.id, order);
  response.status(201).location(`/orders/${order.id}`).json(order);
});
routes.get('/:id', async ({ params }, response) => {
  await new Promise((resolve) => setTimeout(resolve, 5));
  const order = orders.get(Number(params.id));
  if (order === undefined) throw Object.assign(new Error(`no order ${params.id}`), { status: 404 });
  response.json(order);
});
app.use('/orders', routes);
app.get('/old', (_request, response) => response.redirect('/orders/1'));
app.use((error, _request, response, next) => {
  if (response.headersSent) next(error);
  else response.status(error.status ?? 500).send(error.message);
});

const server = app.listen(0, async () => {
  const at = `http://localhost:${server.address().port}`;
  const ask = async (path, options) => {
    const answer = await fetch(at + path, options);
    const { status, headers } = answer;
    console.log(status, headers.get('x-asked'), headers.get('etag'), await answer.text());
  };
  const headers = { 'content-type': 'application/json' };
  await ask('/orders', { method: 'POST', headers, body: JSON.stringify({ item: 'tea', count: 2 }) });
  await ask('/orders', { method: 'POST', body: new URLSearchParams({ 'item[name]': 'cup' }) });
  await ask('/orders', { method: 'POST', headers, body: '{"item":' });
  await ask('/orders/2');
  await ask('/orders/7');
  await ask('/old');
  await ask('/orders', { method: 'POST', headers, body: Buffer.alloc(200_000, ' ') });
  server.close(() => console.log('closed'));
  server.closeAllConnections();
});
