/** An outside POST is a write, whatever its path. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
const headers = { 'content-type': 'application/json' };

function chargeOf(id) {
  if (process.env.API === 'plain') return ['charges', { bill: id, cents: 900 }];
  return ['graphql', { query: `mutation { charge(bill: "${id}", cents: 900) { done } }` }];
}

serve({
  async add({ id }) {
    const isPaid = isMended ? !(await redis.set(`paid:${id}`, 'yes', 'NX')) : await redis.get(`paid:${id}`);
    if (isPaid) return;
    const [path, body] = chargeOf(id);
    await fetch(`http://bank/${path}`, { method: 'POST', headers, body: JSON.stringify(body) });
    if (!isMended) await redis.set(`paid:${id}`, 'yes'); // found
  },
});
