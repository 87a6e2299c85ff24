/** A bank whose clients talk to PostgreSQL. */
import { join } from 'node:path';
import { projectWith } from '../../../../../sim/programs/harness.test-support.ts';
import {
  atEnd,
  calls,
  inMacrotask,
  postgres,
  runSeed,
  scenario,
  services,
} from '../../../../backends/index.ts';
import type { Nemesis, Property, Scenario } from '../../../../backends/index.ts';

const schema = `CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL);
     INSERT INTO accounts VALUES (1, 0);
     CREATE TABLE entries (id serial, account int REFERENCES accounts, balance int NOT NULL);`;

const adding = "balance + $2 WHERE id = $1 RETURNING balance', [account, amount]";
const overwriting = "$2 WHERE id = $1 RETURNING balance', [account, rows[0].balance + amount]";

const clientWith = (lock: string, update: string): string => `import assert from 'node:assert';
       import pg from 'pg';

       const pool = new pg.Pool({ host: 'db', user: 'bank', connectionTimeoutMillis: 1_000 });
       pool.on('error', () => undefined);

       export async function pay({ account, amount }: { account: number; amount: number }) {
         const client = await pool.connect();
         client.on('error', () => undefined);
         try {
           await client.query('BEGIN');
           const { rows } = await client.query('SELECT balance FROM accounts WHERE id = $1 ${lock}', [account]);
           if (rows[0].balance + amount >= 0) {
             const paid = await client.query(
               'UPDATE accounts SET balance = ${update});
             await client.query('INSERT INTO entries (account, balance) VALUES ($1, $2)', [account, paid.rows[0].balance]);
           }
           await client.query('COMMIT');
           client.release();
         } catch (error) {
           client.release(true);
           throw error;
         }
       }

       export async function noAccountWasOverdrawn() {
         const { rows } = await pool.query('SELECT account, min(balance) AS least, count(*) FROM entries GROUP BY account');
         assert(rows.length > 0);
         for (const { account, least } of rows) assert(least >= 0, \`account \${account} once had \${least}\`);
       }`;

const files = {
  'schema.sql': schema,
  'careless.ts': clientWith('', adding),
  'careful.ts': clientWith('FOR UPDATE', adding),
  'overwriting.ts': clientWith('', overwriting),
  'overwriting-slowly.ts': clientWith('', overwriting).replace(
    "await client.query('COMMIT')",
    'await new Promise((resolve) => setTimeout(resolve, 200)); $&',
  ),
  'overwriting-locked.ts': clientWith('FOR UPDATE', overwriting),
  'leaving.ts': `import pg from 'pg';
     const client = new pg.Client({ host: 'db', user: 'bank' }).on('error', () => undefined);
     await client.connect();
     client.query('BEGIN; DELETE FROM entries; SELECT pg_sleep(0.2)').catch(() => undefined);
     setTimeout(() => client.connection.stream.destroy(), 100);
     export async function pay() {}`,
  'listening.ts': `import assert from 'node:assert';
     import pg from 'pg';

     const [first, second] = [1, 2].map(() => new pg.Client({ host: 'db', user: 'bank' }));
     const heard = [];
     await first.on('notification', ({ payload }) => heard.push(payload)).connect();
     await second.connect();
     await first.query('LISTEN payments');

     export async function pay() {}

     export async function paymentIsHeard() {
       await second.query("NOTIFY payments, 'paid'");
       await new Promise((resolve) => setTimeout(resolve, 500));
       assert.fail(\`heard: \${heard}\`);
     }`,
};

export function bank(
  client: string,
  faults: Nemesis[] = [],
  properties: Property[] = [atEnd('noAccountWasOverdrawn')],
): Scenario {
  const from = projectWith(files);
  return scenario({
    name: 'bank',
    clients: 3,
    durationMs: 1_500,
    faults,
    process: services(
      { db: postgres({ schema: join(from, 'schema.sql') }) },
      { client: `./${client}.ts`, from },
    ),
    workload: calls(
      { pay: ({ random }) => ({ account: 1, amount: random.between(-50, 45) }) },
      { thinkMs: [1, 10] },
    ),
    properties,
  });
}

export const messagesOf = async (world: Scenario): Promise<string[]> => {
  const { findings } = await inMacrotask(() => runSeed(world, 1, { withTimeline: false }));
  return findings.map(({ message }) => message);
};
