import { lockScenario, redis } from 'stormglass';

export default lockScenario({ adapter: './fenced.ts', servers: { redis: redis() }, ttlMs: 2_000 });
