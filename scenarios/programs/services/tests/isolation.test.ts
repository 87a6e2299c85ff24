/** Violations that come from transactions that overlap, and others where they only happen to. */
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { atEnd, calls, scenario } from '../../../backends/index.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { postgres } from '../../servers/postgres.ts';
import { services } from '../services.ts';

let from = '';
beforeAll(() => {
  from = mkdtempSync(join(tmpdir(), 'isolation-'));
  symlinkSync(resolve('node_modules'), join(from, 'node_modules'));
  writeFileSync(
    join(from, 'schema.sql'),
    `CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL);
     INSERT INTO accounts VALUES (1, 100);
     CREATE TABLE tickets (seat int, person text);
     CREATE TABLE stock (item int PRIMARY KEY, pieces int NOT NULL);
     INSERT INTO stock VALUES (1, 100);
     CREATE TABLE orders (id int);`,
  );
  writeFileSync(
    join(from, 'client.ts'),
    `import assert from 'node:assert';
     import { setTimeout as sleep } from 'node:timers/promises';
     import pg from 'pg';
     const pool = new pg.Pool({ host: 'db', user: 'shop' });

     async function transaction(work: (client: pg.PoolClient) => Promise<void>, begin = 'BEGIN') {
       const client = await pool.connect();
       try {
         await client.query(begin);
         await work(client);
         await client.query('COMMIT');
       } catch (error) {
         await client.query('ROLLBACK');
         throw error;
       } finally {
         client.release();
       }
     }

     export const withdraw = () => transaction(async (client) => {
       const { rows } = await client.query('SELECT balance FROM accounts WHERE id = 1');
       await sleep(10);
       if (rows[0].balance >= 100)
         await client.query('UPDATE accounts SET balance = balance - 100 WHERE id = 1');
     });
     export async function noAccountIsOverdrawn() {
       const { rows } = await pool.query('SELECT balance FROM accounts');
       assert(rows[0].balance >= 0, 'account 1 has ' + rows[0].balance);
     }

     export const buy = ({ person }: { person: string }) => transaction(async (client) => {
       const { rows } = await client.query('SELECT person FROM tickets WHERE seat = 7');
       await sleep(10);
       if (rows.length === 0) await client.query('INSERT INTO tickets VALUES (7, $1)', [person]);
     }, 'BEGIN ISOLATION LEVEL READ COMMITTED');
     export async function eachSeatIsSoldOnce() {
       const { rows } = await pool.query('SELECT person FROM tickets WHERE seat = 7');
       assert.equal(rows.length, 1);
     }

     export const withdrawSafely = () => transaction(async (client) => {
       await client.query('SET TRANSACTION ISOLATION LEVEL SERIALIZABLE');
       await client.query('SELECT balance FROM accounts WHERE id = 1');
       await sleep(10);
     }).catch((error: Error) => assert.fail(error.message));

     // The mistake: nobody looks whether the order is there already.
     export const order = () => transaction(async (client) => {
       await client.query('UPDATE stock SET pieces = pieces - 1 WHERE item = 1');
       await sleep(10);
       await client.query('INSERT INTO orders VALUES (5)');
     });
     export async function eachOrderIsSentOnce() {
       const { rows } = await pool.query('SELECT pieces, (SELECT count(*)::int FROM orders) AS sent FROM stock');
       assert.equal(rows[0].sent, 1, 'order 5 was sent ' + rows[0].sent + ' times, ' + rows[0].pieces + ' are left');
     }`,
  );
});
afterAll(() => rmSync(from, { recursive: true }));

const shop = (call: string, check?: string) =>
  scenario({
    name: 'shop',
    clients: 2,
    durationMs: 100,
    process: services(
      { db: postgres({ schema: join(from, 'schema.sql') }) },
      { client: './client.ts', from },
    ),
    workload: calls({ [call]: ({ client }) => ({ person: `person-${client + 1}` }) }, { thinkMs: [10, 20] }),
    properties: check === undefined ? [] : [atEnd(check)],
  });

/** The advice that the first violation gives on its transactions. */
async function isolationIn(call: string, check: string): Promise<string | undefined> {
  const world = shop(call, check);
  for (let seed = 1; seed <= 10; seed += 1) {
    const { findings, isolation } = await inMacrotask(() => runSeed(world, seed));
    if (findings.length > 0) return isolation;
  }
  throw new Error('every seed holds');
}

test('an account is overdrawn, because both withdrawals had checked the balance before', async () => {
  expect(await isolationIn('withdraw', 'noAccountIsOverdrawn')).toMatch(
    /^Two transactions overlap; .* refuses this statement of client-\d \(client.ts:24\): UPDATE accounts SET balance = balance - 100 WHERE id = 1\. /,
  );
});

test('a seat is sold twice, because both buyers had found it free, in transactions that name their level', async () => {
  expect(await isolationIn('buy', 'eachSeatIsSoldOnce')).toMatch(
    /refuses this statement of client-(\d) \(client.ts:34\): INSERT INTO tickets VALUES \(7, 'person-\1'\)\. /,
  );
});

test('an order that is sent twice would be sent twice by transactions one after the other, too', async () => {
  expect(await isolationIn('order', 'eachOrderIsSentOnce')).toBeUndefined();
});

test('a transaction can set its level while others are open', async () => {
  const { findings, counts } = await inMacrotask(() => runSeed(shop('withdrawSafely'), 1));
  expect(findings).toEqual([]);
  expect(counts.operationsOk).toBeGreaterThan(2);
});
