/** Projects as published products ship them: an image without a build, and a server in a package. */
import { describe, expect, test } from 'vitest';
import { appFiles } from './app-files.ts';
import { appIn, appOf, folderWith, needing, type Files } from './project.test-support.ts';

const compose = (services: object) => ({
  'compose.yaml': JSON.stringify({ services: { ...services, db: { image: 'postgres' } } }),
});

describe('a service with an image', () => {
  const service = (image: string) => ({
    image,
    depends_on: ['db'],
    ports: ['4242:4242'],
    environment: { DATABASE_URL: 'postgres://me@db/main' },
    healthcheck: { test: 'curl http://localhost:4242/up' },
  });
  const taken = { url: 'http://api:4242', ready: '/up' };

  test.each([
    ['main', 'ghcr.io/acme/shop-server:2'],
    ['app', 'acme/platform'],
  ])('is the application if a name shows that: %s, %s', (name, image) => {
    const app = appOf(compose({ [name]: service(image), login: service('keycloak/keycloak') }));
    expect(app).toMatchObject(taken);
    expect(app.env.get('DATABASE_URL')).toBe('postgres://me@db:5432/main');
  });

  test.each([
    ['graphql-shop', 'hasura', 'hasura/graphql-engine'],
    ['shop', 'api', 'postgrest/postgrest'],
  ])('is not the application %s for a common word: %s, %s', (name, key, image) => {
    expect(appOf(compose({ [key]: service(image) }), { name }).ready).toBe(true);
  });

  test('is left out otherwise, until --service names it', () => {
    const folder = folderWith(compose({ graph: service('hasura/graphql-engine') }));
    expect(appIn(folder).notes.join()).toContain('name it with --service');
    expect(appIn(folder, { service: 'graph' })).toMatchObject(taken);
    expect(() => appIn(folder, { service: 'db' })).toThrow('--service names "db"');
  });
});

describe('a server in a package', () => {
  const files = {
    'node_modules/tiny/package.json': '{ "bin": { "tiny-server": "bin/serve" } }',
    'node_modules/tiny/bin/serve': '',
  };
  const manifest = { scripts: { start: 'tiny-server --config c.yaml' }, ...needing('tiny') };

  test.each([[undefined], ['node_modules/tiny/bin/serve']])(
    'starts as its script says; entry %s',
    (entry) => {
      expect(appIn(folderWith(files, manifest), { entry }).main).toMatchObject({
        run: 'node_modules/tiny/bin/serve',
        args: ['--config', 'c.yaml'],
      });
    },
  );

  test('is no tool of a frontend', () => {
    const app = appOf({}, { scripts: { start: 'react-scripts start' }, ...needing('react-scripts') });
    expect(app.main.run).toBe('src/server.js');
  });

  test('--entry counts, whatever the name of its file', () => {
    expect(appIn(folderWith({ 'check-in.js': '' }), { entry: 'check-in.js' }).main.run).toBe('check-in.js');
  });
});

test('no workflow holds a path that GitHub would evaluate', () => {
  const paths = (folder: string) => appFiles(appOf({}), 'stormglass', folder).map(({ path }) => path);
  expect(paths('apps/api')).toContain('nightly.yml');
  expect(paths('apps/${{ github.sha }}').join()).not.toContain('.yml');
});

describe('the set-up', () => {
  const jobsOf = (files: Files, scripts = {}) =>
    appOf(files, { scripts, ...needing('pg', 'knex') }).setup.map(({ run, args, ready }) =>
      [run, ...args, ...(ready ? ['ready'] : [])].join(' '),
    );
  const seed = { seed: 'node seed.js' };

  test('is the application, and then its seed script, if nothing else may make tables', () => {
    expect(jobsOf({ 'seed.js': '' }, seed)).toEqual(['src/server.js ready', 'seed.js']);
  });

  test('applies all migrations, not the next one', () => {
    const scripts = { 'migrate:up': 'node migrate.js up', 'migrate:latest': 'node migrate.js latest' };
    expect(jobsOf({ 'migrate.js': '' }, scripts)).toEqual(['migrate.js latest']);
  });
});

test('a package gets the service and the Dockerfile of its workspace, with renamed settings', () => {
  const files = {
    ...compose({ main: { image: 'acme/shop', environment: { SIZE: 'large' } } }),
    Dockerfile: `FROM node\nARG DIR=/app\nWORKDIR $DIR\nCOPY apps/server apps/server
      COPY --chown=a:a docker.json "\${DIR}"/settings.json\nCOPY docker.json /etc/other.json\nCMD ["node", "wrong.js"]`,
    'docker.json': '{}',
    'apps/server/package.json':
      '{ "name": "server", "scripts": { "start": "NODE_ENV=production tsx run.ts" } }',
    'apps/server/run.ts': 'limit(process.env.SHOP_RATE_LIMIT_LOGIN_MAX, process.env.MAIL_RATE_LIMIT_MAX);',
    'apps/server/wrong.js': '',
  };
  const { main, copies, env } = appIn(`${folderWith(files, { workspaces: ['apps/*'] })}/apps/server`);
  expect([main.run, copies]).toEqual(['run.ts', [{ from: '../../docker.json', to: '../../settings.json' }]]);
  expect(Object.fromEntries(env)).toMatchObject({
    SIZE: 'large',
    NODE_ENV: 'production',
    SHOP_RATE_LIMIT_LOGIN_MAX: '10000',
  });
  expect(env.has('MAIL_RATE_LIMIT_MAX')).toBe(false);
});

test('an application without a server has one replica, at the port of --port', () => {
  const app = appOf({}, { scripts: { start: 'node src/server.js --port 4873' } });
  const scenarioOf = (one: typeof app) => appFiles(one, 'stormglass', '')[0]!.text;
  expect([app.url, scenarioOf(app).includes('replicas')]).toEqual(['http://api:4873', false]);
  expect(scenarioOf(appOf(compose({})))).toContain('replicas: 2');
});

test('a rate limit that is off or high stays so', () => {
  const code = "process.env.RATE_LIMIT_MAX || '0'; process.env.API_RATE_LIMIT || '1000000';";
  expect([...appOf({ 'src/server.js': code }).env.keys()].join()).not.toContain('RATE');
});
