import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { backendsOf, isApplication, memberNamed } from './backends.ts';
import { Project } from '../../programs/project/project.ts';
import { appIn, folderWith, needing, type Files } from './project.test-support.ts';
import { findWorkspace } from '../../programs/project/workspace.ts';

const member = (name: string, scripts: object, ...packages: string[]) =>
  JSON.stringify({ name: `@shop/${name}`, scripts, ...needing(...packages) });

const files = {
  '.env.example': 'DATABASE_URL=postgres://shop@localhost/shop',
  'compose.yaml': `services:
  api: { build: { context: ., dockerfile: apps/api/Dockerfile }, environment: { MODE: api } }
  web: { build: apps/web, environment: { MODE: web } }
  db: { image: postgres }`,
  'apps/api/package.json': member('api', { start: 'node dist/main.js' }, 'express', '@shop/db'),
  'apps/api/Dockerfile': 'FROM node:22\nCMD ["node", "apps/api/dist/main.js"]',
  'apps/api/src/main.ts': '',
  'apps/mailer/package.json': member('mailer', { dev: 'tsx watch src/index.ts' }, '@shop/db'),
  'apps/mailer/src/index.ts': '',
  'apps/web/package.json': member('web', { dev: 'vite' }, 'vite', '@shop/api'),
  'apps/docs/package.json': member('docs', { start: 'next start' }, 'next'),
  'apps/old/package.json': member('old', { start: 'node index.js' }, 'koa'),
  'apps/old/index.js': '',
  'packages/db/package.json': member('db', { dev: 'tsc --watch' }, '@prisma/client'),
  'packages/db/src/index.ts': '',
  'packages/db/prisma/schema.prisma': '',
  'packages/db/prisma/migrations/1_init/migration.sql': '',
};
const patterns = ['apps/*', './packages/**', '!apps/old'];
const rootWith = (more: Files = {}, manifest: object = { workspaces: patterns }) =>
  realpathSync(folderWith({ ...files, ...more }, manifest));

test.each([
  ['npm', {}, { workspaces: patterns }],
  ['Yarn 1', {}, { workspaces: { packages: patterns } }],
  ['pnpm', { 'pnpm-workspace.yaml': `packages: ${JSON.stringify(patterns)}` }, {}],
])('the backends of a workspace of %s are neither frontends nor libraries', (_, more, manifest) => {
  const backends = backendsOf(findWorkspace(rootWith(more, manifest))!);
  expect(backends.map(({ path }) => path)).toEqual(['apps/api', 'apps/mailer']);
});

test('the root is the application if it has a server of its own', () => {
  const isOwn = (manifest: object) =>
    isApplication(new Project(rootWith({}, { workspaces: patterns, ...manifest })));
  expect([isOwn(needing('express')), isOwn(needing('turbo'))]).toEqual([true, false]);
});

test('--package takes a name or a folder', () => {
  const workspace = findWorkspace(rootWith());
  for (const wanted of ['@shop/api', 'api', 'apps/api', './apps/api/'])
    expect(memberNamed(workspace, wanted).path).toBe('apps/api');
  expect(() => memberNamed(workspace, 'shop')).toThrow('fits no package');
  expect(() => memberNamed(undefined, 'api')).toThrow('in no workspace');
});

test('a backend has the database of the package that it uses, and the files at the root', () => {
  const app = appIn(join(rootWith(), 'apps/api'));
  expect(app.main.run).toBe('src/main.ts');
  expect(Object.fromEntries(app.env)).toMatchObject({
    MODE: 'api',
    DATABASE_URL: 'postgres://shop@db:5432/shop',
  });
  expect(app.servers).toMatchObject([{ schema: ['../../packages/db/prisma/migrations'] }]);
  expect(app.builds).toMatchObject([{ command: '(cd ../../packages/db && npx prisma generate)' }]);
});

test('the .env at the root gives names only', () => {
  const app = appIn(join(rootWith({ '.env': 'GREETING=hunter2x' }), 'apps/api'));
  expect(app.read).toContain('../../.env (no values)');
  expect([...app.env.values()].join()).not.toContain('hunter2x');
});

test('a folder that the workspace leaves out is a project of its own', () => {
  expect(findWorkspace(join(rootWith(), 'apps/old'))).toBeUndefined();
});
