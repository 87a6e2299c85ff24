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
