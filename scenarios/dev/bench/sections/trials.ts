/** The cost of a trial of `atomicCalls()`, beside that of its two requests. */
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { atomicCalls } from '../../../backend/atomic/atomic-calls.ts';
import { postgres } from '../../../backend/servers/postgres.ts';
import { redis } from '../../../backend/servers/redis.ts';
import type { CallContext } from '../../../backend/services/calls.ts';
import { calls } from '../../../backend/services/calls.ts';
import { services } from '../../../backend/services/services.ts';
import { scenario } from '../../../engine/author/define.ts';
import type { Scenario, ScenarioSpec } from '../../../engine/author/scenario.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import type { Figure, Measured, Measuring } from '../section.ts';
import { figure, repeated, sized } from '../section.ts';

export const name = 'trials';
export const about =
  'The mended market with a table of old orders. "Trial" is a whole seed of atomicCalls(), divided by its trials. "Two requests" come from an ordinary seed without faults or properties. A trial should cost at most three times that, and at most 1.5 times as much with ten times the rows.';
export const needsFolder = true;

/** Relative to the package folder, which `npm run` makes the current one. */
const MARKET = 'scenarios/dev/programs/market';
const SIZES = [10_000, 100_000];
const FUNCTIONS = ['buy', 'restock', 'withdraw', 'deposit', 'addItem', 'checkOut'];
const ORDINARY_MS = 60_000;

export async function measure(measuring: Measuring): Promise<Measured> {
  const figures: Figure[] = [];
  const violations = new Set<string>();
  for (const size of SIZES) {
    const label = `${size.toLocaleString('en')} rows`;
    const rows = join(measuring.folder, `${size}.sql`);
    writeFileSync(
      rows,
      `CREATE TABLE old_orders AS SELECT n, md5(n::text) FROM generate_series(1, ${sized(measuring, size)}) AS n;`,
    );
    const ordinary = market(rows, { properties: [], durationMs: sized(measuring, ORDINARY_MS) + 1_000 });
    const atomic = market(rows, { properties: [atomicCalls()], durationMs: ORDINARY_MS });
    const samples = await repeated(measuring, label, async () => {
      let requests = 0;
      const [, ordinaryUs] = await timed(() =>
        runSeed(ordinary, 1, { tellStory: false, listener: { completed: () => void (requests += 1) } }),
      );
      const [{ counters, findings }, atomicUs] = await timed(() => runSeed(atomic, 1, { tellStory: false }));
      if (findings.length > 0) violations.add(`${label}: the mended market has no race`);
      return {
        pairUs: (2 * ordinaryUs) / requests,
        trialUs: atomicUs / counters!['judged']!['atomic-calls trials']!,
      };
    });
    figures.push(
      figure(`${size}-requests`, `${label}: two requests`, 'cpuUs', samples, ({ pairUs }) => pairUs),
      figure(`${size}-trial`, `${label}: trial`, 'cpuUs', samples, ({ trialUs }) => trialUs),
    );
  }
  return { figures, violations: [...violations] };
}

function market(rows: string, more: Pick<ScenarioSpec, 'properties' | 'durationMs'>): Scenario {
  const input = ({ random, unique }: CallContext): { id: string; n: number } => ({
    id: unique(),
    n: random.below(2),
  });
  const hosts = {
    db: postgres({ schema: [resolve(MARKET, 'schema.sql'), rows] }),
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

async function timed<T>(work: () => T): Promise<readonly [T, number]> {
  const began = process.cpuUsage();
  const result = await inMacrotask(work);
  const { user, system } = process.cpuUsage(began);
  return [result, user + system];
}
