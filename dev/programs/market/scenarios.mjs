// No assertion: only a client and a workload.
import { atomicCalls, calls, postgres, redis, scenario, services } from 'stormglass';
import { features } from './routes.mjs';

const names = Object.values(features).flatMap(Object.keys);
const input = ({ random, unique }) => ({ id: unique(), n: random.below(2) });

const marketWith = (name, env) =>
  scenario({
    name,
    process: services(
      {
        db: postgres({ schema: './schema.sql' }),
        cache: redis(),
        market: { run: './server.mjs', replicas: 2, env },
      },
      { client: './client.mjs' },
    ),
    workload: calls(Object.fromEntries(names.map((route) => [route, input]))),
    properties: [atomicCalls()],
  });

export const market = marketWith('market', {});
export const mended = marketWith('mended', { MENDED: '1' });
