/** The settings of containers in the compose file reach the scenario, or a note. */
import { expect, test } from 'vitest';
import { appOf, needing } from './project.test-support.ts';
import { scenarioText } from './scenario-text.ts';

const DOCKERFILE = 'FROM node:20\nCMD ["node", "src/server.js"]';

function withServer(image: string, command: unknown = []) {
  const files = { 'compose.yaml': JSON.stringify({ services: { db: { image, command } } }) };
  const app = appOf(files, needing(...(image.includes('mongo') ? ['mongodb'] : [])));
  return { ...app, options: app.servers[0]!.options, notes: app.notes.join('\n') };
}

function withApi(api: object, dockerfile = DOCKERFILE) {
  const services = { api: { build: '.', ...api } };
  return appOf({ 'compose.yaml': JSON.stringify({ services }), Dockerfile: dockerfile });
}

test.each([
  ["postgres -c lock_timeout=1s -c 'search_path=a, b'"],
  ['-clock_timeout=1s --search_path="a, b"'],
  [['postgres', '-c', 'lock_timeout=1s', '-c', 'search_path=a, b']],
  [['-c lock_timeout=1s', '--search_path=a, b']],
  ['postgres\n  -c lock_timeout=1s\n  -c search_path="a, b"\n'],
  [`sh -c "chown -R postgres /data && exec postgres -c lock_timeout=1s -c 'search_path=a, b'"`],
])('the settings of PostgreSQL are carried over: %j', (command) => {
  const { options, notes } = withServer('postgres:17', command);
  expect(options).toEqual({ settings: { lock_timeout: '1s', search_path: 'a, b' } });
  expect(notes).not.toContain('left out');
});

test.each([
  [
    'postgres',
    'postgres -c lock_timeout=${WAIT:?} -c work_mem=8MB',
    { settings: { work_mem: '8MB' } },
    '--lock_timeout',
  ],
  ['postgres', ['postgres', '-c', 'lock_timeout=${WAIT}s', '-c', '$MORE'], {}, '--lock_timeout'],
  ['postgres', 'sh -c "postgres $$MORE -c lock_timeout=$${WAIT}s"', {}, '--lock_timeout'],
  ['redis', 'redis-server --save "$SAVE" --appendonly ${LOG:-yes}', { appendonly: true }, '--save'],
  ['mongo', 'mongod --replSet ${NAME}-set', {}, '--replSet'],
])('a setting of %s whose variable has no value is left out: %j', (image, command, options, name) => {
  const app = withServer(image, command);
  expect(app.options).toEqual(options);
  expect(app.notes).toContain(`gives their variables a value: ${name}.`);
});

test('a setting takes the value of the example or its default, and never that of .env', () => {
  const command =
    'postgres -c lock_timeout=${A:-9s} -c work_mem=${B:-8MB} -c search_path=${C} -c timezone=${D}';
  const { servers } = appOf({
    'compose.yaml': JSON.stringify({ services: { db: { image: 'postgres', command } } }),
    '.env.example': 'A=1s\nD=',
    '.env': 'B=64MB\nC=private',
  });
  expect(servers[0]?.options).toEqual({ settings: { lock_timeout: '1s', work_mem: '8MB' } });
});

test.each(['.env', '.env.example'])(
  'PostgreSQL listens where the variables point, with a port in %s',
  (file) => {
    const store = {
      image: 'postgres',
      container_name: '${STORE_NAME:?}',
      command: 'postgres -c port=${POSTGRES_PORT:?}',
      networks: { inner: { aliases: ['${STORE_ALIAS}'] } },
    };
    const { servers, env } = appOf({
      'compose.yaml': JSON.stringify({ services: { store } }),
      [file]: 'APP_PORT=5000\nPOSTGRES_HOST=localhost\nPOSTGRES_PORT=5437',
    });
    expect(servers[0]?.options).toEqual({});
    expect([env.get('POSTGRES_HOST'), env.get('POSTGRES_PORT')]).toEqual(['store', '5432']);
    expect(env.get('APP_PORT')).toMatch(file === '.env' ? /^40\d\d$/ : /^5000$/);
  },
);

test('a field whose variable has no value counts as missing', () => {
  const services = { postgres: { image: '${IMAGE}' }, api: { build: { dockerfile: '${FILE}' } } };
  const app = appOf({ 'compose.yaml': JSON.stringify({ services }), Dockerfile: DOCKERFILE });
  expect([app.servers[0]?.host, app.read]).toEqual(['postgres', expect.arrayContaining(['Dockerfile'])]);
});

test.each([
  [
    'postgres',
    'postgres -N 5 -c shared_preload_libraries=x -c app.jwt_secret=Xk81',
    {},
    '-N, --shared_preload_libraries, --app.jwt_secret.',
  ],
  ['postgres', 'postgres -c config_file=/etc/postgresql.conf', {}, 'configuration file of the service "db"'],
  [
    'mongo',
    'mongod --replSet main --bind_ip_all --notablescan',
    { replicaSet: 'main' },
    'left out: --notablescan.',
  ],
  [
    'redis',
    'redis-server --save "" --maxmemory 1gb --appendonly yes',
    { save: '', appendonly: true },
    'left out: --maxmemory.',
  ],
  ['redis', 'redis-server /etc/redis.conf', {}, 'configuration file'],
  ['redis/redis-stack', [], {}, 'adds modules such as JSON and search. That is not simulated.'],
  ['postgis/postgis', [], {}, 'That is not simulated.'],
])('a note says what is left out of %s: %j', (image, command, options, note) => {
  const app = withServer(image, command);
  expect(app.options).toEqual(options);
  expect(app.notes).toContain(note);
  expect(app.notes).not.toContain('Xk81');
});

test('a pgvector image needs the package of PGlite for it', () => {
  expect(withServer('pgvector/pgvector:pg17').missingPackages.join()).toContain(
    '@electric-sql/pglite-pgvector',
  );
});

test('the address of a pool leads to the database, and a note says what that hides', () => {
  const services = { pool: { image: 'edoburu/pgbouncer' }, db: { image: 'postgres' } };
  const { env, notes } = appOf({
    'compose.yaml': JSON.stringify({ services }),
    '.env.example': 'DATABASE_URL=postgres://app@pool:6432/shop',
  });
  expect(env.get('DATABASE_URL')).toBe('postgres://app@db:5432/shop');
  expect(notes.join()).toMatch(/"pool" .* leads straight to PostgreSQL.* advisory locks/);
});

test('the stop signal and the grace period reach the service', () => {
  const app = withApi({ stop_signal: 'SIGINT', stop_grace_period: '1m30s', init: true });
  expect(scenarioText(app, 'stormglass')).toMatch(/stopSignal: 'SIGINT',\s+graceMs: 90000/);
  expect(app.notes).toEqual([]);
  expect(withApi({}, `${DOCKERFILE}\nSTOPSIGNAL 3`).main.stopping).toEqual({ stopSignal: 'SIGQUIT' });
});

test('notes name a way of stopping that the scenario lacks', () => {
  const { main, notes } = withApi({ stop_signal: 'SIGKILL', stop_grace_period: '2h' });
  expect(main.stopping).toEqual({});
  expect(notes.join()).toMatch(/stop signal .* stop_grace_period .* pid1: true/);
});
