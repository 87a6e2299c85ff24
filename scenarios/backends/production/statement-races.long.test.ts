import { join } from 'node:path';
import { expect, test } from 'vitest';
import { exactly, inMacrotask, postgres, runSeed, scenario, services, slowStatements } from '../index.ts';
import type { Handlers } from '../../../properties/index.ts';
import { programsIn } from './programs.test-support.ts';
import { raceNames, racing } from './statement-races.test-support.ts';
import { firstViolation } from './mongodb-races.test-support.ts';

test.each(raceNames)('production() finds the race "%s" within 20 seeds', async (name) => {
  expect(await firstViolation(racing(name, false), 20)).toMatch(/: id \d+ is wrong$/);
});

test.each(raceNames)('the mended form of "%s" holds for 6 seeds', async (name) => {
  expect(await firstViolation(racing(name, true), 6)).toBeNull();
});

test('slowStatements() lets two workers claim one job', async () => {
  const faults = [slowStatements({ text: 'update jobs' })];
  expect(await firstViolation(racing('claim', false, faults), 10)).not.toBeNull();
  expect(await firstViolation(racing('claim', true, faults), 10)).toBeNull();
});

const from = programsIn({
  'rows.sql': 'CREATE TABLE rows AS SELECT generate_series(1, 3) AS id;',
  'rows.mjs': `import pg from 'pg';
    const db = new pg.Pool({ host: 'db', user: 'app' });
    export const change = async () => (await db.query('UPDATE rows SET id = id')).rowCount;
    export const free = async () => (await db.query('SELECT FROM rows FOR UPDATE SKIP LOCKED')).rowCount;`,
});

test.each([1, 2, 3])('a statement that gives way before row %i holds the rows before it', async (row) => {
  const process = services(
    { db: postgres({ schema: join(from, 'rows.sql') }) },
    { client: './rows.mjs', from },
  );
  const run = exactly(scenario({ name: 'rows', clients: 2, process, properties: [] }), {
    servers: 1,
    untilMs: 1_000,
    operations: [
      { atMs: 100, client: 'client-1', op: { f: 'change' } },
      { atMs: 200, client: 'client-2', op: { f: 'free' } },
    ],
    faults: [
      { atMs: 1, forMs: 300, fault: 'slow-statement', on: { event: 'statement', text: 'UPDATE rows', row } },
    ],
  });
  const values: unknown[] = [];
  const listener = { completed: ({ value }) => void values.push(value) } satisfies Handlers;
  await inMacrotask(() => runSeed(run, 1, { listener }));
  expect(values).toEqual([3 - (row - 1), 3]);
});
