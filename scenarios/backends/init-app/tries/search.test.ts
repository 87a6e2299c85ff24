import { describe, expect, test } from 'vitest';
import { needing } from '../project.test-support.ts';
import { scenarioText } from '../scenario-text.ts';
import { lineToEdit } from './result-words.ts';
import { listen, pool, querying, searching } from './search.test-support.ts';

const found = searching();
const server = (code: string) => ({ 'src/server.js': code });
const starts = 'api starts, and listens on 3000.';
const boats = 'CREATE TABLE boats (name text)';

describe('the program', () => {
  test('is the candidate that listens, at the port where it listens', async () => {
    const { app, leftOut } = await found({ 'odd/place.js': listen.replace('3000', '4100 + 23') });
    expect([app.main.run, app.url]).toEqual(['odd/place.js', 'http://api:4123']);
    expect(leftOut).toEqual({ 'src/server.js': 'api ended without listening.' });
  });

  test('stays the one that crashes, with its error, if only a mock listens', async () => {
    const { app, result } = await found({ ...server("throw new Error('no licence')"), 'mock.js': listen });
    expect([app.main.run, result]).toEqual(['src/server.js', expect.stringContaining('no licence')]);
  });

  test('is opened to other hosts if it listens on localhost', async () => {
    const { titles, result } = await found(server(listen.replace('3000', "3000, 'localhost'")));
    expect([titles, result]).toEqual([['src/server.js', 'with localhost.cjs'], starts]);
  });

  test('has started even if a request ends it, and the result says so', async () => {
    const { result } = await found(server(listen.replace('response.end()', 'response.zork()')));
    expect(result).toMatch(/^api starts.* At a request for \/, api threw: TypeError: response.zork is not/);
  });

  test('has all its responses in the result, in the order of the requests', async () => {
    const paths = Array.from({ length: 10 }, (_, at) => `/p${at}`);
    const code = `const app = require('express')();
      for (const path of ${JSON.stringify(paths)})
        app.get(path, (_, response) => response.end()).post(path, (_, response) => response.end());
      app.listen(3000);`;
    const { tried } = await found(server(code));
    expect(tried.responses.map(({ path }) => path)).toEqual(['/', '/health', ...paths, ...paths]);
  });

  test('keeps the workers that stay alive', async () => {
    const Procfile = 'web: node src/server.js\ngood: node a.js\nbad: node b.js';
    const files = { Procfile, 'a.js': 'setInterval(() => {}, 1000)', 'b.js': "throw new Error('no queue')" };
    const { app, leftOut } = await found({ ...server(listen), ...files });
    expect(app.workers.map(({ host }) => host)).toEqual(['good']);
    expect(leftOut['bad']).toContain('no queue');
  });

  test('loads no addon that it does not know', async () => {
    const files = { 'odd/package.json': '{ "name": "odd" }', 'odd/odd.node': '' };
    const { app, result } = await found({ ...server("require('../odd/odd.node')"), ...files });
    expect([app.addons, result]).toEqual([[], expect.stringContaining('--addons odd')]);
  });
});

describe('a variable', () => {
  test.each([
    ["if (!process.env.ZORK) throw new Error('ZORK fehlt')", 'made-up'],
    ['process.env.ZORK.trim()', 'made-up'],
    ['new URL(process.env.ZORK)', 'https://example.com'],
    [
      "const z = require('zod'); z.object({ ZORK: z.enum(['disk', 's3']) }).parse({ ...process.env })",
      'disk',
    ],
    ["const z = require('zod'); z.object({ ZORK: z.coerce.number() }).parse(process.env)", '3000'],
    ["if (process.env.ZORK?.length !== 48) throw new Error('ZORK needs 48 characters')", /^\w{48}$/],
  ])('gets a value if the program fails without it: %s', async (code, value) => {
    const { env, result } = await found(server(`const other = process.env.OPTIONAL;\n${code};\n${listen}`));
    expect([result, env['OPTIONAL']]).toEqual([starts, undefined]);
    expect(env['ZORK']).toMatch(value);
  });

  test('gets a port if the program would listen on any', async () => {
    const { env, result } = await found(server(listen.replace('3000', 'process.env.ZORK')));
    expect([env['ZORK'], result]).toEqual(['3000', starts]);
  });

  test('is unset if its example breaks the program', async () => {
    const code = `if (process.env.TRACER) require('node:net').connect(9, process.env.TRACER);\n${listen}`;
    const { env, result } = await found({ ...server(code), '.env.example': 'TRACER=collector' });
    expect([env['TRACER'], result]).toEqual([undefined, starts]);
  });

  test('is the line to edit if no value helps', async () => {
    const code = "if (process.env.LICENCE?.at(3) !== '#') throw new Error('LICENCE is wrong');";
    const { tried, app, result } = await found({ ...server(code), '.env.example': 'LICENCE=abc' });
    const text = scenarioText(app, 'stormglass');
    expect(result).toContain('LICENCE is wrong');
    expect(text.split('\n')[lineToEdit(tried, text)! - 1]).toBe("  LICENCE: 'abc',");
  });

  test('of .env reaches no try and no error', async () => {
    const code =
      "throw new Error(require('fs').readFileSync('.env') + process.env.PAY_KEY + require('../a.json'))";
    const files = { '.env': 'PAY_KEY=Xk81hunter2Qz\nTITLE=Harbour', 'a.json': '"Xk81hunter2Qz"' };
    const { tried, env, result } = await found({ ...server(code), ...files });
    expect(result).toContain('${PAY_KEY}');
    expect(JSON.stringify([tried, env])).not.toMatch(/hunter2|Harbour/);
  });
});

describe('a server', () => {
  test('is added if the program connects to its port, and left out if not', async () => {
    const code = `require('node:net').connect(6379);\n${listen}`;
    expect((await found(server(code))).result).toBe('api starts, listens on 3000, and uses redis.');
    expect((await found(server(listen), needing('ioredis'))).app.servers).toEqual([]);
  });

  // This search replaces the thread. It comes before PostgreSQL is needed, which each thread must start anew.
  test('gets the port that the code fixes', async () => {
    const { tried } = await found(
      server(`require('node:net').connect(5544);\n${listen}`),
      needing('ioredis'),
    );
    expect(tried.programs).toMatchObject([{ reached: ['redis'] }]);
  });

  test('gets the variable that the program reads for its address', async () => {
    const code = pool.replace('DATABASE_URL', 'ZORK') + querying('SELECT 1');
    const { env, app } = await found(server(code), needing('pg'));
    expect([env['ZORK'], app.forwarded]).toEqual(['postgres://app@db:5432/app', undefined]);
  });

  test('that is not simulated is named', async () => {
    const { result } = await found(server("require('node:net').connect(5672)"));
    expect(result).toContain('It asks for RabbitMQ, which is not simulated.');
  });
});

describe('the router', () => {
  test('gives the requests that show a missing table, whatever its paths are made of', async () => {
    const code = `${pool}
      const app = require('express')();
      const count = (table) => (_, response) =>
        db.query('TABLE ' + table).then(() => response.end(), () => response.status(500).end());
      for (const name of ['boats']) app.get('/' + name + '/:id', count(name)).post('/' + name, count('oars'));
      app.listen(3000);`;
    const { tried, result } = await found(server(code), needing('pg', 'express'));
    expect(tried.router).toEqual({ frameworks: ['Express'], routes: 2, writes: 1, ofLogin: [] });
    expect(result).toContain('its database has no table oars, boats');
  });

  test('may be unknown, and no response is lost if there are many', async () => {
    const code = `for (let port = 3000; port < 3025; port += 1) ${listen.replace('3000', 'port')}`;
    const { tried } = await found(server(code));
    expect(tried.router).toEqual({ frameworks: [], routes: 0, writes: 0, ofLogin: [] });
    expect(tried.responses).toHaveLength(50);
  });
});

describe('the set-up', () => {
  const job = (sql: string): string => `${pool} db.query("${sql}").then(() => db.end());`;
  const reader = server(pool + querying('SELECT name FROM boats'));

  test('has what makes tables or rows, and a note has the error of the rest', async () => {
    const files = {
      'migrations/001.sql': boats,
      'names.js': job('UPDATE boats SET name = trim(name)'),
      'rows.js': job("INSERT INTO boats VALUES ('a')"),
      'broken.js': "throw new Error('no internet')",
    };
    const scripts = { migrate: 'node names.js', seed: 'node broken.js', 'seed:boats': 'node rows.js' };
    const { setUp, leftOut, result } = await found({ ...reader, ...files }, { scripts, ...needing('pg') });
    expect(setUp).toEqual(['migrations', 'rows.js']);
    expect(leftOut).toEqual({
      'names.js': 'It adds no tables.',
      'broken.js': expect.stringContaining('no internet'),
    });
    expect(result).toBe('api starts, listens on 3000, and uses postgres (1 table).');
  });

  test('keeps a migration that only adds an index, after the one that it needs', async () => {
    const files = { 'a.js': job('CREATE UNIQUE INDEX ON boats (name)'), 'boats.sql': boats };
    const manifest = { scripts: { migrate: 'node a.js' }, ...needing('pg') };
    expect((await found({ ...reader, ...files }, manifest)).setUp).toEqual(['boats.sql', 'a.js']);
  });

  test('may be a script of any name', async () => {
    const manifest = { scripts: { zork: 'node a.js' }, ...needing('pg') };
    expect((await found({ ...reader, 'a.js': job(boats) }, manifest)).setUp).toEqual(['a.js']);
  });

  test('is the program if a switch lets it make its tables', async () => {
    const code = `${pool} if (process.env.ZORK === 'true') db.query('${boats}').catch(() => {}); ${querying('TABLE boats')}`;
    const { setUp, env } = await found({ ...server(code), '.env': 'ZORK=true' }, needing('pg'));
    expect([setUp, env['ZORK']]).toEqual([['the application'], 'true']);
  });

  test('is not a program that can make its tables only once, which gets one replica', async () => {
    const { app, result } = await found(server(`${pool} db.query('${boats}'); ${listen}`), needing('pg'));
    expect([app.setup, app.replicas, result]).toEqual([[], 1, expect.stringContaining('(1 table)')]);
  });

  test('may create the database that the program must use', async () => {
    const files = { 'all.sql': `CREATE DATABASE club;\n\\c club\n${boats};` };
    const { env, result } = await found({ ...reader, ...files }, needing('pg'));
    expect([env['DATABASE_URL'], result]).toEqual([
      expect.stringMatching(/\/club$/),
      expect.stringContaining('1 table'),
    ]);
  });

  test('ends with the error of its first candidate if the database stays empty', async () => {
    const files = { ...server(pool + querying('SELECT 1')), 'a.js': "throw new Error('no folder')" };
    const { result } = await found(files, { scripts: { migrate: 'node a.js' }, ...needing('pg') });
    expect(result).toMatch(/has no tables\.\n.*no folder/);
  });

  test('is missed by name if nothing makes a table', async () => {
    expect((await found(reader, needing('pg'))).result).toContain('its database has no table boats');
  });
});
