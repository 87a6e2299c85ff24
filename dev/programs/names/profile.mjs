/** A user is what differs between clients and changes what they see, whatever its header. */
import { connectToRedis, isMended, serve } from './serve.mjs';

const redis = connectToRedis();
let current;

serve({
  async look({ user }) {
    current = user;
    await redis.get('greeting'); // found
    return { address: `${isMended ? user : current}@example.com` };
  },
  change: async () => ({ result: await redis.set('greeting', 'hello') }),
});
