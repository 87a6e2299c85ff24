import { execFileSync } from 'node:child_process';
import { createSign, createVerify } from 'node:crypto';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { appFiles } from '../app-files.ts';
import type { App } from '../app.ts';
import { appIn, appOf, envOf, folderWith, needing, type Files } from '../project.test-support.ts';
import { scenarioText } from '../scenario-text.ts';

const everything = (app: App): string =>
  [...appFiles(app, 'stormglass', '.').map(({ text }) => text), ...app.notes].join('\n');

describe('addresses', () => {
  test('name hosts and their own ports, without TLS', () => {
    const env = envOf({
      'compose.yml': `services:
  main_db: { image: postgis/postgis:16, ports: ['127.0.0.1:15432:5432'] }
  sessions: { image: redis, ports: ['7001:6379'] }
  jobs: { image: valkey/valkey, container_name: queue-box, ports: [{ published: 7002, target: 6379 }] }
  mailpit: { image: axllent/mailpit }`,
      '.env.sample': `PORT=4000
HOST=localhost
PUBLIC_URL=http://localhost:4000/app
FRONTEND_URL=http://localhost:5173
DATABASE_URL=postgresql://shop@localhost:15432/shop?sslmode=require&schema=public
STORE_HOST=127.0.0.1
STORE_PORT=7002
REDIS_URL=rediss://localhost:7001/2
OTHER=redis://queue-box
SMTP_HOST=smtp.example.com
SMTP_PORT=465
SMTP_SECURE=true`,
    });
    expect(env).toEqual({
      PORT: '4000',
      HOST: '0.0.0.0',
      PUBLIC_URL: 'http://api:4000/app',
      FRONTEND_URL: 'http://localhost:5173',
      DATABASE_URL: 'postgresql://shop@main-db:5432/shop?schema=public',
      STORE_HOST: 'jobs',
      STORE_PORT: '6379',
      REDIS_URL: 'redis://sessions:6379/2',
      OTHER: 'redis://jobs:6379',
      SMTP_HOST: 'mailpit',
      SMTP_PORT: '1025',
      SMTP_SECURE: 'false',
      NODE_ENV: 'development',
    });
  });

  test('are not mailboxes, small numbers, or the connection strings of other servers', () => {
    const files = {
      '.env.example': 'SMTP_HOST=localhost\nMAIL_FROM_ADDRESS=hi@example.com\nMINIMAL_PASSWORD_STRENGTH=2',
      'src/server.js': 'const blobs = { connectionString: process.env.MEDIA_AZURE_CONNECTION_STRING };',
    };
    const { env } = appOf(files, needing('pg', 'nodemailer'));
    const names = ['MAIL_FROM_ADDRESS', 'MINIMAL_PASSWORD_STRENGTH', 'MEDIA_AZURE_CONNECTION_STRING'];
    expect(names.map((name) => env.get(name))).toEqual(['hi@example.com', '2', undefined]);
  });

  test('come from the code if no file has them', () => {
    const code =
      "const { DB_HOST, JWT_SECRET, DEBUG } = process.env;\nprocess.env.REDIS_URL ?? 'redis://localhost/1'";
    const app = appOf({ 'src/server.js': code }, needing('pg', 'bullmq'));
    expect([...app.env.keys()].sort()).toEqual(['DB_HOST', 'JWT_SECRET', 'NODE_ENV', 'PORT', 'REDIS_URL']);
    expect([app.env.get('DB_HOST'), app.env.get('REDIS_URL')]).toEqual(['db', 'redis://redis:6379/1']);
    expect(app.forwarded).toBeUndefined();
  });

  test('come with the kind of the database', () => {
    expect(envOf({ '.env.example': 'DB_HOST=\nDB_DIALECT=' }, needing('pg'))['DB_DIALECT']).toBe('postgres');
  });

  test('come from an example in a folder, and not from the host of an OpenAPI document', () => {
    const files = { 'configs/.env.example': 'DB_HOST=', 'src/server.js': "({ host: 'localhost:3000' })" };
    const { env, forwarded } = appOf(files, needing('pg'));
    expect([env.get('DB_HOST'), forwarded]).toEqual(['db', undefined]);
  });
});

test('an empty example is unset, and a placeholder gets the form of the private value', () => {
  const app = appOf({ '.env.example': 'A=\nB=your_time\nC=15m', '.env': 'B=2h\nC=3d' });
  expect([app.open, app.env.get('B'), app.env.get('C')]).toEqual([['A'], '36h', '15m']);
});

test.each([
  ['mongodb://localhost/club', 'mongodb+srv://a:b@c.example.net/d?w=1', 'mongodb://mongo:27017/app'],
  ['mongodb://a/b?replicaSet=c', 'mongodb://d/e?replicaSet=f', 'mongodb://mongo:27017/app?replicaSet=rs0'],
  ['mongodb://localhost', 'mongodb://a:1', 'mongodb://mongo:27017'],
  ['postgres://a:b@c/d', 'postgres://e@f:1/g', 'postgres://app@db:5432/app'],
  ['redis://:a@b/3', 'rediss://c', 'redis://redis:6379'],
  ['2h', '7 days', '36h'],
  ['eu-north-1', 'ap-south-2', 'us-west-1'],
  ['900', '123', '400'],
  ['ann@shop.example', 'bob@club.example', 'made-up@example.com'],
  ['true', 'false', undefined],
  ['Harbour', 'two words', undefined],
])('the private values %s and %s give only their form, under any name', (one, other, value) => {
  expect([one, other].map((real) => envOf({ '.env': `ZORK=${real}` })['ZORK'])).toEqual([value, value]);
});

test('a private pattern of built files becomes one of their sources', () => {
  const files = { '.env': 'A=dist/**/*.model.js', 'src/data/a/a.model.ts': '', 'src/data/b.model.ts': '' };
  expect(envOf(files)['A']).toBe('src/data/**/*.model.ts');
});

test('a copy of .env is no example', () => {
  expect(envOf({ '.env': 'LIFE=2h', 'env.txt': 'LIFE=2h' })['LIFE']).toBe('36h');
});

test.each([
  ['Asia/Tokyo', 'Asia/Tokyo'],
  ['UTC+0', 'UTC'],
])('TZ=%s becomes a zone that a run takes', (given, zone) => {
  expect(envOf({ '.env.example': `TZ=${given}` })['TZ']).toBe(zone);
});

test('a limit of requests is raised, and its other settings stay', () => {
  const env = envOf({ '.env.example': 'RATE_LIMIT_MAX=10\nRATE_LIMIT_WINDOW=60\nTHROTTLE_LIMIT=0' });
  expect(env).toMatchObject({ RATE_LIMIT_MAX: '10000', RATE_LIMIT_WINDOW: '60', THROTTLE_LIMIT: '0' });
});

describe('secrets', () => {
  test.each([
    'API_TOKEN=hunter2x',
    'adminPassword=hunter2x',
    'DB_PASS="hunter2x #1"',
    'DATABASE_URL=postgres://me:hunter2x@localhost/db',
    'DATABASE_URL=postgres://me:a@b/hunter2x@localhost/db',
    'DATABASE_URL=postgres://me@localhost/db?password=hunter2x',
    'AWS_SECRETKEY=hunter2x',
    'SECRET_FOR_JWT_SIGNING=hunter2x',
    'ADMIN_PIN=hunter2x',
    'BROKER=amqp://me:a,b hunter2x@one,amqp://me:hunter2x@two',
    'BROKER=amqp://me:hunter2x@broker',
    'SENTRY_DSN=https://hunter2x@errors.example.com/1',
    'MAPS=https://maps.example.com/?v=2&api_key=hunter2x',
    'HOOK=https://chat.example.com/services/T01/hunter2x9Qw8Er7Ty6Ui5Op4',
    'SETTINGS={"user":"me","password":"hunter2x"}',
    'CONNECTION="Server=a;Password=hunter2x;"',
    'HEADERS="Authorization=Bearer hunter2x"',
    'FLAGS=--token hunter2x',
    'BILLING=sk_live_hunter2xhunter2x',
    'ODD=hunter2x+Zk81/mQp0Lw7RtY5uIo3PaSdF6gHj==',
    'NOTE=use hunter2x\nMASTER_KEY=hunter2x',
    'SIGNER="-----BEGIN RSA PRIVATE KEY-----\nhunter2x\n-----END RSA PRIVATE KEY-----"',
    'ACCOUNT={"private_key":"-----BEGIN PRIVATE KEY-----\\nhunter2x\\n-----END PRIVATE KEY-----"}',
  ])('are replaced in %s', (line) => {
    const app = appOf({ '.env.example': line });
    expect(app.env.has(line.split('=')[0]!)).toBe(true);
    expect(everything(app)).not.toContain('hunter2x');
  });

  test('are replaced in commands, compose files and Dockerfiles, each by one value', () => {
    const app = appOf({
      Dockerfile:
        'FROM node\nENV SESSION_SECRET=hunter2a\nCMD node src/server.js --api-key hunter2b hunter2c',
      'compose.yml': `services:
  app: { build: ., environment: [REDIS_URL=redis://:hunter2c@cache, REDIS_PASSWORD=hunter2c] }
  cache: { image: redis, command: redis-server --appendonly yes --requirepass hunter2c }`,
    });
    expect(everything(app)).not.toContain('hunter2');
    const requirepass = app.env.get('REDIS_PASSWORD')!;
    expect(app.servers[0]!.options).toEqual({ appendonly: true, requirepass });
    expect(app.env.get('REDIS_URL')).toBe(`redis://:${requirepass}@cache:6379`);
    expect(app.main.args[2]).toBe(requirepass);
  });

  test('keep their shape, and their values do not depend on them', () => {
    const withDigit = (d: string) =>
      envOf({
        '.env.example': `A_KEY=${d.repeat(64)}\nB_KEY=base64:${d.repeat(43)}=\nPAY_KEY=sk_live_${d}\nJWT_SECRET=${d}x`,
      });
    const env = withDigit('1');
    expect(env).toEqual(withDigit('2'));
    expect(env['A_KEY']).toMatch(/^[\da-f]{64}$/);
    expect(Buffer.from(env['B_KEY']!.replace('base64:', ''), 'base64')).toHaveLength(32);
    expect(env['PAY_KEY']).toMatch(/^sk_test_\w{32}$/);
    expect(env['JWT_SECRET']).toHaveLength(32);
  });

  test('that are a pair of keys become a pair that works', () => {
    const env = envOf({ '.env.example': 'JWT_PRIVATE_KEY=\nJWT_PUBLIC_KEY_BASE64=' });
    const signature = createSign('sha256').update('a').sign(env['JWT_PRIVATE_KEY']!);
    const key = Buffer.from(env['JWT_PUBLIC_KEY_BASE64']!, 'base64');
    expect(createVerify('sha256').update('a').verify(key, signature)).toBe(true);
  });

  test('are not settings with a similar name', () => {
    const settings = {
      TOKEN_EXPIRES_IN: '1d',
      SALT_ROUNDS: '10',
      CACHE_KEY_PREFIX: 'shop',
      KEY_FILE: './a.pem',
      ACCESS_TOKEN_VALIDITY: '3600',
      BUCKET: 'my-app-uploads-eu-west-1',
    };
    const text = Object.entries(settings).map((pair) => pair.join('='));
    expect(envOf({ '.env.example': text.join('\n') })).toMatchObject(settings);
  });

  test.each([false, true])('.env and what git ignores give names only (in a repository: %s)', (hasGit) => {
    const folder = folderWith({
      '.gitignore': '*.mine\ncompose.override.yml\n',
      '.env': 'A=private\nDATABASE_URL=postgres://private@private/private\nIMAGE=private',
      'package.json': JSON.stringify(needing('pg')),
      'vars.mine': 'B=private',
      'compose.yml':
        'services: { app: { build: ., env_file: [.env, vars.mine], environment: { C: "${IMAGE}" } } }',
      'compose.override.yml': 'services: { app: { environment: { D: private }, command: node private.js } }',
    });
    symlinkSync('.env', join(folder, '.env.example'));
    if (hasGit) execFileSync('git', ['init', '-q'], { cwd: folder });
    const app = appIn(folder);
    expect(app.open).toEqual(['A', 'IMAGE', 'B', 'C', 'D']);
    expect(app.read).toEqual(expect.arrayContaining(['compose.yml', 'compose.override.yml (no values)']));
    expect(app.env.get('DATABASE_URL')).toBe('postgres://app@db:5432/app');
    expect(everything(app)).not.toContain('private');
  });
});

describe('the scenario hides .env', () => {
  const real = `HOOK_URL=https://hooks.chat.com/services/REAL1
PAY_URL=https://REAL2.pay.com
BROKER=amqp://me:REAL3@localhost
SEARCH_HOST=REAL4.search.com:9200
BILLING=sk_live_REAL5REAL5REAL5
API_TOKEN=REAL6
FRONTEND_URL=http://localhost:5173
TITLE=REAL7`;

  test('and makes up its secrets and outside addresses', () => {
    const app = appOf({ '.env': real, '.env.example': 'PAY_URL=' });
    expect(Object.fromEntries(app.env)).toMatchObject({
      HOOK_URL: 'http://made-up-hook',
      PAY_URL: 'http://made-up-pay',
      BROKER: 'amqp://made-up-broker',
      SEARCH_HOST: 'made-up-search:4000',
      BILLING: expect.stringMatching(/^sk_test_madeUp/),
      API_TOKEN: expect.stringMatching(/^madeUp/),
    });
    expect(app.open).toEqual(['TITLE']);
    expect(everything(app)).toContain('hideEnvFiles: true,');
    expect(app.stubs.map(({ host }) => host)).toEqual(['made-up-pay', 'made-up-hook']);
    expect(everything(app)).toContain('calls to them fail: BROKER, SEARCH_HOST.');
    expect(everything(app)).not.toContain('REAL');
  });

  test('and makes up addresses under any name, and those of a committed file', () => {
    const env = envOf({
      '.env': 'BROKERS=a.example.org:9092,b.example.org:9092\nFILE=app.config.js',
      '.env.development': 'BILLING_URL=https://billing.example.org/api\nHOME_URL=http://localhost:5173',
    });
    expect([env['BROKERS'], env['FILE']]).toEqual(['made-up-brokers:9092', undefined]);
    expect([env['BILLING_URL'], env['HOME_URL']]).toEqual([
      'http://made-up-billing',
      'http://localhost:5173',
    ]);
  });

  test.each([
    ['PARTNER', 'a.example.de', 'made-up-partner'],
    ['PARTNER', 'a.example.co.uk/v1', 'made-up-partner'],
    ['PARTNER', 'a.example.de, b.example.de', 'made-up-partner'],
    ['COOKIE_DOMAIN', '.example.museum', 'made-up-cookie-domain'],
    ['MAIL_DOMAIN', 'mg.example.de', 'made-up-mail-domain'],
    ['CACHE_HOST', 'cache.example.de', 'made-up-cache'],
    ['TOPIC', 'order.created', 'order.created'],
    ['LOG_FILE', 'app.log', 'app.log'],
    ['ENTRY', 'app.config.js', 'app.config.js'],
    ['RELEASE', '1.2.3', '1.2.3'],
  ])('and copies no host name from a committed file: %s=%s', (name, value, expected) =>
    expect(envOf({ '.env.development': `${name}=${value}` })[name]).toBe(expected),
  );

  test('and takes the values of a committed file that a program would have loaded', () => {
    const env = envOf({ '.env.example': 'A=1', '.env.development': 'A=2\nB=2', '.env.production': 'C=3' });
    expect([env['A'], env['B'], env['C']]).toEqual(['1', '2', undefined]);
  });
});

test('values and names stay text in the scenario', () => {
  const texts = [
    "'); ran(); ('",
    '`$${ran()}`',
    '\\',
    'a\nran()',
    'a\u2028ran()',
    '*/ ran() /*',
    '\r',
    '__proto__',
  ];
  const environment = Object.fromEntries(
    texts.flatMap((text) => [
      [text, text],
      [`${text}\nran()`, null],
    ]),
  );
  const services = {
    app: { build: '.', environment, command: ['node', 'src/server.js', ...texts] },
    [texts[0]!]: { image: 'redis' },
  };
  const app = appOf({ 'compose.yml': JSON.stringify({ services }) }, { name: texts[0] });
  const code = scenarioText(app, 'stormglass')
    .replace(/^import .*/, '')
    .replace('export default', '');
  const first = (value: unknown = []): unknown => value;
  const names = ['scenario', 'services', 'redis', 'discovered', 'production', 'healthy', 'atomicCalls'];
  const { api } = runInNewContext(code, Object.fromEntries(names.map((name) => [name, first]))).process;
  expect(Object.entries(api.env)).toEqual([...app.env]);
  expect(api.env['`$${ran()}`']).toBe('`${ran()}`');
  expect(api.args).toEqual(texts.map((text) => text.replace('$$', '$')));
});

describe('files as people save them', () => {
  const env = 'PORT=4000\nTITLE=Café 1\nVERSION=1.10\nDB_HOST=localhost\n';
  const compose = `services:
  app:
    build: .
    environment:
      MODE: fast
      LEVEL: 007
  db:
    image: postgres:16
`;
  const scenarioOf = (files: Files): string =>
    scenarioText(appOf({ '.env.example': env, 'compose.yml': compose, ...files }), 'stormglass');
  const both = (change: (text: string) => string | Buffer): Files => ({
    '.env.example': change(env),
    'compose.yml': change(compose),
  });
  const withEnvironment = (text: string): string => compose.replace(/ {4}environment:[^]*007/, `    ${text}`);

  test.each<[string, Files]>([
    ['a BOM and CRLF', both((text) => `\ufeff${text.replaceAll('\n', '\r\n')}`)],
    ['no-break spaces', { 'compose.yml': compose.replaceAll(' ', '\u00a0') }],
    ['UTF-16', both((text) => Buffer.from(`\ufeff${text}`, 'utf16le'))],
    ['Latin-1', both((text) => Buffer.from(text, 'latin1'))],
    [
      'quotes, export and comments',
      {
        '.env.example':
          'export PORT = "4000" # web\n\nTITLE=\'Café 1\'\nVERSION=${V:-1.10}\nDB_HOST=localhost',
      },
    ],
    [
      'anchors',
      {
        'compose.yml': `version: '2'\nx-a: &a { MODE: fast }\n${withEnvironment('environment: { <<: *a, LEVEL: "007" }')}`,
      },
    ],
    [
      'defaults',
      { 'compose.yml': withEnvironment('environment: ["MODE=${M:-${N-fast}}", "LEVEL=${PORT:+007}", PORT]') },
    ],
    [
      'env_file',
      {
        'compose.yml': withEnvironment('env_file: [{ path: a.txt }, missing]'),
        'a.txt': 'MODE=fast\nLEVEL=007',
      },
    ],
    [
      'profiles',
      { 'compose.yml': `${compose}    profiles: [db]\n  debug: { image: mongo, profiles: [debug] }` },
    ],
    [
      'JSON',
      {
        'compose.yml':
          '{"services":{"app":{"build":".","environment":{"MODE":"fast","LEVEL":"007"}},"db":{"image":"postgres"}}}',
      },
    ],
    ['version 1', { 'compose.yml': compose.replace('services:\n', '').replace(/^ {2}/gm, '') }],
    [
      'an override',
      {
        'compose.yml': compose.replace('fast', 'slow'),
        'compose.override.yml': 'services: { app: { ports: !reset [], environment: { MODE: fast } } }',
      },
    ],
    [
      'include and extends',
      {
        'compose.yml':
          'include: [a/db.yml]\nservices: { app: { extends: { file: base.yml, service: app } } }',
        'base.yml': compose,
        'a/db.yml': 'services: { db: { image: postgres } }',
      },
    ],
    [
      'one of several',
      {
        'compose.yml': 'services: { db: { image: mysql } }',
        'compose.pg.yml': compose,
        'compose.test.yml': '[',
      },
    ],
  ])('%s: the same scenario', (_, files) => {
    expect(scenarioOf(files)).toBe(scenarioOf({}));
  });

  const bomb = Array.from({ length: 30 }, (_, n) => `x-${n + 1}: &a${n + 1} [*a${n}, *a${n}]`).join('\n');
  test.each<[Files, string | RegExp]>([
    [{ 'compose.yml': 'services:\n  app:\n\timage: a' }, 'compose.yml:3: this is not valid YAML: Tabs'],
    [
      { 'compose.yml': 'services:\n  app:\n    ports: { a: 1 }' },
      'compose.yml:3: services.app.ports does not',
    ],
    [{ 'compose.yml': 'services:\n  app:\n    image: ${A' }, 'compose.yml:3: this value has a "${"'],
    [{ 'compose.yml': 'services:\n  app: *none' }, 'compose.yml:2: this alias has no anchor'],
    [{ 'compose.yml': 'services: &a\n  app: *a' }, 'compose.yml:2: this alias is inside its own anchor'],
    [{ 'compose.yml': 'services: { a: { extends: a } }' }, 'goes more than 10 deep'],
    [{ 'compose.yml': `x-0: &a0 x\n${bomb}` }, /compose.yml:\d+: with its aliases/],
    [{ 'compose.yml': `a: 1\nb: ${'['.repeat(100_000)}` }, 'compose.yml:2: it is nested more than 50 deep'],
    [{ 'compose.yml': `${'- '.repeat(10_000)}a` }, 'compose.yml:1: it is nested more than 50 deep'],
    [{ '.env.example': 'A=1\n\nB="open\nC=2' }, '.env.example:3: the value of B has no closing quote'],
    [{ '.env.example': 'A=1\nDB_PORT 2\nC=2' }, '.env.example:2: this line has no "="'],
    [
      { '.env.example': `A0=xx\n${bomb.replace(/x-(\d+).*\*a(\d+)\]/g, 'A$1=$$A$2$$A$2')}` },
      'more than 20,000 characters',
    ],
    [{ '.env.example': '#'.repeat(1_000_001) }, 'the limit is 1 MB'],
  ])('a bad one is refused with its line and cause: %#', (files, message) => {
    expect(() => scenarioOf(files)).toThrow(message);
  });
});

test('secrets in rarer places are not copied, and settings with such names are', () => {
  const app = appOf(
    {
      '.env': 'KEY=-----BEGIN PRIVATE KEY-----\nabc\nLEAK1abc=\n-----END PRIVATE KEY-----\n',
      '.env.example': [
        ...[
          'MAIL=smtps://me@example.com:LEAK2abc@mail.example.com',
          'JWTKEY=LEAK3abc',
          'ADMIN_CREDS=LEAK4abc',
        ],
        ...['BASIC_AUTH_USERS=admin:LEAK5abc', 'ALERTS=https://hooks.example.com/services/LEAK6abcd'],
        ...['AUTH=none', 'PARTITION_KEY=tenant_id'],
      ].join('\n'),
      Dockerfile: 'FROM node\nARG NPM_TOKEN=LEAK7abc\nENV X=$NPM_TOKEN\n',
    },
    { ...needing('pg'), scripts: { start: 'node server.js --db postgres://app@localhost:5544/app' } },
  );
  expect(everything(app)).not.toContain('LEAK');
  expect(Object.fromEntries(app.env)).toMatchObject({ AUTH: 'none', PARTITION_KEY: 'tenant_id' });
  expect(app.main.args.join(' ')).not.toContain('localhost');
});

test.each([
  ['env_file: vars.txt', 'node src/server.js'],
  ['init: true', 'node --env-file=vars.txt src/server.js'],
])('no outside host name is copied from an env file: %s, %s', (setting, start) => {
  const files = {
    'compose.yml': `services: { web: { build: ., ${setting} } }`,
    'vars.txt':
      'SEARCH_HOST=a.corp.net\nORIGINS=http://localhost:81,https://b.corp.net\nSELF=http://web:3000/v1',
  };
  const { env, main } = appOf(files, { scripts: { start } });
  expect(Object.fromEntries([...env, ...main.env])).toMatchObject({
    SEARCH_HOST: 'made-up-search',
    ORIGINS: 'http://localhost:81,http://made-up-origins',
    SELF: 'http://api:3000/v1',
  });
});
