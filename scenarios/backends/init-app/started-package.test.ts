/** Projects whose application is an installed package, and what stands in for the world around them. */
import { describe, expect, test } from 'vitest';
import { appFiles } from './app-files.ts';
import type { App } from './app.ts';
import { appOf, needing, type Files } from './project.test-support.ts';
import { scenarioText } from './scenario-text.ts';

const packaged = (name: string, manifest: object): Files => ({
  [`node_modules/${name}/package.json`]: JSON.stringify({ name, ...manifest }),
});

function product(dependencies: readonly string[], files: Files = {}): App {
  const kit = packaged('kit', { bin: { kit: 'cli.js' }, ...needing(...dependencies) });
  return appOf(
    { ...kit, 'node_modules/kit/cli.js': '', ...files },
    { scripts: { start: 'kit start' }, ...needing('kit') },
  );
}

describe('the database of a started package', () => {
  test('gets its variables, two replicas and a job', () => {
    const app = product(['pg'], { '.env': 'DB_HOST=localhost\nDB_PORT=5432\nDB_TYPE=postgresdb' });
    expect(Object.fromEntries(app.env)).toMatchObject({
      DB_HOST: 'db',
      DB_PORT: '5432',
      DB_TYPE: 'postgresdb',
    });
    expect(app.setup).toMatchObject([{ run: 'node_modules/kit/cli.js', args: ['start'], ready: true }]);
    expect(scenarioText(app, 'stormglass')).toMatch(/db: postgres\(\)[^]*replicas: 2/);
  });

  test('gets its tables and its first rows from the commands of that package', () => {
    const scripts = {
      start: 'kit start',
      migrate: 'kit db:migrate',
      'migrate:undo': 'kit db:migrate --down',
      seed: 'kit exec seed.js',
    };
    const app = appOf(
      {
        ...packaged('kit', { bin: { kit: 'cli.js' }, ...needing('pg') }),
        'node_modules/kit/cli.js': '',
        '.env': 'DB_PORT=5432',
      },
      { scripts, ...needing('kit') },
    );
    expect(app.setup.map(({ args }) => args.join(' '))).toEqual(['db:migrate', 'exec seed.js']);
  });

  test('is found if a script names a file of the package, and gets the tables of a script with psql', () => {
    const files = { 'node_modules/@kit/server/main.js': '', 'kit.pgsql': 'CREATE TABLE a ()' };
    const scripts = { start: 'node node_modules/@kit/server/main.js', migrate: 'psql -d shop -f kit.pgsql' };
    const app = appOf(
      { ...packaged('@kit/server', needing('pg')), ...files, '.env': 'DB_PORT=5432' },
      { scripts, ...needing('@kit/server') },
    );
    expect([app.main.run, app.servers[0]?.schema]).toEqual([
      'node_modules/@kit/server/main.js',
      ['kit.pgsql'],
    ]);
  });

  test('does not get the port of a mock beside it', () => {
    const app = product(['pg'], {
      'pay-stub.mjs': 'server.listen(8361)',
      '.env.example': 'PAY_URL=http://127.0.0.1:8361',
    });
    expect([app.url, app.stubs]).toEqual(['http://api:3000', [{ host: 'pay', variables: ['PAY_URL'] }]]);
  });

  test.each([
    ['mongoose', 'MONGO_HOST', ['mongodb']],
    ['mysql2', 'DB_HOST', []],
  ])('is none of a library, in a project with %s', (own, name, kinds) => {
    const files = {
      ...packaged('kit', needing('pg')),
      'main.js': "import 'kit';",
      '.env.example': `${name}=localhost`,
    };
    const app = appOf(files, { scripts: { start: 'node main.js' }, ...needing('kit', own) });
    expect(app.servers.map(({ kind }) => kind)).toEqual(kinds);
  });

  test('gets no stub for a server with a protocol of its own, or for a link', () => {
    const lines = [
      'AWS_ENDPOINT=http://minio:9000',
      'CDN_URL=https://cdn.example',
      'LOGIN_DOMAIN=a.example',
      'API_URL=https://pay.example',
    ];
    const app = product(['pg'], { '.env.example': lines.join('\n') });
    expect(app.stubs.flatMap(({ variables }) => variables)).toEqual(['API_URL']);
    expect(app.notes.join()).toContain(
      'no stub, so calls to them fail: AWS_ENDPOINT, CDN_URL, LOGIN_DOMAIN.',
    );
  });

  const many = ['pg', 'mongodb', 'mysql2', 'sqlite3', 'ioredis'];
  test.each<[Files, string[]]>([
    [{}, []],
    [{ '.env': 'DB_CLIENT=sqlite3\nDB_HOST=localhost' }, []],
    [{ '.env': 'DB_HOST=localhost\nDB_PORT=3306' }, []],
    [{ '.env': 'DB_CLIENT=pg\nDB_HOST=localhost' }, ['postgres']],
    [{ '.env': 'DATABASE_URL=mongodb://localhost/shop' }, ['mongodb']],
  ])('is, among many, the one that %j points to', (files, kinds) => {
    expect(product(many, files).servers.map(({ kind }) => kind)).toEqual(kinds);
  });
});

test('an outside address gets a stub, or a note', () => {
  const example = `PAYMENTS_API_URL=https://api.payments.example/v1
REFUNDS_URL=https://api.payments.example/refunds
FRONTEND_URL=https://shop.example
CORS_ORIGIN=http://localhost:5173
BROKER_URL=amqp://broker.example`;
  const app = appOf({ '.env.example': example });
  expect(Object.fromEntries(app.env)).toMatchObject({
    PAYMENTS_API_URL: 'http://payments-api/v1',
    REFUNDS_URL: 'http://payments-api/refunds',
    FRONTEND_URL: 'https://shop.example',
  });
  expect(scenarioText(app, 'stormglass')).toContain("'payments-api': stub('./payments-api.stub.mjs'),");
  expect(appFiles(app, 'stormglass', '').map(({ path }) => path)).toContain('payments-api.stub.mjs');
  expect(app.notes.join('\n')).toContain('calls to them fail: FRONTEND_URL, BROKER_URL.');
});

test('a mock in the compose file is not the application, and a stub takes its place', () => {
  const services = {
    'bank-mock': { build: '.', command: 'node mock.js', ports: ['4010:4010'] },
    shop: { build: '.', ports: ['3000:3000'], environment: { BANK_URL: 'http://bank-mock:4010' } },
  };
  const app = appOf({ 'compose.yaml': JSON.stringify({ services }), 'mock.js': '' });
  expect(app).toMatchObject({ main: { run: 'src/server.js' }, workers: [], stubs: [{ host: 'bank' }] });
  expect(app.notes.join('\n')).not.toContain('left out');
});

test('a project with API tests is offered to record them, too', () => {
  const textWith = (test: string): string =>
    scenarioText(appOf({ 'test/a.js': test }, { scripts: { 'test:e2e': 'node --test' } }), 'stormglass');
  expect(textWith("require('supertest')")).toMatch(
    /record -- npm run test:e2e.*\n.*workload: combined\(discovered\(.*\), recorded\(/,
  );
  expect(textWith("require('assert')")).not.toContain('combined');
});
