/** Each route takes its own requests in turn. So only requests of both can meet. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
let current;

function inTurn() {
  let last = Promise.resolve();
  async function show(user) {
    current = user;
    await redis.get(`banned:${user}`);
    return { note: await redis.get(`note:${isMended ? user : current}`) };
  }
  return ({ user }) => (last = last.then(() => show(user)));
}

serve({
  add: async ({ user }) => ({ result: await redis.set(`note:${user}`, `the note of ${user}`) }),
  look: inTurn(),
  change: inTurn(),
});
