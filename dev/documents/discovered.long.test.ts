/** The guide to `discovered()`: its scenario prints what the page shows. */
import { beforeAll, expect, test } from 'vitest';
import { ampleTime, projectOf } from './manual.test-support.ts';

const project = projectOf(['backends/requests'], ['express', 'pg', '@electric-sql']);

const schema = `
CREATE TABLE users (
  id serial PRIMARY KEY, email text UNIQUE NOT NULL, password text NOT NULL, role text NOT NULL DEFAULT 'user'
);
CREATE TABLE sessions (token text PRIMARY KEY, user_id int NOT NULL REFERENCES users);
CREATE TABLE events (id serial PRIMARY KEY, title text NOT NULL);
CREATE TABLE tickets (id serial PRIMARY KEY, event_id int NOT NULL REFERENCES events, user_id int NOT NULL);
CREATE TABLE gifts (id serial PRIMARY KEY, user_id int NOT NULL);
`;

const server = `import { createHash, randomUUID } from 'node:crypto';
import express from 'express';
import pg from 'pg';

const db = new pg.Pool({ host: 'db', user: 'app' });
const one = async (sql, ...values) => (await db.query(sql, values)).rows[0];
const hash = (text) => createHash('sha256').update(text).digest('hex');
const app = express().use(express.json());

app.post('/sign-up', async (req, res) => {
  const { email, password } = req.body ?? {};
  if (typeof email !== 'string' || typeof password !== 'string') return res.sendStatus(400);
  const sql = 'INSERT INTO users (email, password) VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING id';
  res.sendStatus((await one(sql, email, hash(password))) ? 201 : 409);
});
app.post('/login', async (req, res) => {
  const { email, password } = req.body ?? {};
  const user = await one('SELECT * FROM users WHERE email = $1', String(email));
  if (user?.password !== hash(String(password))) return res.sendStatus(401);
  res.json(await one('INSERT INTO sessions VALUES ($1, $2) RETURNING token', randomUUID(), user.id));
});
app.use(async (req, res, next) => {
  const token = req.headers.authorization?.slice('Bearer '.length) ?? '';
  req.user = await one('SELECT users.* FROM users JOIN sessions ON user_id = id WHERE token = $1', token);
  return req.user ? next() : res.sendStatus(401);
});
app.post('/events', async (req, res) => {
  if (req.user.role !== 'admin') return res.sendStatus(403);
  if (typeof req.body?.title !== 'string') return res.sendStatus(400);
  res.status(201).json(await one('INSERT INTO events (title) VALUES ($1) RETURNING id', req.body.title));
});
app.post('/events/:id/tickets', async (req, res) => {
  const event = await one('SELECT id FROM events WHERE id = $1', Number(req.params.id) || 0);
  if (!event) return res.sendStatus(404);
  await one('INSERT INTO tickets (event_id, user_id) VALUES ($1, $2)', event.id, req.user.id);
  res.sendStatus(201);
});
app.post('/gifts', async (req, res) => {
  if (hash(String(req.body?.code)) !== hash('SPRING')) return res.status(400).json({ error: 'Unknown code' });
  await one('INSERT INTO gifts (user_id) VALUES ($1)', req.user.id);
  res.sendStatus(201);
});
app.listen(3000);
`;

beforeAll(() => {
  project.write('schema.sql', schema);
  project.write('server.js', server);
});

test('the search logs in, makes an admin, and names the route that refuses it', async () => {
  const command = 'run --scenario tickets.ts --seeds 1';
  const { code, out } = await project.run(`${command} ${ampleTime}`);
  project.expectPrinted(`npx stormglass ${command}`, out);
  expect(code).toBe(0);
});
