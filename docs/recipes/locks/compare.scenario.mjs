import { lockScenario, redis } from 'stormglass';

const onRedis = { servers: { redis: redis() }, ttlMs: 2_000 };

export const redlock = lockScenario({ ...onRedis, name: 'redlock', adapter: './redlock.mjs', renews: true });
export const files = lockScenario({
  name: 'proper-lockfile',
  adapter: './files.mjs',
  ttlMs: 2_000,
  renews: true,
});
export const fenced = lockScenario({ ...onRedis, name: 'fenced', adapter: './fenced.ts' });
