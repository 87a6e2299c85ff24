/** The mended market, as the sections `trials` and `campaign` run it. */
import { resolve } from 'node:path';
import { postgres } from '../../../scenarios/programs/servers/postgres.ts';
import { redis } from '../../../scenarios/programs/servers/redis.ts';
import { calls, type CallContext } from '../../../scenarios/programs/services/clients/calls.ts';
import { services } from '../../../scenarios/programs/services/services.ts';
import { scenario } from '../../../scenarios/programs/scenario.ts';
import type { Scenario, ScenarioSpec } from '../../../scenarios/engine/author/scenario.ts';
import { inMacrotask } from '../../../scenarios/engine/run/macrotask.ts';

/** Relative to the package folder, which `npm run` makes the current one. */
export const MARKET = 'dev/programs/market';
export const FUNCTIONS = ['buy', 'restock', 'withdraw', 'deposit', 'addItem', 'checkOut'];

/** @param rows files of SQL that follow the schema */
export function market(
  rows: readonly string[],
  more: Pick<ScenarioSpec, 'properties' | 'durationMs'>,
): Scenario {
  const input = ({ random, unique }: CallContext): { id: string; n: number } => ({
    id: unique(),
    n: random.below(2),
  });
  const hosts = {
    db: postgres({ schema: [resolve(MARKET, 'schema.sql'), ...rows] }),
    cache: redis(),
    market: { run: './server.mjs', replicas: 2, env: { MENDED: '1' } },
  };
  return scenario({
    name: 'bench/trials',
    process: services(hosts, { from: MARKET, client: './client.mjs' }),
    workload: calls(Object.fromEntries(FUNCTIONS.map((one) => [one, input]))),
    ...more,
  });
}

/** @returns its result, and its CPU time in µs */
export async function timed<T>(work: () => T): Promise<readonly [T, number]> {
  const began = process.cpuUsage();
  const result = await inMacrotask(work);
  const { user, system } = process.cpuUsage(began);
  return [result, user + system];
}
