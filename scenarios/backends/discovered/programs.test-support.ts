/** The parts of small programs with Express and MongoDB. */

/** The text of a server. Its routes have `app`, `table(name)`, `ObjectId` and `refuse(res, status, text)`. */
export function serverWith(routes: string): string {
  return `const express = require('express');
    const { MongoClient, ObjectId } = require('mongodb');
    const db = new MongoClient('mongodb://mongo/club').db();
    const table = (name) => db.collection(name);
    const refuse = (res, status, message) => res.status(status).json({ message });
    const app = express().use(express.json());
    ${routes}
    app.listen(3000);`;
}

/** A login with a token, and the guard `member`. The table `users` has the SHA-256 of each password. */
export const tokenLogin = `
  const hashOf = (text) => require('node:crypto').createHash('sha256').update(String(text)).digest('hex');
  app.post('/login', async (req, res) => {
    const { email, password } = req.body;
    const user = await table('users').findOne({ email });
    if (user?.password !== hashOf(password)) return refuse(res, 401, 'Wrong address or password');
    const token = crypto.randomUUID();
    await table('sessions').insertOne({ token, user: user._id });
    res.json({ token });
  });
  async function member(req, res, next) {
    const session = await table('sessions').findOne({ token: req.get('authorization')?.slice(7) ?? '' });
    if (!session) return refuse(res, 401, 'Log in first');
    req.user = await table('users').findOne({ _id: session.user });
    next();
  }`;

/** A sign-up for `tokenLogin`. Each user gets the role `guest`. */
export const signUp = `
  app.post('/register', async (req, res) => {
    const { email, password } = req.body;
    await table('users').insertOne({ email, password: hashOf(password), role: 'guest' });
    res.status(201).json({ email });
  });`;

/** A route that stores its field `name`, after these guards. */
export function storing(path: string, ...guards: readonly string[]): string {
  return `
    app.post(${[`'${path}'`, ...guards].join(', ')}, async (req, res) => {
      await table('${path.slice(1)}').insertOne({ name: req.body.name });
      res.sendStatus(201);
    });`;
}

/** The text of a script of the set-up. It has `db` and `hashOf`. */
export function seedWith(statements: string): string {
  return `import { createHash } from 'node:crypto';
    import { MongoClient } from 'mongodb';
    const hashOf = (text) => createHash('sha256').update(text).digest('hex');
    const client = new MongoClient('mongodb://mongo/club');
    const db = client.db();
    ${statements}
    await client.close();`;
}
