/** The scenarios that `init app` writes run unchanged. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { folderWith, needing } from '../../backends/init-app/project.test-support.ts';
import { installPackage, program, runNode } from '../tests/installed-package.test-support.ts';

test('with migrations, a password for Redis, argon2 and a fixed localhost', () => {
  const server = `
    import argon2 from 'argon2';
    import express from 'express';
    import { Redis } from 'ioredis';
    import pg from 'pg';
    const pool = new pg.Pool({ host: 'localhost', port: 15432, user: 'shop' });
    const redis = new Redis(process.env.REDIS_URL);
    express().post('/users', async (_, response) => {
      const hash = await argon2.hash('word');
      await pool.query('INSERT INTO users VALUES ($1)', [hash]);
      await redis.incr('users');
      response.writeHead((await argon2.verify(hash, 'word')) ? 200 : 500).end();
    }).listen(process.env.PORT, '127.0.0.1');`;
  const files = {
    'src/main.ts': server,
    'db/migrations/1_users.sql':
      '-- migrate:up\nCREATE TABLE users (hash text);\n-- migrate:down\nDROP TABLE users;',
    '.env.example': 'PORT=8080\nREDIS_URL=redis://:word@localhost',
    'compose.yml': 'services: { db: { image: postgres, ports: ["15432:5432"] } }',
  };
  const folder = folderWith(files, {
    scripts: { start: 'node dist/main' },
    ...needing('pg', 'ioredis', 'argon2', 'express'),
  });
  installPackage(folder, 'pg', 'ioredis', 'express', 'hash-wasm', '@electric-sql');
  expect(runNode(folder, [program, 'init', 'app']).code).toBe(0);
  const { code, out, err } = runNode(folder, [program, 'run', '--seeds', '1', '--workers', '1', '--verbose']);
  expect(out + err).toMatch(/POST \/users\S* [1-9][\d,]* succeeded, 0 failed, 0 with an unknown outcome/);
  // Its two writes go to two servers, so a crash between them is a true finding.
  expect(out).toContain('Fails when api crashes after src/main.ts:10');
  expect(out).toMatch(/No\s+request\s+reads\s+the\s+missing\s+data/);
  expect([code, out]).toEqual([0, expect.stringContaining('1 warning')]);
});

test('the nightly workflow keeps a failure, tries it again, and forgets it once it is fixed', () => {
  const serving = (status: number): string =>
    `let n = 0; require('express')().get('/hello', (_, answer) => answer.writeHead(++n > 40 ? ${status} : 200).end()).listen(3000);`;
  const folder = folderWith({ 'src/server.js': serving(500) });
  installPackage(folder, 'express');
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true });
  // Shrinking would take minutes.
  const command = `#!/bin/sh\n[ "$1" != run ] || set -- "$@" --no-shrink\nexec "${process.execPath}" "${program}" "$@"`;
  writeFileSync(join(folder, 'node_modules/.bin/stormglass'), command, { mode: 0o755 });
  runNode(folder, [program, 'init', 'app']);
  const { jobs } = parse(readFileSync(join(folder, 'stormglass/nightly.yml'), 'utf8')) as {
    jobs: { [job: string]: { steps: { name?: string; run?: string }[] } };
  };
  const summary = join(folder, 'summary.md');
  /** The exit codes of the job's own scripts. */
  const run = (job: string, SHARD = ''): (number | null)[] =>
    jobs[job]!.steps.filter(({ name }) => name !== undefined).map((step) => {
      const env = {
        ...process.env,
        SEEDS: '2',
        SHARD,
        SHARDS: '2',
        GITHUB_RUN_NUMBER: '6',
        GITHUB_STEP_SUMMARY: summary,
      };
      return spawnSync('bash', ['-eo', 'pipefail', '-c', step.run!], { cwd: folder, env }).status;
    });
  const kept = (): string[] => readdirSync(join(folder, 'stormglass-failing'));

  expect(run('again')).toEqual([0]);
  expect([...run('seeds', '1'), ...run('seeds', '2')]).toContain(1);
  expect(run('report')).toEqual([0, 1]);
  expect(readFileSync(summary, 'utf8')).toContain('no-errors');
  expect(kept()).toContain('shop-11.json');
  rmSync(join(folder, 'stormglass-out'), { recursive: true });
  expect(run('again')).toEqual([1]);
  writeFileSync(join(folder, 'src/server.js'), serving(200));
  expect([run('again'), kept()]).toEqual([[0], []]);
});

test('at the root of a workspace, --package names a backend, and its library loads without a build', () => {
  const backend = (name: string) => ({
    [`apps/${name}/package.json`]: JSON.stringify({
      name,
      scripts: { start: 'node main.js' },
      ...needing('words'),
    }),
    [`apps/${name}/main.js`]:
      "require('express')().get('/hello', (_, to) => to.end(require('words').hi)).listen(3000);",
  });
  const top = folderWith(
    {
      ...backend('shop'),
      ...backend('admin'),
      'libs/words/package.json': '{ "name": "words", "main": "dist/index.js" }',
      'libs/words/src/index.ts': "export const hi: string = 'hello';",
    },
    { workspaces: ['apps/*', 'libs/*'] },
  );
  installPackage(top, 'express');
  symlinkSync(join(top, 'libs/words'), join(top, 'node_modules/words'), 'junction');
  const asked = runNode(top, [program, 'init', 'app']);
  expect([asked.code, asked.err]).toEqual([2, expect.stringMatching(/apps\/admin[^]*--package apps\/shop/)]);
  expect(runNode(top, [program, 'init', 'app', '--package', 'shop']).out).toContain('cd apps/shop');
  const run = [program, 'run', '--seeds', '1', '--workers', '1', '--verbose'];
  const { out, err } = runNode(join(top, 'apps/shop'), run);
  expect(out + err).toMatch(/GET \/hello\S* [1-9][\d,]* succeeded, 0 failed, 0 with an unknown outcome/);
});

test('a tool that a workspace has installed above the project starts in the project', () => {
  const top = folderWith(
    {
      'node_modules/next/package.json': '{ "bin": { "next": "./cli.js" } }',
      'node_modules/next/cli.js': "require(process.cwd() + '/web.js');",
      'apps/web/package.json': JSON.stringify({ scripts: { start: 'next start' }, ...needing('next') }),
      'apps/web/web.js': "require('express')().get('/hello', (_, answer) => answer.end()).listen(3000);",
    },
    { workspaces: ['apps/*'] },
  );
  const folder = join(top, 'apps/web');
  installPackage(folder, 'express');
  runNode(folder, [program, 'init', 'app']);
  const { out, err } = runNode(folder, [program, 'run', '--seeds', '1', '--workers', '1', '--verbose']);
  expect(out + err).toMatch(/GET \/hello\S* [1-9][\d,]* succeeded, 0 failed, 0 with an unknown outcome/);
});
