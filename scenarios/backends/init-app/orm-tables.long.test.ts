/** The jobs use hooks of the ORMs, so this test installs them. */
import { execSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { needing, type Files } from './project.test-support.ts';
import { listen, searching } from './tries/search.test-support.ts';

const folder = join(tmpdir(), 'stormglass-orms');
const found = searching(() => join(folder, 'node_modules'));
const url = 'process.env.DATABASE_URL';

beforeAll(() => {
  const packages = 'pg@8 typeorm@0.3 sequelize@6 drizzle-orm@0.44 drizzle-kit@0.31 @electric-sql/pglite@0.6';
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{}');
  execSync(`npm install --ignore-scripts --no-audit --no-fund ${packages}`, { cwd: folder });
});

test.each<[string, string, Files]>([
  [
    'typeorm',
    `const { DataSource, EntitySchema } = require('typeorm');
    const boats = new EntitySchema({ name: 'boats', columns: { id: { type: 'int', primary: true } } });
    new DataSource({ type: 'postgres', url: ${url}, entities: [boats] }).initialize();`,
    {},
  ],
  ['sequelize', `new (require('sequelize'))(${url}).define('boats', {}).count();`, {}],
  [
    'drizzle-orm',
    `new (require('pg').Pool)({ connectionString: ${url} }).query('TABLE boats');`,
    {
      'drizzle.config.ts': `export default { schema: './src/db/*.ts', dbCredentials: { url: ${url} } };`,
      'src/db/boats.ts': `import { integer, pgTable } from 'drizzle-orm/pg-core';
        export const boats = pgTable('boats', { id: integer() });`,
    },
  ],
])('%s adds the table that the migrations lack', async (orm, code, files) => {
  const all = { 'src/server.js': code + listen, 'migrations/1.sql': 'CREATE TABLE old (id int)', ...files };
  const { result, setUp, leftOut } = await found(all, needing('pg', orm));
  expect([setUp, leftOut]).toEqual([['migrations', expect.stringContaining("'s schema")], {}]);
  expect(result).toBe('api starts, listens on 3000, and uses postgres (2 tables).');
});
