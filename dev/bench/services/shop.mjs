import express from 'express';

const app = express();
const sold = new Map();
app.use(express.json());
app.post('/orders/:item', (request, response) => {
  const { item } = request.params;
  sold.set(item, (sold.get(item) ?? 0) + request.body.count);
  response.json({ item, sold: sold.get(item) });
});
app.listen(8080);
