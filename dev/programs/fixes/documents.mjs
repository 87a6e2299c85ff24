import { MongoClient } from 'mongodb';
import { serve } from '../parties/serve.mjs';

const members = new MongoClient('mongodb://db/club').db().collection('members');
// `limited` allows one failed insert a minute.
let failedMs = -Infinity;

serve({
  async add({ id }) {
    if (process.env.PROGRAM === 'limited' && Date.now() < failedMs + 60_000) return 429;
    if ((await members.countDocuments({ email: id, active: true })) > 0) return 409;
    await members.insertOne({ email: id, active: true }).catch((error) => {
      failedMs = Date.now();
      throw error;
    });
  },
});
