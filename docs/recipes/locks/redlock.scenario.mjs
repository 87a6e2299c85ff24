import { lockScenario, redis } from 'stormglass';

export default lockScenario({
  adapter: './redlock.mjs',
  servers: { redis: redis() },
  ttlMs: 2_000,
  renews: true,
});
