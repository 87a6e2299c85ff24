/** Services with a race inside one SQL statement, and their mended forms. No two calls share data. */
import { join } from 'node:path';
import { atEnd, calls, postgres, production, scenario, services } from '../index.ts';
import type { Nemesis, Scenario } from '../index.ts';
import { programsIn } from './programs.test-support.ts';

interface Race {
  /** The view `wrong` has a row for each violation. */
  readonly schema: string;
  /** The statements of a call, and the one that two workers poll with. */
  readonly call: readonly string[];
  readonly poll?: string;
}

const IDS = 'generate_series(0, 2999)';

const races = {
  claim: (isMended: boolean): Race => ({
    schema: `CREATE TABLE jobs (id int PRIMARY KEY, claims int NOT NULL DEFAULT 0);
      CREATE VIEW wrong AS SELECT id FROM jobs WHERE claims > 1;`,
    call: ['INSERT INTO jobs VALUES ($1) ON CONFLICT DO NOTHING'],
    poll: `UPDATE jobs SET claims = claims + 1 WHERE id =
      (SELECT id FROM jobs WHERE claims = 0 LIMIT 1 ${isMended ? 'FOR UPDATE SKIP LOCKED' : ''}) RETURNING id`,
  }),
  seat: (isMended: boolean): Race => ({
    schema: `CREATE TABLE seats (id int ${isMended ? 'UNIQUE' : ''});
      CREATE VIEW wrong AS SELECT id FROM seats GROUP BY id HAVING count(*) > 1;`,
    call: [
      isMended
        ? 'INSERT INTO seats VALUES ($1) ON CONFLICT DO NOTHING'
        : 'INSERT INTO seats SELECT $1::int WHERE NOT EXISTS (SELECT FROM seats WHERE id = $1)',
    ],
  }),
  // A crash between the two statements is another mistake. The view leaves out such carts.
  total: (isMended: boolean): Race => ({
    schema: `CREATE TABLE carts (id int PRIMARY KEY, total int DEFAULT 0, updates int DEFAULT 0);
      INSERT INTO carts SELECT ${IDS};
      CREATE TABLE items (cart int, price int);
      CREATE VIEW wrong AS SELECT id FROM carts JOIN items ON cart = id
        GROUP BY id HAVING updates = count(*) AND total <> sum(price);`,
    call: [
      'INSERT INTO items VALUES ($1, 5)',
      `UPDATE carts SET total = ${isMended ? 'total + 5' : '(SELECT sum(price) FROM items WHERE cart = $1)'},
        updates = updates + 1 WHERE id = $1`,
    ],
  }),
  // The text of the statement does not show that it writes.
  function: (isMended: boolean): Race => ({
    schema: `CREATE TABLE vouchers (id int PRIMARY KEY, uses int DEFAULT 1);
      INSERT INTO vouchers SELECT ${IDS};
      CREATE FUNCTION redeem(code int) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
        PERFORM FROM vouchers WHERE id = code AND uses > 0 ${isMended ? 'FOR UPDATE' : ''};
        IF FOUND THEN UPDATE vouchers SET uses = uses - 1 WHERE id = code; END IF;
      END $$;
      CREATE VIEW wrong AS SELECT id FROM vouchers WHERE uses < 0;`,
    call: ['SELECT redeem($1)'],
  }),
};

export type RaceName = keyof typeof races;
export const raceNames = Object.keys(races) as RaceName[];

const pool = `import pg from 'pg';
  const db = new pg.Pool({ host: 'db', user: 'app', query_timeout: 3_000, connectionTimeoutMillis: 3_000 });
  db.on('error', () => {});`;

const from = programsIn({
  'api.mjs': `import { createServer } from 'node:http';
    ${pool}
    createServer(async ({ url }, response) => {
      try {
        if (url === '/wrong') return response.end(String((await db.query('TABLE wrong')).rows[0]?.id ?? ''));
        for (const sql of JSON.parse(process.env.CALL)) await db.query(sql, [url.slice(1)]);
        response.end();
      } catch {
        response.writeHead(503).end();
      }
    }).listen(80);`,
  'worker.mjs': `import { setTimeout as sleep } from 'node:timers/promises';
    ${pool}
    for (;;) {
      await sleep(200 + Math.random() * 200);
      await db.query(process.env.POLL).catch(() => {});
    }`,
  'client.mjs': `import assert from 'node:assert';
    async function ask(path, method) {
      const answer = await fetch('http://api/' + path, { method, signal: AbortSignal.timeout(5_000) });
      if (!answer.ok) throw new Error('status ' + answer.status);
      return answer.text();
    }
    export const act = ({ id }) => ask(id, 'POST');
    export async function nothingIsWrong() {
      // Each connection of the pool that a fault has silenced costs one 503.
      const read = (left) => ask('wrong', 'GET').catch((error) => (left > 0 ? read(left - 1) : Promise.reject(error)));
      const id = await read(10);
      assert(id === '', 'id ' + id + ' is wrong');
    }`,
  ...Object.fromEntries(
    raceNames.flatMap((name) =>
      [false, true].map((isMended) => [`${name}-${isMended}.sql`, races[name](isMended).schema]),
    ),
  ),
});

export function racing(
  name: RaceName,
  isMended: boolean,
  faults: readonly Nemesis[] = production(),
): Scenario {
  const { call, poll } = races[name](isMended);
  return scenario({
    name,
    clients: 2,
    durationMs: 6_000,
    process: services(
      {
        db: postgres({ schema: join(from, `${name}-${isMended}.sql`) }),
        api: { run: './api.mjs', env: { CALL: JSON.stringify(call) } },
        ...(poll !== undefined && { worker: { run: './worker.mjs', env: { POLL: poll }, replicas: 2 } }),
      },
      { client: './client.mjs', from },
    ),
    workload: calls({ act: ({ client, calls }) => ({ id: 3 * calls + client }) }, { thinkMs: [100, 400] }),
    faults,
    properties: [atEnd('nothingIsWrong')],
  });
}
