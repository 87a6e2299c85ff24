import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { atEnd, calls, crashes, lostUpdates, scenario } from '../index.ts';
import type { Nemesis, Property, Scenario } from '../index.ts';
import { inMacrotask } from '../run/macrotask.ts';
import { runSeed } from '../run/run-seed.ts';
import { postgres } from './postgres.ts';
import { services } from './services.ts';

let from = '';
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'bank-'));
  symlinkSync(resolve('node_modules'), join(from, 'node_modules'));
  writeFileSync(
    join(from, 'schema.sql'),
    `CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL);
     INSERT INTO accounts VALUES (1, 0);
     CREATE TABLE entries (id serial, account int REFERENCES accounts, balance int NOT NULL);`,
  );
  const adding = "balance + $2 WHERE id = $1 RETURNING balance', [account, amount]";
  const overwriting = "$2 WHERE id = $1 RETURNING balance', [account, rows[0].balance + amount]";
  for (const [name, lock, update] of [
    ['careless', '', adding],
    ['careful', 'FOR UPDATE', adding],
    ['overwriting', '', overwriting],
    ['overwriting-locked', 'FOR UPDATE', overwriting],
  ]) {
    writeFileSync(
      join(from, `${name}.ts`),
      `import assert from 'node:assert';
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
       }`,
    );
  }
});
afterAll(() => rmSync(from, { recursive: true }));

const bank = (
  client: string,
  faults: Nemesis[] = [],
  properties: Property[] = [atEnd('noAccountWasOverdrawn')],
) =>
  scenario({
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

const messagesOf = async (world: Scenario): Promise<string[]> => {
  const { findings } = await inMacrotask(() => runSeed(world, 1, { tellStory: false }));
  return findings.map(({ message }) => message);
};

test('concurrent transactions overdraw an account if they read its balance without a lock', async () => {
  expect(await messagesOf(bank('careless'))).toEqual([expect.stringMatching(/account 1 once had -\d+/)]);
});

test('the state of the database has its rows, the newest first', async () => {
  const { views } = await inMacrotask(() => runSeed(bank('careful'), 1, { until: 300, dump: [0] }));
  const { holds } = views![0]!.state as { holds: readonly string[] };
  expect(holds[0]).toMatch(/^accounts: \{"id":1,"balance":\d+\}$/);
  expect(holds.slice(1, 3)).toEqual([
    expect.stringMatching(/^entries: \{"id":(\d+),"account":1,"balance":\d+\}$/),
    expect.stringMatching(/^entries: /),
  ]);
});

test('if they lock the row, no account is overdrawn, also after crashes', async () => {
  expect(await messagesOf(bank('careful'))).toEqual([]);
  expect(await messagesOf(bank('careful', [crashes()]))).toEqual([]);
});

test('an idle listener hears a NOTIFY that writes nothing, also on the first connection', async () => {
  writeFileSync(
    join(from, 'listening.ts'),
    `import assert from 'node:assert';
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
  );
  expect(await messagesOf(bank('listening', [], [atEnd('paymentIsHeard')]))).toEqual(['heard: paid']);
});

test('lostUpdates() finds a balance that another request overwrites, unless its row is locked', async () => {
  const found = (client: string): Promise<string[]> => messagesOf(bank(client, [], [lostUpdates()]));
  expect(await found('overwriting')).toEqual([
    expect.stringContaining('accounts.balance (id 1) was read as'),
  ]);
  expect(await found('overwriting-locked')).toEqual([]);
});

test('the story of a lost update has all its steps, with the lines of the program', async () => {
  const { story = [] } = await inMacrotask(() => runSeed(bank('overwriting', [], [lostUpdates()]), 5));
  const lines = story.map(
    ({ text, place, decides }) =>
      `${decides === true ? '► ' : ''}${text.replace(/-?\d+ WHERE/, 'N WHERE')} (${place})`,
  );
  expect(lines).toEqual([
    'ran for client-3: SELECT balance FROM accounts WHERE id = 1  (overwriting.ts:12)',
    'ran for client-3: UPDATE accounts SET balance = N WHERE id = 1 RETURNING balance (overwriting.ts:14)',
    '► ran for client-2: SELECT balance FROM accounts WHERE id = 1  (overwriting.ts:12)',
    'committed for client-3 (overwriting.ts:18)',
    'ran for client-2: UPDATE accounts SET balance = N WHERE id = 1 RETURNING balance (overwriting.ts:14)',
  ]);
});

test('a mistake in the schema is reported with the name of its file', async () => {
  writeFileSync(join(from, 'wrong.sql'), 'INSERT INTO b VALUES (1);');
  const process = services({ db: postgres({ schema: join(from, 'wrong.sql') }) });
  const world = scenario({ name: 'wrong', durationMs: 100, process, properties: [] });
  await expect(inMacrotask(() => runSeed(world, 1))).rejects.toThrow('wrong.sql, line 1: ');
});
