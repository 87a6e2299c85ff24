/** Accounts with sessions in MongoDB. It exits if the database is away at its start. */
import { MongoClient } from 'mongodb';
import { drainOnSigterm, serveJson } from './serve.mjs';

const mongo = new MongoClient('mongodb://mongo/accounts', { timeoutMS: 4_000, socketTimeoutMS: 5_000 });
const [users, sessions] = ['users', 'sessions'].map((name) => mongo.db().collection(name));
const upsert = { upsert: true };

const routes = {
  users: (_id) => users.updateOne({ _id }, { $setOnInsert: { language: 'none' } }, upsert),
  logins: (_id) => sessions.updateOne({ _id }, { $setOnInsert: { user: _id } }, upsert),
  languages: (_id, language) => users.updateOne({ _id }, { $set: { language } }),
  logouts: (_id) => sessions.deleteOne({ _id }),
};

try {
  await sessions.createIndex({ user: 1 });
} catch (error) {
  console.error(error);
  process.exit(1);
}
const server = serveJson(async ({ url }) => {
  const [, route, ...values] = url.split('/');
  await routes[route](...values);
  return {};
});
drainOnSigterm(server, () => mongo.close());
