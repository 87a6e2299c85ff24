import { describe, expect, test } from 'vitest';
import { onDocument } from './notes.ts';
import { appIn, appOf, folderWith, needing, type Files } from './project.test-support.ts';
import { readProject } from './read-app.ts';
import { Project } from '../../programs/project/project.ts';

describe('the program that serves', () => {
  const sources = { 'src/web.ts': '', 'src/tracing.ts': '', 'src/main.ts': '' };

  test.each<[string, Files?]>([
    ['node dist/web'],
    ['tsc && node ./dist/src/web.js | pino-pretty'],
    ['cross-env A=1 env-cmd -f .env.none ts-node -r tsconfig-paths/register src/web.ts'],
    ['dotenv -e .env -- npx tsx watch --clear-screen=false src/web.ts'],
    ['nodemon --watch src -e ts --exec "ts-node --files" src/web.ts'],
    ['nodemon', { 'nodemon.json': '{ "exec": "ts-node ./src/web.ts" }' }],
    ['pm2-runtime start ecosystem.config.js', { 'ecosystem.config.js': "apps: [{ script: 'dist/web.js' }]" }],
    ['nest start --watch', { 'nest-cli.json': '{ "entryFile": "web" }' }],
    ['node out/js/web.js', { 'tsconfig.json': '{ "compilerOptions": { "outDir": "./out/js" } }' }],
    ['concurrently "tsc -w" "npm:inner"'],
    ['run-s missing inner'],
    ['yarn inner 2>&1'],
    ['docker compose exec -T app npm run inner'],
    ['sh -c "./wait-for-it.sh db:5432 -- pnpm run inner"'],
  ])('is found in: %s', (start, files) => {
    const { main } = appOf({ ...sources, ...files }, { scripts: { start, inner: 'node dist/web.js' } });
    expect(main).toMatchObject({ run: 'src/web.ts', args: [], from: 'the script "start"' });
  });

  test('keeps its arguments, variables and preloads, but no compiler', () => {
    const start = 'MODE=web node -r ts-node/register --import ./dist/tracing.js dist/web --port 8080';
    const { main, env, url } = appOf(sources, { scripts: { start } });
    expect(main.args).toEqual(['--port', '8080']);
    expect(Object.fromEntries(main.env)).toEqual({ NODE_OPTIONS: '--import ./src/tracing.ts' });
    expect([env.get('MODE'), url]).toEqual(['web', 'http://api:8080']);
  });

  test('comes from the last stage of a Dockerfile, through its entry point', () => {
    const app = appOf(
      {
        ...sources,
        'docker/entrypoint.sh':
          '#!/bin/sh\nset -e\nif [ -z "$SKIP" ]; then\n  node dist/migrate.js\nfi\nexec "$@"\n',
        'src/migrate.ts': '',
        Dockerfile: `FROM node:20 AS base
ENV PORT=8000 \\
    PATH=/opt/bin
FROM base AS dev
CMD ["node", "src/main.ts"]
FROM base
HEALTHCHECK CMD wget -q http://localhost:$PORT/up || exit 1
ENTRYPOINT ["tini", "--", "/usr/local/bin/entrypoint.sh"]
CMD ["node", "/srv/app/dist/web.js"]`,
      },
      needing('pg'),
    );
    expect(app).toMatchObject({ main: { run: 'src/web.ts' }, setup: [{ run: 'src/migrate.ts' }] });
    expect(app).toMatchObject({ url: 'http://api:8000', ready: '/up' });
    expect(app.env.has('PATH')).toBe(false);
  });

  test('of Next.js is its package, which needs a build', () => {
    const files = { 'next.config.ts': '', 'node_modules/next/package.json': '{ "bin": { "next": "./n" } }' };
    expect(appOf(files, { scripts: { dev: 'next dev --turbo' }, ...needing('next') })).toMatchObject({
      main: { run: 'node_modules/next/n', args: ['start'] },
      builds: [{ command: 'npx next build', isDone: false }],
    });
  });

  test('is found by its name if scripts call each other in a circle', () => {
    expect(appOf({}, { scripts: { start: 'npm start && npm start' } }).main.run).toBe('src/server.js');
  });

  test.each([
    ['./dist/server.js', ['src/server.js', 'dist/server.js']],
    ['src/server.js', ['src/server.js']],
  ])('--entry %s tries %j', (entry, files) => {
    const { starts } = readProject(new Project(folderWith({ 'dist/server.js': '' })), 'stormglass', {
      entry,
    });
    expect(starts.map(({ main }) => main.step.file)).toEqual(files);
  });

  test('may be named by the user', () => {
    expect(appIn(folderWith(sources), { entry: 'src/web.ts' }).main.run).toBe('src/web.ts');
    expect(() => appIn(folderWith({}), { entry: 'x.ts' })).toThrow('--entry names x.ts');
  });
});

describe('workers', () => {
  test('come from the compose file, with what differs in their variables', () => {
    const compose = `services:
  web: { build: ., ports: ['80:3000'], environment: { ROLE: web } }
  Mail_Worker: { build: ., environment: { ROLE: worker } }
  web-dev: { build: . }`;
    const { workers } = appOf({ 'compose.yaml': compose, Dockerfile: 'FROM node\nCMD node src/server.js' });
    expect(workers).toEqual([
      {
        host: 'mail-worker',
        run: 'src/server.js',
        args: [],
        stopping: {},
        env: new Map([['ROLE', 'worker']]),
      },
    ]);
  });

  test.each([
    [{ Procfile: 'web: node src/server.js\nworker: node src/w.js' }, {}],
    [{}, { scripts: { 'start:worker': 'node src/w.js', 'dev:worker': 'nodemon src/w.js' } }],
    [{}, { scripts: { 'worker:csv': 'node src/w.js', 'queue:clean': 'node src/w.js --clean' } }],
  ])('come from a Procfile or a script', (files, manifest) => {
    expect(appOf({ ...files, 'src/w.js': '' }, manifest).workers).toMatchObject([{ run: 'src/w.js' }]);
  });
});

describe('migrations', () => {
  const jobs = (scripts: object, files: Files = {}, ...packages: string[]): string[] =>
    appOf(files, { scripts, ...needing('pg', ...packages) }).setup.map(({ run, args }) =>
      [run.replace('node_modules/.bin/', ''), ...args].join(' '),
    );

  test('come from the script that applies them, before the seed data', () => {
    const scripts = {
      orm: 'typeorm-ts-node-commonjs -d dist/source.js',
      'migration:revert': 'npm run orm migration:revert',
      'migration:run': 'npm run orm -- migration:run',
      'seed:create': 'node src/seed.js create',
      seed: 'node src/seed.js',
    };
    expect(jobs(scripts, { 'src/source.ts': '', 'src/seed.js': '' })).toEqual([
      'typeorm -d src/source.ts migration:run',
      'src/seed.js',
    ]);
  });

  test('get the verb that a script leaves out, or the usual command of their tool', () => {
    expect(jobs({ migrate: 'node-pg-migrate -m db' })).toEqual(['node-pg-migrate -m db up']);
    expect(
      jobs(
        {},
        {
          'node_modules/knex/package.json': '{ "bin": "cli.js" }',
          'db/knexfile.js': '',
          'db/migrations/1.js': '',
        },
        'knex',
      ),
    ).toEqual(['node_modules/knex/cli.js migrate:latest --knexfile db/knexfile.js']);
  });

  test.each<[Files, string[]]>([
    [
      { 'prisma/migrations/2_b/migration.sql': '', 'prisma/migrations/10_c/migration.sql': '' },
      ['prisma/migrations'],
    ],
    [{ 'drizzle.config.ts': "out: './sql'", 'sql/0000_a.sql': '' }, ['sql']],
    [{ 'migrations/1.up.sql': '', 'migrations/1.down.sql': '' }, ['migrations']],
    [
      {
        'compose.yml': 'services: { db: { image: postgres, volumes: [./sql:/docker-entrypoint-initdb.d] } }',
        'sql/1.sql': 'CREATE DATABASE a;',
        'sql/2.sql': '\\restrict key\nCREATE TABLE a ();\nCOPY a FROM stdin;\n\\.',
      },
      ['sql'],
    ],
  ])('in plain SQL become the schema as a folder: %#', (files, schema) => {
    expect(appOf(files, needing('pg')).servers[0]!.schema).toEqual(schema);
  });
});

test.each<[Files, string | undefined]>([
  [
    { 'docs/a.yaml': 'openapi: 3.1.0\npaths:\n  /a: {}' },
    "openApi('../docs/a.yaml', { url: 'http://api:3000' })",
  ],
  [{ 'a.json': '{"swagger":"2.0","paths":{}}' }, "openApi('../a.json'"],
  [{ 'openapi.yaml': 'paths:\n  /a: {}', 'test/a.yaml': 'openapi: 3.1.0\npaths: {}' }, undefined],
])('an OpenAPI document is found by its content: %#', (files, advice) => {
  const notes = onDocument(new Project(folderWith(files)), 'stormglass', 'http://api:3000');
  expect(notes).toEqual(advice === undefined ? [] : [expect.stringContaining(advice)]);
});

test('addons get stand-ins or leave to load, and one command installs what is missing', () => {
  const files = {
    'pnpm-lock.yaml': '',
    'node_modules/odd/package.json': '{}',
    'node_modules/odd/binding.gyp': '',
  };
  const app = appOf(files, needing('bcrypt', 'argon2', 'sharp', 'odd', 'kafkajs', 'pg'));
  expect(Object.fromEntries(app.modules)).toEqual({ bcrypt: './bcrypt.cjs', argon2: './argon2.cjs' });
  expect(app).toMatchObject({ addons: ['sharp'], manager: { name: 'pnpm' } });
  expect(app.missingPackages).toEqual(['@electric-sql/pglite@0.6', 'bcryptjs', 'hash-wasm']);
  expect(app.notes.join('\n')).toMatch(/Kafka is not simulated \(the package kafkajs\)/);
});

test.each([
  ['src/main.ts', 'dist', './aliases.cjs'],
  ['src/main.ts', 'src', undefined],
  ['src/main.js', 'lib', undefined],
])('module-alias is replaced only if it leads away from the sources: %s, %s', (file, folder, standIn) => {
  const files = { [file]: '', 'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["src/*"] } } }' };
  const manifest = { main: file, _moduleAliases: { '@': folder } };
  expect(appOf(files, manifest).modules.get('module-alias/register')).toBe(standIn);
});

test('another version of PGlite counts as missing', () => {
  const missingWith = (version: string) =>
    appOf({ 'node_modules/@electric-sql/pglite/package.json': JSON.stringify({ version }) }, needing('pg'))
      .missingPackages;
  expect([missingWith('0.4.3'), missingWith('0.6.1')]).toEqual([['@electric-sql/pglite@0.6'], []]);
});

test.each<[Files, RegExp]>([
  [
    { 'db/source.ts': "entities: [__dirname + '/../**/*.entity.ts']" },
    /^db\/source.ts looks for entities in all/,
  ],
  [{ 'src/db.ts': "entities: ['**/*.entity.ts']" }, /^src\/db.ts looks for entities in all/],
  [{ 'src/db/source.ts': 'entities: [`${__dirname}/../**/*.entity.ts`]' }, /^$/],
])('a setting in the code that a run cannot use gets a note: %#', (files, note) => {
  expect(appOf(files).notes.join()).toMatch(note);
});
