/** The scripts of the market's races, on real Node, PostgreSQL and Redis. */
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { withRealServer } from '../../../sim/programs/servers/postgres/testing/real-server.test-support.ts';
import {
  redisMissing,
  RedisServer,
} from '../../../sim/programs/servers/redis/testing/real-redis.test-support.ts';
import {
  programOfCheckout,
  runNode,
  withCache,
} from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import { scriptRunner } from '../real-servers.test-support.ts';

/** For some features: the message of their race, and whether requests can make its data again. */
const races = {
  stock: ['Two requests POST /buy', true],
  cart: ['POST /checkOut and POST /addItem', false],
  profile: ['POST /show and POST /rename', true],
} as const;

const own = (file: string): string => join(import.meta.dirname, file);

withRealServer((postgres) =>
  describe.skipIf(redisMissing())(redisMissing() ?? 'and a real Redis', () => {
    const folder = withCache(realpathSync(mkdtempSync(join(tmpdir(), 'market-scripts-'))));
    const stormglass = (...words: string[]) => runNode(folder, [programOfCheckout, ...words]);
    let redis: RedisServer;
    let list: string[] = [];

    beforeAll(async () => {
      redis = await RedisServer.start(folder);
      await postgres.run('psql', '-c', "CREATE ROLE secret SUPERUSER LOGIN PASSWORD 'p@ss'");
      stormglass(
        'run',
        'market',
        '--scenario',
        own('scenarios.mjs'),
        '--until-covered',
        '--workers',
        '1',
        '--no-shrink',
      );
      list = stormglass('show').out.split('\n');
    });

    afterAll(async () => {
      await redis.stop();
      rmSync(folder, { recursive: true });
    });

    test.each(Object.entries(races))('%s', async (feature, [message, isRepeatable]) => {
      const number = /\d+/.exec(
        list.find((line) => line.includes(message)) ?? expect.fail(list.join('\n')),
      )![0];
      const script = join(folder, `${feature}.mjs`);
      expect(stormglass('show', number, '--emit', `script=${script}`)).toMatchObject({ code: 0 });
      const text = readFileSync(script, 'utf8');
      expect(text).toContain(`needsReset: ${!isRepeatable}`);
      if (!text.includes('RACE_REDIS_URL')) expect(text.split('\n').length).toBeLessThanOrEqual(350);

      const port = await postgres.run('printenv', 'PGPORT');
      const psql = await postgres.run('sh', '-c', 'command -v psql');
      const reset = `${psql} -h 127.0.0.1 -p ${port} -U postgres -q -c 'DROP SCHEMA public CASCADE; CREATE SCHEMA public' -f ${own('schema.sql')}`;
      const flags = isRepeatable ? [] : ['--reset', reset];
      const CACHE = `redis://127.0.0.1:${redis.port}`;
      const variables = {
        RACE_POSTGRES_URL: `postgres://secret:p%40ss@127.0.0.1:${port}/postgres`,
        RACE_REDIS_URL: CACHE,
      };
      // A negative number names nothing, so this request only connects.
      const body = JSON.stringify({ n: -1 });
      const wake = async (url: string): Promise<void> => {
        const response = await fetch(`${url}/lift`, {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body,
        });
        if (!response.ok) throw new Error('it has no connection yet');
      };
      for (const [MENDED, runs, expected] of [
        ['', 2, 1],
        ['1', 1, 0],
      ] as const) {
        await postgres.run('sh', '-c', reset);
        const env = (address: string) => ({ DB: address.replace('***', 'p%40ss'), CACHE, MENDED });
        const run = await scriptRunner(script, { file: own('server.mjs'), env, wake }, variables);
        for (let i = 0; i < runs; i += 1) {
          const { code, out } = await run(...flags);
          expect([code, out], out).toEqual([expected, expect.stringMatching(/together.*A then B.*B then A/)]);
        }
      }
    });
  }),
);
