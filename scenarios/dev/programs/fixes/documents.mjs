import { MongoClient } from 'mongodb';
import { serve } from '../parties/serve.mjs';

const members = new MongoClient('mongodb://db/club').db().collection('members');

serve({
  async add({ id }) {
    if ((await members.countDocuments({ email: id, active: true })) > 0) return 409;
    await members.insertOne({ email: id, active: true });
  },
});
