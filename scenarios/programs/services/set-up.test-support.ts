import { calls, redis, scenario, services } from '../../backends/index.ts';
import type { RedisOptions, ScenarioSpec } from '../../backends/index.ts';
import { reliableNetwork } from './tests/application.test-support.ts';

const redisClient = `
  import { connect } from 'node:net';
  export const ask = (line) => new Promise((resolve, reject) => {
    const socket = connect(6379, 'cache').on('error', reject);
    socket.write(line + '\\r\\n');
    socket.once('data', (data) => { socket.end(); resolve(String(data).trim().split('\\r\\n').at(-1)); });
  });`;
export const files = {
  'redis.mjs': redisClient,
  'seeds/a.txt': 'tea',
  'first.mjs': `
    import { readdirSync, readFileSync } from 'node:fs';
    import { ask } from './redis.mjs';
    const folder = new URL('seeds/', import.meta.url);
    const words = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), 'utf8'));
    await ask('SET menu ' + [...words, process.env.EXTRA, Math.random(), Date.now()].join());`,
  'second.mjs': `
    import { createServer } from 'node:net';
    import { ask } from './redis.mjs';
    await ask('APPEND menu ,then');
    // As an application that migrates when it starts.
    createServer().listen(3000, () => process.exit(0));`,
  'client.mjs': `import { ask } from './redis.mjs'; export const look = async () => [await ask('GET menu'), Date.now()];`,
};

interface Cafe {
  readonly EXTRA?: string;
  readonly setup?: unknown;
  readonly redis?: RedisOptions;
  readonly faults?: ScenarioSpec['faults'];
  readonly durationMs?: number;
}

export function cafe(from: string, { EXTRA = 'milk', ...more }: Cafe = {}) {
  const setup = (more.setup ?? [{ run: 'first.mjs', env: { EXTRA } }, 'second.mjs']) as string[];
  const process = services({ cache: redis(more.redis) }, { from, client: 'client.mjs', setup });
  const { faults = [], durationMs = 1_500 } = more;
  return scenario({
    name: 'cafe',
    clients: 1,
    durationMs,
    network: reliableNetwork,
    process,
    workload: calls({ look: {} }),
    faults,
    properties: [],
  });
}
