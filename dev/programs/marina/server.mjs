// A marina whose accounts need a confirmed address, and whose roles no request gives. Its logins give cookies.
import { randomUUID } from 'node:crypto';
import express from 'express';
import { MongoClient } from 'mongodb';
import { createTransport } from 'nodemailer';

const db = new MongoClient(process.env.MONGODB_URI).db();
const [users, boats, trips] = ['users', 'boats', 'trips'].map((name) => db.collection(name));
await users.createIndex({ email: 1 }, { unique: true });
const mailer = createTransport(process.env.SMTP_URL);
const app = express().use(express.json());

app.post('/register', async (request, response) => {
  const { email, password } = request.body;
  if (!email || !password) return response.sendStatus(400);
  const code = randomUUID();
  const user = { email, password, code, isConfirmed: false, role: 'guest' };
  if (!(await users.insertOne(user).catch(() => null))) return response.sendStatus(409);
  await mailer.sendMail({ from: 'marina@example.com', to: email, text: `Your code is ${code}` });
  response.status(201).json({ email });
});

app.post('/confirm', async (request, response) => {
  const { code = '' } = request.body;
  const { modifiedCount } = await users.updateOne({ code }, { $set: { isConfirmed: true } });
  response.sendStatus(modifiedCount === 1 ? 200 : 400);
});

app.post('/login', async (request, response) => {
  const { email = '', password = '' } = request.body;
  const user = await users.findOne({ email });
  if (user?.password !== password) return response.sendStatus(401);
  if (!user.isConfirmed) return response.status(403).json({ message: 'Confirm your address' });
  const sid = randomUUID();
  await db.collection('sessions').insertOne({ sid, email });
  response.cookie('sid', sid).json({});
});

const only = (role) => async (request, response, next) => {
  const sid = /sid=([\w-]+)/.exec(request.get('cookie') ?? '')?.[1] ?? '';
  const session = await db.collection('sessions').findOne({ sid });
  if (session === null) return response.sendStatus(401);
  const user = await users.findOne({ email: session.email });
  return user.role === role ? next() : response.sendStatus(403);
};

app.post('/boats', only('warden'), async (request, response) => {
  const id = randomUUID();
  await boats.insertOne({ id, name: request.body.name });
  response.status(201).json({ id });
});

// The race: two requests may both find no trip of this boat.
app.post('/boats/:id/trips', only('skipper'), async ({ params: { id } }, response) => {
  if (!(await boats.findOne({ id }))) return response.sendStatus(404);
  if (await trips.findOne({ boat: id })) return response.sendStatus(409);
  await trips.insertOne({ boat: id });
  response.sendStatus(201);
});

app.listen(3000);
