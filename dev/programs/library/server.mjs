// A library with three races, on MongoDB. MENDED=1 fixes them.
import { randomUUID } from 'node:crypto';
import express from 'express';
import { MongoClient, ObjectId } from 'mongodb';

const { DB = 'mongodb://db/library', PORT = 80, ADMIN_PASSWORD = 'Open-sesame-1', MENDED } = process.env;
const db = new MongoClient(DB).db();
const [members, books, sessions] = ['members', 'books', 'sessions'].map((name) => db.collection(name));
if (MENDED) await members.createIndex({ email: 1 }, { unique: true });

const app = express().use(express.json());
app.post('/login', async ({ body }, response) => {
  if (body.user !== 'admin' || body.password !== ADMIN_PASSWORD) return response.sendStatus(401);
  const token = randomUUID();
  await sessions.insertOne({ token });
  response.cookie('library.sid', token).sendStatus(204);
});

app.post('/members', async ({ body: { email, password } }, response) => {
  if (await members.findOne({ email })) return response.sendStatus(409);
  const added = await members.insertOne({ email, length: password.length }).catch(() => null);
  response.sendStatus(added ? 201 : 409);
});

app.use(async ({ headers }, response, next) => {
  const token = /library\.sid=([\w-]+)/.exec(headers.cookie)?.[1] ?? '';
  return (await sessions.findOne({ token })) ? next() : response.sendStatus(401);
});
app.param('id', async (request, response, next, id) => {
  request.book = await books.findOne({ _id: new ObjectId(id) });
  return request.book ? next() : response.sendStatus(404);
});

app.post('/books', async ({ body: { title } }, response) => {
  const { insertedId } = await books.insertOne({ title, copies: 1, reviews: [] });
  response.status(201).json({ book: { id: insertedId } });
});

app.get('/books/:id', ({ book }, response) => response.json({ title: book.title, reviews: book.reviews }));

app.post('/books/:id/loans', async ({ book: { _id, copies } }, response) => {
  if (copies < 1) return response.sendStatus(409);
  const { matchedCount } = await books.updateOne(MENDED ? { _id, copies } : { _id }, {
    $inc: { copies: -1 },
  });
  response.sendStatus(matchedCount === 1 ? 201 : 409);
});

app.post('/books/:id/reviews', async ({ book: { _id, reviews }, body: { text } }, response) => {
  const change = MENDED ? { $push: { reviews: text } } : { $set: { reviews: [...reviews, text] } };
  await books.updateOne({ _id }, change);
  response.sendStatus(201);
});
app.listen(PORT);
