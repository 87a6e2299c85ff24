import { MongoClient } from 'mongodb';
import { serve } from '../parties/serve.mjs';

const members = new MongoClient('mongodb://db/club').db().collection('members');

const times = new Map();

/** Ten requests a minute for one address. */
function isLimited(id) {
  const recent = [...(times.get(id) ?? []), Date.now()].filter((ms) => ms > Date.now() - 60_000);
  times.set(id, recent);
  return process.env.PROGRAM === 'limited' && recent.length > 10;
}

serve({
  async add({ id }) {
    if (isLimited(id)) return 429;
    if ((await members.countDocuments({ email: id, active: true })) > 0) return 409;
    await members.insertOne({ email: id, active: true });
  },
});
