/** Small backends in which `init app` of 0.6.0 got no write to work, or lost a route. */

/** Its routes are mounted through a file that only passes them on. */
export const prefixIsLost = {
  'server.js': `const express = require('express');
const { MongoClient } = require('mongodb');
const db = new MongoClient(process.env.MONGODB_URI).db();
const app = express().use(express.json());
const { boatRoutes } = require('./boats');
app.use('/api/boats', boatRoutes(db));
app.get('/health', (req, res) => res.json({ ok: true }));
app.listen(3000);
`,
  'boats/index.js': "module.exports = { boatRoutes: require('./routes') };",
  'boats/routes.js': `const { Router } = require('express');
module.exports = (db) => {
  const router = Router();
  // The race: two requests may both find no boat with this name.
  router.post('/hire', async (req, res) => {
    const { name } = req.body;
    if (await db.collection('boats').findOne({ name })) return res.sendStatus(409);
    await db.collection('boats').insertOne({ name });
    res.status(201).json({ name });
  });
  return router;
};
`,
};

/** The reference in its document lacks a slash. */
export const referenceWithoutSlash = {
  'server.js': `const express = require('express');
const { MongoClient } = require('mongodb');
const db = new MongoClient(process.env.MONGODB_URI).db();
const app = express().use(express.json());
// The race: two requests may both find no boat with this name.
app.post('/boats', async (req, res) => {
  const { name } = req.body;
  if (await db.collection('boats').findOne({ name })) return res.sendStatus(409);
  await db.collection('boats').insertOne({ name });
  res.status(201).json({ name });
});
app.listen(3000);
`,
  'openapi.json': JSON.stringify({
    openapi: '3.0.3',
    info: { title: 'Boats', version: '1' },
    paths: {
      '/boats': {
        post: {
          requestBody: { content: { 'application/json': { schema: { $ref: '#components/schemas/Boat' } } } },
          responses: { '201': { description: 'Added' } },
        },
      },
    },
    components: {
      schemas: { Boat: { type: 'object', required: ['name'], properties: { name: { type: 'string' } } } },
    },
  }),
};

/** No request gives the role that its write needs. */
export const roleIsNeeded = {
  'server.js': `const express = require('express');
const { MongoClient } = require('mongodb');
const db = new MongoClient(process.env.MONGODB_URI).db();
const app = express().use(express.json());
app.post('/register', async (req, res) => {
  const { email, password } = req.body;
  await db.collection('users').insertOne({ email, password, token: crypto.randomUUID(), role: 'guest' });
  res.status(201).json({ email });
});
app.post('/login', async (req, res) => {
  const { email, password } = req.body;
  const user = await db.collection('users').findOne({ email, password });
  if (!user) return res.status(401).json({ message: 'Wrong address or password' });
  res.json({ token: user.token });
});
async function member(req, res, next) {
  req.user = await db.collection('users').findOne({ token: req.get('authorization')?.slice(7) ?? '' });
  req.user ? next() : res.status(401).json({ message: 'Log in first' });
}
const warden = (req, res, next) =>
  req.user.role === 'warden' ? next() : res.status(403).json({ message: 'Not allowed' });
// The race: two requests may both find no boat with this name.
app.post('/boats', member, warden, async (req, res) => {
  const { name } = req.body;
  if (await db.collection('boats').findOne({ name })) return res.sendStatus(409);
  await db.collection('boats').insertOne({ name });
  res.status(201).json({ name });
});
app.listen(3000);
`,
};

/** Its sign-up refuses a text in an optional field. */
export const signUpValueIsRefused = {
  'server.js': `const express = require('express');
const { MongoClient } = require('mongodb');
const db = new MongoClient(process.env.MONGODB_URI).db();
const app = express().use(express.json());
app.post('/register', async (req, res) => {
  const { email, password, weight } = req.body;
  if (weight !== undefined && typeof weight !== 'number')
    return res.status(400).json({ message: 'weight must be a number' });
  await db.collection('users').insertOne({ email, password, token: crypto.randomUUID() });
  res.status(201).json({ email });
});
app.post('/login', async (req, res) => {
  const { email, password } = req.body;
  const user = await db.collection('users').findOne({ email, password });
  if (!user) return res.status(401).json({ message: 'Wrong address or password' });
  res.json({ token: user.token });
});
async function member(req, res, next) {
  req.user = await db.collection('users').findOne({ token: req.get('authorization')?.slice(7) ?? '' });
  req.user ? next() : res.status(401).json({ message: 'Log in first' });
}
// The race: two requests may both find no boat with this name.
app.post('/boats', member, async (req, res) => {
  const { name } = req.body;
  if (await db.collection('boats').findOne({ name })) return res.sendStatus(409);
  await db.collection('boats').insertOne({ name });
  res.status(201).json({ name });
});
app.listen(3000);
`,
};

/** The name of its router does not say that it is one. It stores nothing. */
export const routerName = {
  'server.mjs': `import express from 'express';

const app = express().use(express.json());
const orders = express.Router();

app.post('/notes', (req, res) => res.json({ text: req.body.text }));
orders.post('/checkout', (req, res) => res.json({ item: req.body.item }));
app.use('/orders', orders);
app.listen(3000);
`,
};
