// The plumbing of the shop. Every statement passes it.
import { Redis } from 'ioredis';

const redis = new Redis('redis://cache').on('error', () => {});

export async function send(...command) {
  const reply = await redis.call(...command);
  return reply;
}

/** As the queries of an ORM, it runs when it is awaited. As in Prisma, it is sent in the next tick. */
export const lazy = (...command) => ({
  then: (resolve, reject) => process.nextTick(() => send(...command).then(resolve, reject)),
});
